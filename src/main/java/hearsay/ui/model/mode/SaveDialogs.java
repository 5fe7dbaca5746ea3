package hearsay.ui.model.mode;

import java.nio.file.Path;
import java.util.function.Consumer;

/// The dialogs that saving may need. They are requested during a frame, and must not block it. If
/// the user cancels one, `then` is not called.
public interface SaveDialogs {
  /// Asks for a file that may be written. The suggested name determines its type.
  void chooseFile(String suggestedName, Consumer<Path> then);
}
