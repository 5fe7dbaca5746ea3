package hearsay.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.engine.crdt.Rule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A story in a text file, which may have any name.
public final class StoryFile {
  public static final String EXTENSION = ".story";

  /// Holds the longest text that can be parsed, in UTF-8 or UTF-16 and with any line ends.
  public static final int MAX_BYTES = 4 << 20;

  /// A line up to its comment, if no invalid bytes come before it. There is no comment in words,
  /// which follow a colon, or in a name such as `Node#1`.
  private static final Pattern COMMENT = Pattern.compile("\\h*#|[^:：\\x{fffd}]*#\\D");

  private StoryFile() {}

  /// Reads a story. Only its comments may have invalid bytes.
  ///
  /// @throws IOException with a user-facing message that names the file
  /// @throws StoryException naming the line and the command that is wrong, but not the file
  public static Lecture read(Path file) throws IOException, StoryException {
    return read(file, null);
  }

  /// Like [#read(Path)]; see [Lecture#parse(String, Rule)] for `chosen`.
  public static Lecture read(Path file, @Nullable Rule chosen) throws IOException, StoryException {
    var refusal = FileKind.STORY.refusal(file);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
    try {
      return Lecture.parse(TextFile.read(file, MAX_BYTES).validText(COMMENT), chosen);
    } catch (IOException unreadable) {
      var why =
          StoryException.of("file.unreadable", file.toString(), AtomicFile.reason(unreadable));
      throw new IOException(why.getMessage(), unreadable);
    }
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
