package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.story.StoryFile;
import hearsay.ui.model.recording.Recordings;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// A save dialog that appends a missing file extension. If appending the extension produces the
/// name of an existing file, the dialog reopens so that the system can warn about overwriting.
/// JavaFX thread only.
public final class SaveDialog {
  private static final Texts TEXTS = Texts.of(SaveDialog.class);

  private SaveDialog() {}

  /// Returns the chosen path, or empty if the user cancels. If the file exists, the user has agreed
  /// to overwrite it. The suggested `name` determines the extension.
  public static Optional<Path> show(FileChooser dialog, String name, @Nullable Window owner) {
    return ask(dialog, name, () -> dialog.showSaveDialog(owner));
  }

  /// Implements [#show]. `answer` must display the dialog and return null if the user cancels.
  static Optional<Path> ask(FileChooser dialog, String name, Supplier<@Nullable File> answer) {
    var extension = name.substring(name.lastIndexOf('.'));
    return askForFile(dialog, name, typed -> extension(typed, extension), answer);
  }

  /// A story keeps the extension of a text file.
  private static String extension(Path typed, String usual) {
    return Stream.of(".txt", ".md")
        .filter(it -> usual.equals(StoryFile.EXTENSION) && typed.toString().endsWith(it))
        .findFirst()
        .orElse(usual);
  }

  /// Offers the formats as filters, writes the chosen one, and returns its file. The suggested name
  /// has no extension, because GTK would keep it when the user selects another filter.
  static Optional<Path> export(
      FileChooser dialog, String stem, List<FileFormat> formats, Supplier<@Nullable File> answer) {
    var filters = dialog.getExtensionFilters();
    formats.forEach(it -> filters.add(new ExtensionFilter(it.label(), "*" + it.extension())));
    Function<Path, FileFormat> format =
        file -> {
          int selected = Math.max(0, filters.indexOf(dialog.getSelectedExtensionFilter()));
          return FileFormat.choose(file.toString(), formats.get(selected), formats);
        };
    var chosen = askForFile(dialog, stem, format.andThen(FileFormat::extension), answer);
    chosen.ifPresent(file -> format.apply(file).write().accept(file));
    return chosen;
  }

  private static Optional<Path> askForFile(
      FileChooser dialog,
      String name,
      Function<Path, String> extension,
      Supplier<@Nullable File> answer) {
    dialog.setInitialFileName(name);
    for (var typed = answer.get(); typed != null; typed = answer.get()) {
      var file = Recordings.withExtension(typed.toPath(), extension.apply(typed.toPath()));
      if (file.equals(typed.toPath()) || !Files.exists(file)) {
        return Optional.of(file);
      }
      var whole = String.valueOf(file.getFileName());
      dialog.setTitle(TEXTS.get("save.exists", whole));
      dialog.setInitialDirectory(typed.getParentFile());
      dialog.setInitialFileName(whole);
    }
    return Optional.empty();
  }
}
