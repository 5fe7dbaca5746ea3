package hearsay.ui.export.picture;

import hearsay.journal.Journal;
import hearsay.journal.file.Session;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.spacetime.OffscreenDiagramView;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The space–time diagram of a recording in an offscreen scene. JavaFX thread only.
final class OffscreenDiagram {
  private final OffscreenDiagramView picture;
  private final Scene scene;
  private final Journal journal;
  private final ObjectProperty<VerdictText> verdict = new SimpleObjectProperty<>();
  private final @Nullable PictureCaption caption;

  OffscreenDiagram(Session session, PictureExport.Options options) {
    journal = session.journal();
    var all = new VBox();
    caption = OffscreenGraph.addCaption(all, session, options);
    if (caption != null) {
      var index = DiagramReader.readAll(journal, journal.end());
      all.getChildren().add(OffscreenDiagramView.legend(options.look().filter(), index));
      all.getChildren()
          .addAll(
              OffscreenGraph.label("picture-verdict", verdict.map(VerdictText::text)),
              OffscreenGraph.label("picture-detail", verdict.map(VerdictText::detail)));
    }
    // Apply CSS first: it loads the diagram's fonts and determines the remaining height.
    scene = OffscreenGraph.scene(all, options);
    all.applyCss();
    var room = options.height() - (caption == null ? 0 : Math.ceil(all.prefHeight(-1)));
    picture =
        new OffscreenDiagramView(
            session.journal(),
            session.rows(),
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

  /// Shows the diagram as it was just before a journal position.
  Scene at(long position) {
    picture.show(position);
    if (caption != null) {
      caption.show(position, 0);
      verdict.set(StatusFollower.at(journal, position).text());
    }
    return OffscreenGraph.settled(scene);
  }
}
