package hearsay.ui.model.settings;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
      Set.of("topology", "log", "undo", "redo", "nodes", "theme", "help");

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
      var preset = PresetText.read(TextFile.read(file, MAX_BYTES).unambiguousText());
      return new WindowPreset(
          preset.start, preset.panes, preset.hidden, resolveLesson(preset.lesson, file));
    } catch (IOException unreadable) {
      throw new IOException(file + ": " + AtomicFile.reason(unreadable), unreadable);
    } catch (IllegalArgumentException wrong) {
      throw new IOException(file + ", " + wrong.getMessage(), wrong);
    }
  }

  /// Resolves a lesson name. The name may denote a built-in lesson, a file in the preset's
  /// directory or a file in the working directory.
  private static String resolveLesson(String lesson, Path preset) {
    if (lesson.isEmpty() || LessonLibrary.open().ids().contains(lesson)) {
      return lesson;
    }
    var beside = preset.resolveSibling(lesson.replace('\\', '/'));
    // An unknown bare name is kept, so that the error can suggest a similar built-in lesson.
    return Stream.of(beside, Path.of(beside + LessonFile.EXTENSION), Path.of(lesson))
        .filter(Files::isRegularFile)
        .findFirst()
        .map(Path::toString)
        .orElse(lesson.contains(".") ? beside.toString() : lesson);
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
        remembered.arePanesKnown(),
        remembered.areLessonsKnown(),
        remembered.notes(),
        remembered.activity());
  }
}
