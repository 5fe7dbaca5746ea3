package hearsay.story;

import hearsay.base.text.Texts;

/// A valid line that may not do what its author meant. It is for the author, and never for a class.
///
/// @param line counted from 1, or 0 if the text has only one
/// @param message in the user's language; it names the line, but not the file
public record StoryWarning(int line, String message) {
  private static final Texts TEXTS = Texts.of(StoryWarning.class);

  static StoryWarning of(int line, String key, Object... arguments) {
    var text = TEXTS.get(key, arguments);
    return new StoryWarning(line, line == 0 ? text : TEXTS.get("story.line", "" + line, text));
  }
}
