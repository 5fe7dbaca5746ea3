package hearsay.ui.model.editor;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// What the window knows of a story's file, and of the edits that the file lacks.
final class StoryDocument {
  /// Where the story was opened or last saved; null if it has no file.
  @Nullable Path file;

  /// The text that was opened or last saved. The thread that writes files also uses it.
  volatile @Nullable String savedText;

  /// Whether the file has edits that were never applied, so that the story lacks them.
  boolean isFileAhead;

  /// The edited text that was last applied, unless it has been saved or given up.
  @Nullable String unsavedText;

  void setSaved(Path where, String text) {
    file = where;
    savedText = text;
  }
}
