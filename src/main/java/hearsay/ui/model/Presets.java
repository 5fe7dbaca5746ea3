package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.WindowPreset;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.ui.model.task.PendingCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Saving and loading of window presets. Application thread only, unless noted.
public final class Presets {
  private static final Texts TEXTS = Texts.of(Presets.class);

  private final LabViewModel lab;
  private final BackgroundWork files = new BackgroundWork();
  private final List<Path> known = new ArrayList<>();
  private Path directory = Path.of("");

  Presets(LabViewModel lab) {
    this.lab = lab;
    lab.pulses().add(showing -> files.onFrame());
  }

  /// Sets the preset directory, which need not exist. Must be called before the preset menu opens.
  public void setDirectory(Path place) {
    directory = place;
    known.addAll(list(place));
  }

  public Path directory() {
    return directory;
  }

  /// Creates the preset directory, ignoring any failure. Presets stored there can be opened by
  /// name.
  public void createDirectory() {
    try {
      Files.createDirectories(directory);
    } catch (IOException elsewhere) {
      // The user can choose another directory in the save dialog.
    }
  }

  /// Lists a directory's presets by name. An unreadable directory gives an empty list. Thread-safe.
  public static List<Path> list(Path directory) {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(
              file -> file.toString().toLowerCase(Locale.ROOT).endsWith(WindowPreset.EXTENSION))
          .sorted()
          .toList();
    } catch (IOException none) {
      return List.of();
    }
  }

  public List<Path> known() {
    return List.copyOf(known);
  }

  public static String name(Path file) {
    var name = String.valueOf(file.getFileName());
    return name.toLowerCase(Locale.ROOT).endsWith(WindowPreset.EXTENSION)
        ? name.substring(0, name.length() - WindowPreset.EXTENSION.length())
        : name;
  }

  /// Saves the window's setup as a preset. The current lesson is included only if it is built in.
  public void save(Path wanted) {
    var file = Sessions.withExtension(wanted, WindowPreset.EXTENSION);
    var now = lab.start().current(LabSettings.DEFAULT.start().size());
    var panes = lab.panes().toSettings();
    var hidden = lab.appearance().hiddenProperty().get();
    var lesson =
        lab.lessons().viewProperty().get() instanceof Lessons.View.Playing(var playing, _)
            ? playing.id()
            : "";
    var ruleFile = lab.choice().fileName();
    files.add(
        TEXTS.get("preset.saving"),
        progress -> {
          var isBuiltIn = LessonLibrary.open().ids().contains(lesson);
          new WindowPreset(now, panes, hidden, isBuiltIn ? lesson : "").write(file);
          return () -> {
            if (!known.contains(file)) {
              known.add(file);
            }
            lab.captions()
                .offer(TEXTS.phrase("preset.saved", name(file)), new Caption.ShowFile(file));
            if (!ruleFile.isEmpty()) {
              var standIn = ClusterChoice.name(now.cluster().rule());
              lab.notices()
                  .add(
                      Notice.info(
                          TEXTS.phrase("preset.custom", name(file), standIn, ruleFile),
                          TEXTS.phrase("preset.custom.why")));
            }
          };
        },
        this::failed);
  }

  /// Applies a preset file. A cluster that already has the preset's settings keeps running.
  public void open(Path file) {
    files.add(
        TEXTS.get("preset.opening"),
        progress -> {
          var preset = WindowPreset.read(file);
          var lesson = lesson(preset);
          return () -> show(preset, lesson, name(file));
        },
        this::failed);
  }

  private static Optional<Lesson> lesson(WindowPreset preset) throws IOException {
    if (preset.lesson().isEmpty()) {
      return Optional.empty();
    }
    var seed = System.nanoTime();
    var read =
        LessonLibrary.open()
            .find(preset.lesson(), seed)
            .orElseGet(() -> LessonFile.read(Path.of(preset.lesson()), seed));
    if (read.lesson().isEmpty()) {
      throw new IOException(
          read.problems().stream().filter(Problem::isFatal).findFirst().orElseThrow().toString());
    }
    return read.lesson();
  }

  private void show(WindowPreset preset, Optional<Lesson> lesson, String name) {
    var start = preset.start();
    var isSame =
        lab.choice().fileName().isEmpty()
            && lab.start().current(start.size()).cluster().equals(start.cluster());
    lab.appearance().show(preset);
    lab.panes().temporarily(() -> lab.panes().load(preset.panes()));
    lab.captions().showText(TEXTS.phrase("preset.shown", name));
    if (lesson.isPresent()) {
      lab.choice().askToEndRun(() -> lab.lessons().start(lesson.get()));
    } else if (!isSame) {
      lab.choice().askToEndRun(() -> lab.choice().start(start.cluster()));
    }
  }

  private void failed(Throwable failure) {
    lab.notices()
        .add(Notice.warning(PendingCommand.reason(failure), TEXTS.phrase("preset.as_before")));
  }
}
