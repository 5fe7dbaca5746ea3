package hearsay.ui.shell.menu;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.Recording;
import hearsay.ui.draw.PngWriter;
import hearsay.ui.export.page.PageOptions;
import hearsay.ui.export.page.WindowPage;
import hearsay.ui.export.picture.PictureExport;
import hearsay.ui.export.picture.PictureExport.Format;
import hearsay.ui.export.picture.PictureExport.Options;
import hearsay.ui.export.picture.PictureExport.View;
import hearsay.ui.export.picture.Subtitles;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.model.MomentLinks;
import hearsay.ui.model.editor.StoryFiles;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.action.Action;
import hearsay.ui.spacetime.OffscreenDiagramView.DisplayOptions;
import hearsay.ui.spacetime.SpaceTimeView;
import hearsay.ui.spacetime.SpaceTimeView.VisibleRange;
import hearsay.ui.spacetime.layout.Labelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// The Export menu. Each entry opens a file dialog, whose filters are its formats. What is exported
/// is fixed before the dialog opens, except for data. JavaFX thread only.
record ExportMenu(
    Timeline timeline,
    Appearance appearance,
    Recordings recordings,
    StoryFiles stories,
    MomentLinks moments,
    FileMenu files,
    Window owner) {
  private static final Texts TEXTS = Texts.of(ExportMenu.class);

  private static final double WIDTH = 1280;

  private static final double HEIGHT = 720;

  /// The scale of a PNG of the diagram, which keeps it sharp on a slide or on paper.
  private static final double DIAGRAM_SCALE = 2;

  private static final int ANIMATION_SECONDS = 10;

  List<Action> entries() {
    return List.of(
        Action.of("export.html", this::exportPage).enabledIf(files::canExportRun),
        Action.of("export.picture", () -> files.export(owner, "picture", pictures())),
        Action.of("export.animation", () -> files.export(owner, "animation", animations()))
            .enabledIf(files::canExportRun),
        Action.of("export.data", () -> files.export(owner, "journal", data()))
            .enabledIf(files::canExportRun));
  }

  private void exportPage() {
    var recording = recordingForExport();
    var stage = appearance.stageProperty().get();
    var diagram = stage.hasDiagram() ? visibleRange() : null;
    var labels = diagram == null ? Labelling.NONE : diagram.options().labels();
    var options =
        stage == StageView.GRAPH
            ? PageOptions.DEFAULT
            : new PageOptions(
                stage.toCue(), diagram == null ? null : labels.kind(), labels.isBlank());
    var page = new WindowPage(stories, recordings);
    files.chooseExportFile(owner, page.fileName(), file -> page.export(recording, options, file));
  }

  /// Lists the view on the stage first. During a question, there is only the screenshot.
  List<FileFormat> pictures() {
    var formats = new ArrayList<FileFormat>();
    if (files.canExportRun()) {
      var all =
          new VisibleRange(
              timeline.beginProperty().get(),
              timeline.positionProperty().get(),
              DisplayOptions.DEFAULT);
      var views = List.of(graphView(), View.DIAGRAM);
      for (var view : appearance.stageProperty().get().hasGraph() ? views : views.reversed()) {
        var seen = view == View.DIAGRAM ? visibleRange() : null;
        for (var format : List.of(Format.PNG, Format.SVG)) {
          var label = TEXTS.get("picture." + keyword(view), format);
          formats.add(drawing(label, format, view, seen == null ? all : seen));
        }
      }
    }
    formats.add(screenshot());
    return formats;
  }

  private View graphView() {
    return appearance.stageProperty().get() == StageView.INSIDE ? View.INSIDE : View.GRAPH;
  }

  private FileFormat screenshot() {
    var seen = owner.getScene().snapshot(null);
    return new FileFormat(
        TEXTS.get("export.window"),
        "window",
        ".png",
        file ->
            recordings.export(
                file,
                _ -> {
                  AtomicFile.write(file, out -> out.write(PngWriter.bytes(seen)));
                  return "";
                }));
  }

  /// An animation ends at the time shown, and begins ten seconds earlier, at a bookmark, or at the
  /// start of a story's scene.
  List<FileFormat> animations() {
    var formats = new ArrayList<FileFormat>();
    var shown = timeline.positionProperty().get();
    if (isStory()) {
      var label = TEXTS.get("film.steps");
      formats.addAll(animationsFrom(timeline.beginProperty().get(), label));
    }
    formats.addAll(animationsFrom(secondsBefore(shown), TEXTS.get("film.last", ANIMATION_SECONDS)));
    int number = 0; // the dialog tells filters apart by their labels, and names may repeat
    for (Bookmark mark : timeline.bookmarks()) {
      if (mark.position() < shown) {
        formats.addAll(
            animationsFrom(mark.position(), TEXTS.get("film.from", ++number, mark.name())));
      }
    }
    return formats;
  }

  private boolean isStory() {
    return timeline.run().scene().isStory() || timeline.isRecordedStory();
  }

  private List<FileFormat> animationsFrom(long from, String label) {
    var range = new VisibleRange(from, timeline.positionProperty().get(), DisplayOptions.DEFAULT);
    return Stream.of(Format.GIF, Format.APNG)
        .map(format -> drawing(label + " (" + format + ")", format, graphView(), range))
        .toList();
  }

  private List<FileFormat> data() {
    return Stream.of(TextFormat.values())
        .map(format ->
            new FileFormat(
                TEXTS.get("export." + keyword(format)),
                "data",
                "." + format.extension(),
                file -> recordings.export(format, file)))
        .toList();
  }

  private static String keyword(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /// Returns the recording to export. For a large cluster, the recording includes the current node
  /// positions, so that the export matches the window.
  private Recording recordingForExport() {
    var recording = recordings.current();
    var shown = recording.journal().snapshotAt(timeline.positionProperty().get());
    return owner.getScene().lookup("#graph") instanceof GraphView graph
            && ClusterLayout.hasFreePlacement(shown)
        ? recording.withLayout(graph.places())
        : recording;
  }

  private @Nullable VisibleRange visibleRange() {
    return owner.getScene().lookup("#spaceTimeView") instanceof SpaceTimeView diagram
        ? diagram.visibleRange()
        : null;
  }

  private long secondsBefore(long position) {
    var beside = timeline.journal().read(Math.max(0, position - 1), 1);
    return beside.isEmpty()
        ? position
        : timeline.positionAt(beside.getFirst().wallMillis() - ANIMATION_SECONDS * 1_000L);
  }

  private FileFormat drawing(String label, Format format, View view, VisibleRange range) {
    var shown = timeline.positionProperty().get();
    var isDark = appearance.darkProperty().get();
    var from = Math.min(range.from(), range.to());
    var title = files.includeCaption().get() ? recordings.pictureTitle() : null;
    var recording = recordingForExport();
    var options =
        new Options(
            view == View.DIAGRAM ? 0 : WIDTH,
            view == View.DIAGRAM ? 0 : HEIGHT,
            view == View.DIAGRAM ? DIAGRAM_SCALE : 1,
            isDark,
            shown,
            moments.wallMillis(),
            from,
            range.to(),
            range.options(),
            title,
            isStory(),
            subtitles());
    return new FileFormat(
        label,
        view + " from " + from,
        "." + keyword(format),
        file ->
            recordings.export(
                file,
                progress -> PictureExport.write(recording, format, view, options, file, progress)));
  }

  /// The words up to the press that is shown, unless another setup may have made them false.
  private Subtitles subtitles() {
    var run = timeline.run();
    return run.scene().isStory() && !run.isAdapted()
        ? new Subtitles(
            timeline.script().outline().pressesSoFar(), run.scene().steps(), run.forgotten())
        : Subtitles.NONE;
  }
}
