package hearsay.ui.export.picture;

import hearsay.journal.Journal;
import hearsay.journal.file.Session;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.spacetime.OffscreenDiagramView;
import java.util.function.DoubleFunction;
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
    // A caption has the verdict and the times, and even a title may give the answer away.
    var look = options.look();
    caption = look.labels().isBlank() ? null : OffscreenGraph.addCaption(all, session, options);
    if (caption != null) {
      var index = DiagramReader.readAll(journal, journal.end());
      all.getChildren().add(OffscreenDiagramView.legend(look.filter(), index));
      all.getChildren()
          .addAll(
              OffscreenGraph.label("picture-verdict", verdict.map(VerdictText::text)),
              OffscreenGraph.label("picture-detail", verdict.map(VerdictText::detail)));
    }
    // Apply CSS first: it loads the diagram's fonts and determines the remaining height.
    var measuring = OffscreenGraph.scene(all, options.isDark(), 1, 1);
    all.applyCss();
    var margins = caption == null ? 0 : Math.ceil(all.prefHeight(-1));
    // The importer invents times for a trace that has none.
    var labels = look.labels().forPrint(caption == null && journal.latest().isTraced());
    var room = options.height() > 0 ? Math.max(1, options.height() - margins) : 0;
    DoubleFunction<OffscreenDiagramView> ofWidth =
        width ->
            new OffscreenDiagramView(
                journal,
                session.rows(),
                session.bookmarks(),
                options.from(),
                options.to(),
                look.withLabels(labels),
                options.isDark(),
                width,
                room);
    var natural = ofWidth.apply(options.width());
    var isTooNarrow =
        caption != null
            && options.width() == 0
            && natural.region().getMinWidth() < OffscreenDiagramView.USUAL_WIDTH;
    picture = isTooNarrow ? ofWidth.apply(OffscreenDiagramView.USUAL_WIDTH) : natural;
    var region = picture.region();
    all.getChildren().add(caption == null ? 0 : 1, region);
    var height = region.getMinHeight() + margins;
    if (caption == null) {
      all.setAccessibleText(region.getAccessibleText());
    }
    if (caption == null && options.height() == 0) {
      var content = OffscreenDiagramView.content(picture.frame(options.to()));
      region.setTranslateY(-content.getMinY());
      height = content.getHeight();
    }
    measuring.setRoot(new VBox());
    scene = OffscreenGraph.scene(all, options.isDark(), region.getMinWidth(), height);
  }

  String warning() {
    return picture.warning();
  }

  /// Shows the diagram as it was just before a journal position.
  Scene at(long position) {
    picture.show(position);
    if (caption != null) {
      caption.show(position, 0);
      verdict.set(StatusFollower.at(journal, position, picture.latestEvent(position)).text());
    }
    return OffscreenGraph.settled(scene);
  }
}
