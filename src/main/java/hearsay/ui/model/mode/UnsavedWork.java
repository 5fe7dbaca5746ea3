package hearsay.ui.model.mode;

import hearsay.base.text.Phrase;
import hearsay.run.Run;
import java.util.function.BiConsumer;

/// Something that the user has made, and that is in no file.
///
/// @param name how the question about unsaved work lists it
/// @param save writes it to a file, and runs its second argument only if that succeeds
public record UnsavedWork(Subject subject, Phrase name, BiConsumer<SaveDialogs, Runnable> save) {

  /// What has not been saved, which decides the changes of mode that would lose it.
  public sealed interface Subject {}

  /// The text of a story.
  ///
  /// @param isTyped whether some of it exists only in the editor
  public record StoryText(boolean isTyped) implements Subject {}

  public record Bookmarks(Run run) implements Subject {}

  /// A student's answers that could not be stored. Only quitting loses them.
  public record Answers() implements Subject {}
}
