package hearsay.story;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The words that begin a line of text, as in `say: Hello`. None is reserved as a name.
enum Keyword {
  TITLE(80),
  SCENE(80),
  SAY(200),
  ASK(200),
  RIGHT(80),
  WRONG(80),
  CAPTION(200),
  BOARD(60),
  NOTE(2_000);

  /// A regular expression for any of them, in any case.
  static final String ANY =
      Stream.of(values()).map(Keyword::name).collect(Collectors.joining("|", "(?i:", ")"));

  /// The longest text after the colon. A choice's explanation does not count.
  final int maxChars;

  Keyword(int maxChars) {
    this.maxChars = maxChars;
  }

  boolean mayBeEmpty() {
    return this == SCENE || this == BOARD || this == NOTE;
  }

  boolean isChoice() {
    return this == RIGHT || this == WRONG;
  }

  /// Whether the text usually has whole sentences, unlike a caption or a choice.
  boolean isSpoken() {
    return this == SAY || this == ASK || this == NOTE;
  }

  /// Whether the text may run on into the next line, unlike a title or a board.
  boolean hasSentences() {
    return this != TITLE && this != SCENE && this != BOARD;
  }

  static Keyword of(String typed) {
    return valueOf(typed.toUpperCase(Locale.ROOT));
  }
}
