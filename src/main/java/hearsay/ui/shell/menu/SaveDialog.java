package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.ui.model.session.Sessions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.stage.FileChooser;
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
    dialog.setInitialFileName(name);
    for (var typed = answer.get(); typed != null; typed = answer.get()) {
      var file = Sessions.withExtension(typed.toPath(), extension);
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
