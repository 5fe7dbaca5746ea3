package hearsay.ui.model.settings;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.teach.course.CourseNames;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A window setup for one lecture, which can hide the controls that are not needed.
///
/// @param start the level, stage, theme, projector mode and cluster; its window size is ignored
/// @param hidden the [#PARTS] to hide
/// @param lesson the name or file of a lesson to open; empty for none
public record WindowPreset(
    LabSettings.Start start, LabSettings.Panes panes, Set<String> hidden, String lesson) {
  public static final String EXTENSION = ".preset";

  /// The IDs of the toolbar controls that can be hidden.
  public static final List<String> PARTS =
      List.of(
          "pause",
          "step",
          "pace",
          "rule",
          "consistency",
          "topology",
          "nodes",
          "log",
          "partition",
          "healAll",
          "concurrent",
          "undo",
          "redo",
          "architecture",
          "stage",
          "lessons",
          "startOver",
          "file",
          "projector",
          "theme",
          "help");

  /// The [#PARTS] that stored presets may name but that have no toolbar control.
  public static final Set<String> MENU_ONLY =
      Set.of("topology", "log", "undo", "redo", "concurrent", "theme", "help");

  private static final int MAX_BYTES = 128 * 1024;

  /// The cause of a failed [#read] if the preset has a setting that its rule does not support.
  public static final class UnsupportedSettingException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UnsupportedSettingException(String message) {
      super(message);
    }
  }

  public WindowPreset {
    hidden = Set.copyOf(hidden);
  }

  /// Reads a preset, or throws an [IOException] whose message gives the file, line and remedy.
  public static WindowPreset read(Path file) throws IOException {
    try {
      var preset = PresetText.read(TextFile.read(file, MAX_BYTES).validText(PresetText.COMMENTED));
      return new WindowPreset(
          preset.start, preset.panes, preset.hidden, resolveLesson(preset.lesson, file));
    } catch (IOException unreadable) {
      throw new IOException(file + ": " + AtomicFile.reason(unreadable), unreadable);
    } catch (IllegalArgumentException wrong) {
      throw new IOException(file + ", " + wrong.getMessage(), wrong);
    }
  }

  /// Returns the ID or path of the lesson that a preset names. The name may be the ID of a built-in
  /// lesson, a file in the preset's directory, a file in the working directory or a title.
  private static String resolveLesson(String lesson, Path preset) {
    if (lesson.isEmpty() || LessonLibrary.open().ids().contains(lesson)) {
      return lesson;
    }
    try {
      var beside = preset.resolveSibling(lesson.replace('\\', '/'));
      // An unknown bare name is kept, so that the error can suggest a similar built-in lesson.
      return Stream.of(beside, Path.of(beside + LessonFile.EXTENSION), Path.of(lesson))
          .filter(Files::isRegularFile)
          .findFirst()
          .map(Path::toString)
          .or(() -> idOfTitle(lesson))
          .orElse(lesson.contains(".") ? beside.toString() : lesson);
    } catch (InvalidPathException e) { // as on Windows, if a title has a question mark
      return idOfTitle(lesson).orElseThrow(() -> e);
    }
  }

  private static Optional<String> idOfTitle(String title) {
    try {
      return Optional.of(CourseNames.lessonId(title));
    } catch (LessonLibrary.UnknownLesson _) {
      return Optional.empty(); // reported when the lesson is opened
    }
  }

  public void write(Path file) throws IOException {
    var text = PresetText.of(this).getBytes(StandardCharsets.UTF_8);
    AtomicFile.write(file, out -> out.write(text));
  }

  public LabSettings override(LabSettings remembered) {
    var begin =
        new LabSettings.Start(
            start.level(),
            start.stage(),
            start.isDark(),
            start.isProjector(),
            remembered.start().size(),
            start.cluster(),
            start.sight());
    return new LabSettings(
        begin,
        remembered.looks(),
        panes.withFilters(remembered.panes().filters()),
        remembered.notes(),
        remembered.activity());
  }
}
