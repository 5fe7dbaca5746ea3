package hearsay.journal;

import org.jspecify.annotations.Nullable;

/// A user's annotation of a journal position.
///
/// @param position the number of entries that precede the bookmark
/// @param name 1 to [#MAX_NAME] characters
/// @param note the full text if `name` is truncated, at most [#MAX_NOTE] characters
public record Bookmark(long position, String name, @Nullable String note) {
  /// Maximum name length, chosen to fit beside a marker on the timeline.
  public static final int MAX_NAME = 80;

  /// The maximum note length, which keeps a note short enough to read aloud in class.
  public static final int MAX_NOTE = 1_000;

  public Bookmark {
    if (position < 0 || name.isBlank() || name.length() > MAX_NAME) {
      throw new IllegalArgumentException(
          "a bookmark needs a position and a name of 1 to 80 characters");
    }
    if (note != null && (note.isBlank() || note.length() > MAX_NOTE)) {
      throw new IllegalArgumentException("a bookmark's note must have 1 to 1000 characters");
    }
  }

  public Bookmark(long position, String name) {
    this(position, name, null);
  }

  /// Creates a bookmark from non-blank text. The text is truncated to [#MAX_NOTE] characters.
  public static Bookmark of(long position, String text) {
    var whole = text.strip();
    if (whole.length() <= MAX_NAME) {
      return new Bookmark(position, whole);
    }
    var note = whole.substring(0, Math.min(whole.length(), MAX_NOTE));
    return new Bookmark(position, note.substring(0, MAX_NAME - 1).strip() + "…", note);
  }

  public String text() {
    return note == null ? name : note;
  }
}
