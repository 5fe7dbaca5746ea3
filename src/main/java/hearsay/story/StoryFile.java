package hearsay.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;

/// A story in a text file, which may have any name.
public final class StoryFile {
  public static final String EXTENSION = ".story";

  /// Holds the longest text that can be parsed, in UTF-8 or UTF-16 and with any line ends.
  public static final int MAX_BYTES = 4 << 20;

  private StoryFile() {}

  /// Reads a story in any encoding that an editor may have chosen.
  ///
  /// @throws IOException with a user-facing message that names the file
  /// @throws StoryException naming the line and the command that is wrong, but not the file
  public static Lecture read(Path file) throws IOException, StoryException {
    var refusal = FileKind.STORY.refusal(file);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
    TextFile content;
    try {
      content = TextFile.read(file, MAX_BYTES);
    } catch (IOException unreadable) {
      throw unreadable(file, AtomicFile.reason(unreadable));
    }
    try {
      return LectureParser.parse(
          content.text(),
          words -> !content.guessedLines().isEmpty() && content.mayHaveGarbled(words));
    } catch (StoryException wrong) {
      try {
        var _ = content.unambiguousText();
      } catch (IOException _) {
        // Correcting this text and saving it would garble the file.
        throw unreadable(file, String.valueOf(wrong.getMessage()));
      }
      throw wrong;
    }
  }

  private static IOException unreadable(Path file, String detail) {
    return new IOException(
        StoryException.of("file.unreadable", file.toString(), detail).getMessage());
  }

  /// Returns the file's name without its extensions: `talk` for `talk.md` and `talk.story.txt`.
  public static String baseName(Path file) {
    return String.valueOf(file.getFileName())
        .replaceFirst("(?i)(?<=.)(?:\\.story)?\\.[a-z]{1,8}$", "");
  }

  /// Writes the file atomically.
  ///
  /// @throws IOException with a user-facing message that names the file
  public static void write(Path file, String text) throws IOException {
    AtomicFile.write(file, out -> out.write(text.getBytes(UTF_8)));
  }
}
