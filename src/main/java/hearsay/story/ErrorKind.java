package hearsay.story;

/// What a [StoryException] is about. It tells whether an earlier wrong line may have caused the
/// error, and whether the line may have been meant as words.
enum ErrorKind {
  /// A limit, after which the rest of the text is not worth reading.
  FATAL,
  /// The text after a [Keyword].
  WORDS,
  /// The spelling of a command.
  SYNTAX,
  /// A step that is only a name.
  INCOMPLETE_STEP,
  /// A name or a setting that is well formed, but not allowed at this place.
  MISPLACED,
  /// A message that has not been sent.
  UNSENT,
  /// A valid line that does not suit the rest of the story, or anything else.
  OTHER;

  /// Whether a sentence can cause this error by being read as commands.
  boolean mayBeProse() {
    return this == SYNTAX || this == INCOMPLETE_STEP || this == MISPLACED;
  }
}
