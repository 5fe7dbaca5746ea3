package hearsay.cli.window;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Direction;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.EnumConverters;
import hearsay.cli.option.InputFile;
import hearsay.cli.option.OutputExtension;
import hearsay.cli.option.OutputPath;
import hearsay.cli.option.PointInTimeConverter;
import hearsay.cli.option.SceneOption;
import hearsay.cli.option.StoryArgument;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.Display;
import hearsay.cli.support.StopSignal;
import hearsay.cli.support.Usage;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.importer.RecordingLoader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.steps.StepLog;
import hearsay.journal.steps.StoryBookmarks;
import hearsay.run.RecordedScene;
import hearsay.run.StoryRecorder;
import hearsay.story.Cue;
import hearsay.story.FileKind;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.ui.export.page.PageExport;
import hearsay.ui.export.page.PageOptions;
import hearsay.ui.export.picture.PictureExport;
import hearsay.ui.export.picture.Subtitles;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.spacetime.OffscreenDiagramView;
import hearsay.ui.spacetime.layout.Labelling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// `hearsay export`: converts a recording or a story to an image, a web page or a text format.
@Command(name = "export")
public final class ExportCommand implements Callable<Integer>, CommandFiles.User {
  private static final int MAX_SCALE = 8;

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", descriptionKey = "session")
  private Path file;

  @Option(names = "--as", required = true, paramLabel = "FORMAT", converter = FormatConverter.class)
  private ExportFormat format;

  @Option(names = "--rule", paramLabel = "RULE")
  private @Nullable Rule rule;

  @Mixin private SceneOption scene;

  @Option(names = "--out", paramLabel = "FILE|DIR/", converter = OutputPath.ToAny.class)
  private @Nullable OutputPath out;

  @Option(names = "--view", paramLabel = "VIEW")
  private Cue.@Nullable Stage view;

  @Option(names = "--labels", paramLabel = "LABELS")
  private @Nullable EventLabels labels;

  @Option(names = "--blank")
  private boolean isBlank;

  @Option(names = "--at", paramLabel = "TIME", converter = PointInTimeConverter.class)
  private @Nullable PointInTime at;

  @Option(names = "--from", paramLabel = "TIME", converter = PointInTimeConverter.class)
  private @Nullable PointInTime from;

  @Option(names = "--to", paramLabel = "TIME", converter = PointInTimeConverter.class)
  private @Nullable PointInTime to;

  @Option(names = "--plain")
  private boolean isPlain;

  @Option(names = "--dark")
  private boolean isDark;

  @Option(names = "--width", paramLabel = "PIXELS")
  private @Nullable Integer width;

  @Option(names = "--height", paramLabel = "PIXELS")
  private @Nullable Integer height;

  @Option(names = "--scale", paramLabel = "FACTOR")
  private double scale = 1;

  private @Nullable FileKind kind;

  /// The titles of the lecture and the scene that have been read; empty if there are none.
  private String storyTitle = "";

  private Subtitles subtitles = Subtitles.NONE;

  @Override
  public void declare(CommandFiles files) {
    files.reads(file);
    files.writes(isToOutput() ? null : target(), format.extension());
  }

  @Override
  public Integer call() throws IOException {
    var revoke = StopSignal.onInterrupt(AtomicFile::abandonAll);
    try {
      return export();
    } finally {
      revoke.run();
    }
  }

  private int export() throws IOException {
    var isToOutput = isToOutput();
    check(isToOutput);
    var target = target();
    if (!isToOutput && !isToFolder()) {
      AtomicFile.checkDestination(target);
    }
    if (format == ExportFormat.HTML && isStory() && at == null && from == null && to == null) {
      present(target);
    } else {
      if (format == ExportFormat.HTML && isStory()) {
        note(CommandTexts.get("export.by_time"));
      }
      convert(read(), isToOutput ? null : target);
    }
    if (!isToOutput
        && !AtomicFile.isStream(target)) { // a stream may be an alias of standard output
      spec.commandLine().getOut().println(target.toAbsolutePath());
    }
    return ExitCode.OK;
  }

  private void present(Path target) throws IOException {
    var written = StoryArgument.read(spec, file, rule);
    var lecture = rule == null ? written : written.playedUnder(_ -> rule);
    try {
      var scenes = RecordedScene.of(lecture, scene.scenes(lecture), this::settings);
      scenes.forEach(it -> StoryArgument.warn(spec, file, it.warnings()));
      createFolder();
      PageExport.write(
          lecture, scenes, baseName(), new PageOptions(view, labels, isBlank), target, _ -> {});
    } catch (StoryException wrong) {
      throw StoryArgument.error(spec, file, wrong);
    }
  }

  private ClusterSettings settings(Story story) {
    var base =
        StoryRecorder.WATCHABLE.withRule(rule == null ? StoryArgument.rule(spec, story) : rule);
    return view == Cue.Stage.INSIDE ? base.withSomeDiscovery() : base;
  }

  /// @param target null for standard output
  private void convert(Recording recording, @Nullable Path target) throws IOException {
    if (!recording.warnings().isEmpty()) {
      note(recording.warnings());
    }
    var journal = recording.journal();
    if (from != null && to != null && from.isAfter(to, journal)) {
      throw Usage.error(spec, "position.order", from, to);
    }
    Stream.of(at, from, to)
        .flatMap(Stream::ofNullable)
        .flatMap(point -> point.compactedMessage(journal).stream())
        .findFirst()
        .ifPresent(this::note);
    createFolder();
    if (target == null || format.isText()) {
      write(recording, target);
    } else if (format.isPicture()) {
      draw(recording, target);
    } else {
      var range = new PageExport.Range(first(journal), positionOr(to, journal, journal.end()), at);
      PageExport.write(
          recording, baseName(), range, new PageOptions(view, labels, isBlank), target, _ -> {});
    }
  }

  private void check(boolean isToOutput) {
    if (isToOutput && !format.isText()) {
      throw Usage.error(spec, "export.output");
    }
    if (at != null && format.isText() && !format.text().isSnapshot()) {
      throw Usage.error(spec, "position.stretch");
    }
    if (!isStory()) {
      scene.refuse();
    }
    if (rule != null && !isStory()) {
      throw Usage.error(spec, "export.rule");
    }
    if (!(scale >= 1 && scale <= MAX_SCALE) || (scale != 1 && format != ExportFormat.PNG)) {
      throw Usage.error(spec, "export.scale", MAX_SCALE);
    }
    if (labels != null || isBlank) {
      if (format.isText() || (view != null && !view.hasDiagram())) {
        throw Usage.error(spec, "export.labels");
      }
      view = view == null ? Cue.Stage.DIAGRAM : view;
    }
    if (view == Cue.Stage.BOTH && format != ExportFormat.HTML) {
      throw Usage.error(spec, "export.both");
    }
    if (format.isPicture()) {
      try {
        new PictureExport.Options(side(width), side(height), isDark, 0, 0, 0);
      } catch (IllegalArgumentException e) {
        throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
      }
    }
  }

  /// Returns 0 for a side that is left to the content, and -1 for an explicit 0, which is invalid.
  private static int side(@Nullable Integer pixels) {
    return pixels == null ? 0 : pixels == 0 ? -1 : pixels;
  }

  private boolean isToOutput() {
    return out != null && out.isStandardOutput();
  }

  private boolean isToFolder() {
    return out != null && out.isFolder();
  }

  /// Call this once the input has been read, so that a refusal leaves no folder behind.
  private void createFolder() throws IOException {
    if (out != null && out.isFolder()) {
      Files.createDirectories(out.path());
    }
  }

  /// Returns the first journal position to export. The `--from` time is inclusive.
  private long first(Journal journal) {
    return positionOr(from == null ? null : from.justBefore(), journal, journal.begin());
  }

  private static long positionOr(@Nullable PointInTime given, Journal journal, long fallback) {
    return given == null ? fallback : given.positionIn(journal);
  }

  private FileKind kind() {
    if (kind == null) {
      kind = FileKind.of(file);
    }
    return kind;
  }

  private boolean isStory() {
    return kind() == FileKind.STORY;
  }

  private Recording read() throws IOException {
    try {
      if (isStory()) {
        var lecture = StoryArgument.read(spec, file, rule);
        var story = scene.choose(lecture);
        var part = scene.scenes(lecture).getLast();
        storyTitle =
            Stream.of(lecture.title(), part.title())
                .filter(it -> !it.isEmpty())
                .map(Direction::isolated)
                .collect(Collectors.joining(" · "));
        var played = StoryRecorder.record(story, settings(story));
        subtitles = new Subtitles(part.presses(), part.steps(), 0);
        if (format.isText() && part.cues().stream().anyMatch(Cue::hasWords)) {
          note(CommandTexts.get("export.words", format.word()));
        }
        // A bookmark marks the end of a step, so in a picture its name would cover the next one.
        return format.isPicture()
            ? new Recording(played.journal(), List.of(), played.layout(), played.savedMillis())
            : played;
      }
      if (!kind().isReplayed()) {
        throw new IOException(kind().advice(file));
      }
      var nearMiss = InputFile.nearMiss(file);
      if (nearMiss.isPresent()) {
        throw new IOException(nearMiss.get());
      }
      return RecordingLoader.read(file, part -> {});
    } catch (StoryException wrong) {
      throw StoryArgument.error(spec, file, wrong);
    } catch (RecordingException e) {
      throw new IOException(CommandTexts.get("unreadable", file, e.getMessage()), e);
    }
  }

  private Path target() {
    var name = baseName() + format.extension();
    return out == null ? file.resolveSibling(name) : out.file(name);
  }

  private String baseName() {
    var name = String.valueOf(file.getFileName());
    var base = isStory() ? StoryFile.baseName(file) : name.replaceFirst("(?i)\\.hearsay$", "");
    return scene.number().isPresent() ? base + "-" + scene.number().getAsInt() : base;
  }

  private void write(Recording recording, @Nullable Path target) throws IOException {
    var journal = recording.journal();
    var first = first(journal);
    var end = format.text().isSnapshot() && at != null ? at : to;
    var last = positionOr(end, journal, Math.max(first, journal.end()));
    if (Math.min(first, last) < journal.begin() || last > journal.end()) {
      note(CommandTexts.get("position.kept", journal.begin(), journal.end()));
    }
    if (target != null) {
      format.text().save(journal, first, last, target, part -> {});
      return;
    }
    var output = ConsoleWriter.forData(spec.commandLine().getOut());
    format.text().write(journal, first, last, output, part -> {});
    output.flush();
    if (output.checkError()) {
      throw new IOException(CommandTexts.get("output.closed"));
    }
  }

  private void draw(Recording recording, Path target) throws IOException {
    if (at != null && (format == ExportFormat.GIF || format == ExportFormat.APNG)) {
      note(CommandTexts.get("position.stretch"));
    }
    Display.useHeadless();
    var journal = recording.journal();
    var first = first(journal);
    var last = positionOr(to, journal, Math.max(first, journal.end()));
    var options =
        new PictureExport.Options(
            side(width),
            side(height),
            scale,
            isDark,
            positionOr(at, journal, last),
            at == null ? 0 : at.wallMillisIn(journal),
            first,
            last,
            OffscreenDiagramView.DisplayOptions.DEFAULT.withLabels(
                Labelling.of(labels == null ? EventLabels.NONE : labels, isBlank)),
            isPlain ? null : storyTitle.isEmpty() ? baseName() : storyTitle,
            isStory() || isRecordedStory(recording),
            subtitles);
    var drawn =
        switch (view) {
          case DIAGRAM -> PictureExport.View.DIAGRAM;
          case INSIDE -> PictureExport.View.INSIDE;
          case GRAPH, BOTH -> PictureExport.View.GRAPH;
          case null -> PictureExport.View.GRAPH;
        };
    var note = PictureExport.write(recording, format.picture(), drawn, options, target, part -> {});
    if (!note.isEmpty()) {
      note(note);
    }
  }

  private static boolean isRecordedStory(Recording recording) {
    var journal = recording.journal();
    return !recording.bookmarks().isEmpty()
        && !StoryBookmarks.among(
                recording.bookmarks(), StepLog.of(journal), journal.latest().names())
            .isEmpty();
  }

  private void note(String text) {
    spec.commandLine().getErr().println(spec.qualifiedName() + ": " + text);
  }

  /// The converter for `--as`, which names the nearest format for one that does not exist.
  static final class FormatConverter implements ITypeConverter<ExportFormat> {
    @Override
    public ExportFormat convert(String text) {
      var advice = OutputExtension.advice(text);
      if (advice.isPresent()) {
        throw new TypeConversionException(CommandTexts.get("format.none", text, advice.get()));
      }
      return EnumConverters.constant(ExportFormat.class, text);
    }
  }

  /// The output formats. This enum does not load JavaFX, so text can be exported without a display.
  enum ExportFormat {
    PNG,
    SVG,
    GIF,
    APNG,
    CSV,
    JSONL,
    SHIVIZ,
    DOT,
    GRAPHML,
    HTML;

    private String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    boolean isPicture() {
      return this == PNG || this == SVG || this == GIF || this == APNG;
    }

    boolean isText() {
      return !isPicture() && this != HTML;
    }

    String extension() {
      return "." + (isText() ? text().extension() : word());
    }

    TextFormat text() {
      return TextFormat.valueOf(name());
    }

    PictureExport.Format picture() {
      return PictureExport.Format.valueOf(name());
    }
  }
}
