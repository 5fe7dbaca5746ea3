package hearsay.viz.picture;

import hearsay.journal.file.Session;
import hearsay.lab.VerdictText;
import hearsay.node.Mistake;
import hearsay.viz.spacetime.DiagramPicture;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The diagram of a recording in a scene that no window shows. Toolkit's thread only.
final class DiagramSet {
  private final DiagramPicture picture;
  private final Scene scene;
  private final @Nullable PictureCaption caption;

  DiagramSet(Session session, PictureExport.Options options) {
    var all = new VBox();
    caption = GraphSet.captioned(all, session, options);
    if (caption != null) {
      all.getChildren().add(DiagramPicture.legend());
      var mistake = session.journal().snapshotAt(options.at()).environment().mistake();
      if (mistake != Mistake.NONE) {
        var broken = new Label(VerdictText.broken(mistake));
        broken.getStyleClass().add("picture-detail");
        broken.setMaxWidth(Double.MAX_VALUE);
        all.getChildren().add(broken);
      }
    }
    // Style sheets bring the fonts in which the diagram writes, and say what room it has.
    scene = GraphSet.scene(all, options);
    all.applyCss();
    var room = options.height() - (caption == null ? 0 : Math.ceil(all.prefHeight(-1)));
    picture =
        new DiagramPicture(
            session.journal(),
            session.lines(),
            session.bookmarks(),
            options.from(),
            options.to(),
            options.look(),
            options.isDark(),
            options.width(),
            Math.max(1, room));
    all.getChildren().add(caption == null ? 0 : 1, picture.region());
    if (caption == null) {
      all.setAccessibleText(picture.region().getAccessibleText());
    }
  }

  /// Shows the stretch as it was before the entry at a position.
  Scene at(long position) {
    picture.show(position);
    if (caption != null) {
      caption.show(position, 0);
    }
    return GraphSet.settled(scene);
  }
}
