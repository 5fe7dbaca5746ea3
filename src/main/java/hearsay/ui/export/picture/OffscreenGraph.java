package hearsay.ui.export.picture;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.file.Recording;
import hearsay.journal.steps.TakenStep;
import hearsay.ui.export.picture.PictureFrame.Words;
import hearsay.ui.export.picture.Subtitles.Subtitle;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.legend.Legend;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.spacetime.OffscreenDiagramView;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import javafx.scene.Scene;
import org.jspecify.annotations.Nullable;

/// The graph of a recording in an offscreen scene, using the same view and model as the window.
/// Until [#open], it has no graph and only tells the words. JavaFX thread only.
final class OffscreenGraph {
  private static final double HEIGHT = 800;

  private final LabViewModel model;
  private final PictureExport.Options options;
  private final PictureFrame frame;
  private final @Nullable PictureCaption caption;
  private @Nullable GraphView view;
  private final boolean isStill;
  private Subtitle subtitle = Subtitle.NARRATION;
  private long nowNanos;

  /// @param isStill whether the caption tells the time
  OffscreenGraph(
      Recording recording,
      PictureExport.View shown,
      PictureExport.Options options,
      boolean isStill) {
    this.isStill = isStill;
    this.options = options;
    model = LabViewModel.ofRecordingBeside(ClusterSettings.of(1));
    model.recordings().show(recording, "");
    model.appearance().levelProperty().set(DetailLevel.EXPLORE);
    model.appearance().darkProperty().set(options.isDark());
    if (shown == PictureExport.View.INSIDE) {
      model.appearance().stageProperty().set(StageView.INSIDE);
    }
    var title = options.title();
    caption = title == null ? null : new PictureCaption(title, recording.journal());
    frame = new PictureFrame(caption, options.isDark());
    frame.setTitle(title);
    List.of("picture-verdict", "picture-story", "picture-detail").forEach(frame::addLine);
    if (caption != null && shown != PictureExport.View.INSIDE) {
      // The graph's own legend gives way to cards, so the style sheet hides it in every picture.
      frame.addLegend(Legend.row(recording.journal().latest()));
    }
  }

  /// Returns the picture of one moment; see [#seek].
  static Scene still(Recording recording, PictureExport.View shown, PictureExport.Options options) {
    var graph = new OffscreenGraph(recording, shown, options, /* isStill= */ true);
    graph.seek(options.at(), options.atMillis());
    graph.open(List.of(graph.words()));
    graph.seek(options.at(), options.atMillis());
    return graph.scene();
  }

  /// Adds the graph, and leaves room for each of the words. It appears with the next [#seek].
  void open(Collection<Words> all) {
    var width = options.width() > 0 ? options.width() : OffscreenDiagramView.USUAL_WIDTH;
    var height = options.height() > 0 ? options.height() : HEIGHT;
    frame.resize(width, frame.reserve(all, width, height));
    view = new GraphView(model);
    frame.setStage(view);
  }

  /// Seeks to a journal position and a wall-clock time.
  ///
  /// @param wallMillis the time since the epoch, or 0 for that of the preceding entry
  void seek(long position, long wallMillis) {
    model.momentLinks().seek(position, wallMillis);
    advance(0);
  }

  void show(Subtitle next) {
    subtitle = next;
    model.presentation().set(next.shown());
    advance(0);
  }

  /// Starts playback from the current position.
  void play() {
    model.timeline().play();
  }

  /// Starts playback at the beginning of a step. It never enters the next one.
  void play(TakenStep step) {
    model.timeline().playStep(model.timeline().run().steps().indexOf(step));
    advance(0);
  }

  /// Skips to the moment before the next step.
  void finishStep() {
    model.timeline().finishStep();
    advance(0);
  }

  /// @param speed a multiple of real time
  void setSpeed(double speed) {
    model.timeline().speedProperty().set(speed);
  }

  /// Advances playback by `nanos` of real time.
  void advance(long nanos) {
    nowNanos += nanos;
    model.pulse(nowNanos);
  }

  boolean areCardsMoving() {
    return view != null && view.areCardsMoving();
  }

  long position() {
    return model.timeline().positionProperty().get();
  }

  Words words() {
    if (!subtitle.lines().isEmpty()) {
      return new Words("", subtitle.lines());
    }
    var verdict = model.verdict().verdictProperty();
    return new Words(
        caption != null && isStill
            ? caption.moment(position(), model.momentLinks().wallMillis())
            : "",
        List.of(
            verdict.map(VerdictText::text).orElse("").getValue(),
            verdict.map(VerdictText::detail).orElse("").getValue(),
            Objects.requireNonNullElse(model.verdict().totalsProperty().getValue(), "")));
  }

  Scene scene() {
    return frame.show(words());
  }
}
