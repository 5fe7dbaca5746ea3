package hearsay.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// A story in a text file.
public final class StoryFile {
  public static final String EXTENSION = ".story";

  /// Holds the longest text that can be parsed, in UTF-8 or UTF-16 and with any line ends.
  public static final int MAX_BYTES = 4 << 20;

  private static final Pattern NAME = Pattern.compile("(?is)(.*\\.story)(\\.(?:txt|rtf|docx?))?");

  private StoryFile() {}

  /// Whether a file's name says that it is a story, even if an editor has added its own extension.
  public static boolean isStory(String name) {
    return NAME.matcher(name).matches();
  }

  /// Reads a story in any encoding that an editor may have chosen.
  ///
  /// @throws IOException with a user-facing message that names the file
  /// @throws StoryException naming the line and the command that is wrong, but not the file
  public static Lecture read(Path file) throws IOException, StoryException {
    var name = NAME.matcher(String.valueOf(file.getFileName()));
    if (name.matches() && name.group(2) != null) {
      throw failure("file.misnamed", file, name.group(1));
    }
    TextFile content;
    try {
      content = TextFile.read(file, MAX_BYTES);
    } catch (IOException unreadable) {
      throw failure("file.unreadable", file, AtomicFile.reason(unreadable));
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
        throw failure("file.unreadable", file, String.valueOf(wrong.getMessage()));
      }
      throw wrong;
    }
  }

  private static IOException failure(String key, Path file, String detail) {
    return new IOException(StoryException.of(key, file.toString(), detail).getMessage());
  }

  /// Writes the file atomically.
  ///
  /// @throws IOException with a user-facing message that names the file
  public static void write(Path file, String text) throws IOException {
    AtomicFile.write(file, out -> out.write(text.getBytes(UTF_8)));
  }
}
