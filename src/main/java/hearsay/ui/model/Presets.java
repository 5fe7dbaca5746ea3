package hearsay.ui.model;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.run.Callback;
import hearsay.teach.course.CourseNames;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.model.lesson.Attempts;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.settings.WindowPreset;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.task.BackgroundWork;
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

  private final CurrentSetup current;
  private final Appearance appearance;
  private final ClusterChoice choice;
  private final PaneChoice panes;
  private final Lessons lessons;
  private final ModeSwitch modes;
  private final Captions captions;
  private final Notices notices;
  private final BackgroundWork files = new BackgroundWork();
  private final List<Path> known = new ArrayList<>();
  private Path directory = Path.of("");

  Presets(
      CurrentSetup current,
      PaneChoice panes,
      Lessons lessons,
      ModeSwitch modes,
      Captions captions,
      Notices notices) {
    this.current = current;
    appearance = current.appearance();
    choice = current.choice();
    this.panes = panes;
    this.lessons = lessons;
    this.modes = modes;
    this.captions = captions;
    this.notices = notices;
  }

  void onFrame() {
    files.onFrame();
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
    var file = Recordings.withExtension(wanted, WindowPreset.EXTENSION);
    var now = current.start(LabSettings.DEFAULT.start().size());
    var layout = panes.toSettings();
    var hidden = appearance.hiddenProperty().get();
    var lesson =
        lessons.viewProperty().get() instanceof Lessons.View.Playing(var playing, _)
            ? playing.id()
            : "";
    var ruleFile = choice.fileName();
    files.add(
        TEXTS.get("preset.saving"),
        progress -> {
          var isBuiltIn = LessonLibrary.open().ids().contains(lesson);
          new WindowPreset(now, layout, hidden, isBuiltIn ? lesson : "").write(file);
          return () -> {
            if (!known.contains(file)) {
              known.add(file);
            }
            captions.offer(TEXTS.phrase("preset.saved", name(file)), new Caption.ShowFile(file));
            if (!ruleFile.isEmpty()) {
              var standIn = ClusterChoice.name(now.cluster().rule());
              notices.add(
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
          var lesson = lessonKey(preset);
          return () -> show(preset, lesson, name(file));
        },
        this::failed);
  }

  /// Returns the key of the preset's lesson, once that has proved to be valid.
  private static Optional<String> lessonKey(WindowPreset preset) throws IOException {
    if (preset.lesson().isEmpty()) {
      return Optional.empty();
    }
    var library = LessonLibrary.open();
    var name = preset.lesson();
    var isFile =
        !library.ids().contains(name) && (name.contains(".") || Files.exists(Path.of(name)));
    var read =
        isFile
            ? LessonFile.read(Path.of(name), 0)
            : library.find(CourseNames.lessonId(name), 0).orElseThrow();
    if (read.lesson().isEmpty()) {
      throw new IOException(
          read.problems().stream().filter(Problem::isFatal).findFirst().orElseThrow().toString());
    }
    return Optional.of(isFile ? Attempts.key(Path.of(name)) : read.lesson().get().id());
  }

  private void show(WindowPreset preset, Optional<String> lesson, String name) {
    var start = preset.start();
    var isSame = choice.fileName().isEmpty() && current.nodes().equals(start.cluster());
    Runnable look =
        () -> {
          appearance.show(preset);
          panes.temporarily(() -> panes.load(preset.panes()));
          captions.showText(TEXTS.phrase("preset.shown", new ProcessNames.Verbatim(name)));
        };
    if (lesson.isPresent()) {
      modes.startNew(() -> {
        look.run();
        lessons.opener().resume(lesson.get());
      });
    } else if (!isSame && choice.gossip().isAvailable(start.cluster().gossipMode())) {
      modes.startNew(() -> {
        look.run();
        choice.start(start.cluster());
      });
    } else {
      look.run();
    }
  }

  private void failed(Throwable failure) {
    notices.add(Notice.warning(Callback.reason(failure), TEXTS.phrase("preset.as_before")));
  }
}
