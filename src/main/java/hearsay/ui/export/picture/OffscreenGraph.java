package hearsay.ui.export.picture;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.file.Session;
import hearsay.ui.draw.BundledFonts;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.legend.Legend;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.spacetime.OffscreenDiagramView;
import java.util.List;
import java.util.Objects;
import javafx.beans.value.ObservableValue;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The graph of a recording in an offscreen scene, using the same view and model as the window.
/// JavaFX thread only.
final class OffscreenGraph {
  private static final List<String> SHEETS =
      List.of("hearsay.css", "cards.css", "graph.css", "spacetime.css");

  private static final int PASSES = 3;

  private static final double HEIGHT = 800;

  private final LabViewModel model;
  private final Scene scene;
  private final @Nullable PictureCaption caption;
  private long nowNanos;

  OffscreenGraph(Session session, PictureExport.Options options) {
    model = new LabViewModel(ClusterSettings.of(1), LabSettings.DEFAULT);
    model.sessions().show(session, "");
    model.appearance().levelProperty().set(DetailLevel.EXPLORE);
    model.appearance().darkProperty().set(options.isDark());
    var picture = withNarration(model);
    caption = addCaption(picture, session, options);
    if (caption != null) {
      // The graph's own legend gives way to cards, so the style sheet hides it in every picture.
      picture.getChildren().add(Legend.row(session.journal().latest()));
    }
    var width = options.width() > 0 ? options.width() : OffscreenDiagramView.USUAL_WIDTH;
    scene =
        scene(picture, options.isDark(), width, options.height() > 0 ? options.height() : HEIGHT);
  }

  /// Adds a caption at the top and returns it. Returns null if the options have no title.
  static @Nullable PictureCaption addCaption(
      VBox picture, Session session, PictureExport.Options options) {
    if (options.title() == null) {
      return null;
    }
    var caption = new PictureCaption(options.title(), session.journal());
    picture.getChildren().addFirst(caption);
    picture.setAccessibleText(options.title());
    return caption;
  }

  private static VBox withNarration(LabViewModel model) {
    var graph = new GraphView(model);
    VBox.setVgrow(graph, Priority.ALWAYS);
    var status = model.verdict().verdictProperty();
    return new VBox(
        graph,
        label("picture-verdict", status.map(VerdictText::text)),
        label("picture-story", status.map(VerdictText::detail)),
        label("picture-detail", model.verdict().totalsProperty()));
  }

  static Label label(String styleClass, ObservableValue<String> text) {
    var label = new Label();
    label.textProperty().bind(text);
    label.getStyleClass().add(styleClass);
    label.setMaxWidth(Double.MAX_VALUE);
    return label;
  }

  /// Creates a scene whose theme is independent of the window's.
  static Scene scene(Parent root, boolean isDark, double width, double height) {
    BundledFonts.install();
    root.getStyleClass().add("picture");
    var scene = new Scene(root, width, height);
    scene.setUserAgentStylesheet(
        isDark
            ? new PrimerDark().getUserAgentStylesheet()
            : new PrimerLight().getUserAgentStylesheet());
    if (isDark) {
      root.getStyleClass().add("dark");
    }
    for (var sheet : SHEETS) {
      var url = OffscreenGraph.class.getResource("/hearsay/assets/styles/" + sheet);
      scene.getStylesheets().add(Objects.requireNonNull(url, sheet).toExternalForm());
    }
    return scene;
  }

  Scene at(long position) {
    return at(position, 0);
  }

  /// Seeks to a journal position and a wall-clock time, in milliseconds since the epoch.
  Scene at(long position, long wallMillis) {
    model.momentLinks().seek(position, wallMillis);
    return after(0);
  }

  /// Starts playback from the current position. A speed of 1 is real time.
  void play(double speed) {
    model.timeline().speedProperty().set(speed);
    model.timeline().play();
  }

  /// Advances playback by `nanos` of real time.
  Scene after(long nanos) {
    nowNanos += nanos;
    model.pulse(nowNanos);
    if (caption != null) {
      caption.show(position(), model.momentLinks().wallMillis());
    }
    return settled(scene);
  }

  /// Applies CSS and layout repeatedly, because nodes added in one pass are styled only in the
  /// next.
  static Scene settled(Scene scene) {
    for (var pass = 0; pass < PASSES; pass++) {
      scene.getRoot().applyCss();
      scene.getRoot().layout();
    }
    return scene;
  }

  long position() {
    return model.timeline().positionProperty().get();
  }
}
