package hearsay.base.file;

import hearsay.base.text.Texts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The content of a small user-written text file, as decoded by [TextLines].
///
/// @param text the decoded text, in which every line ends with LF and invalid bytes are U+FFFD. Use
///   [#validText] wherever they could change a result.
/// @param invalidLines the 1-based numbers of the lines with invalid bytes
public record TextFile(String text, List<Long> invalidLines) {
  private static final Texts TEXTS = Texts.of(TextFile.class);

  public TextFile {
    invalidLines = List.copyOf(invalidLines);
  }

  /// Returns the text.
  ///
  /// @throws IOException if a line has invalid bytes; the message names the line and the remedy
  public String validText() throws IOException {
    if (!invalidLines.isEmpty()) {
      throw new IOException(TEXTS.get("not_utf8", invalidLines.getFirst()));
    }
    return text;
  }

  /// Like [#validText()], but accepts invalid bytes in lines whose start matches `harmless`.
  public String validText(Pattern harmless) throws IOException {
    var lines = text.lines().toList();
    var harmful =
        invalidLines.stream()
            .filter(number -> !harmless.matcher(lines.get(number.intValue() - 1)).lookingAt());
    return new TextFile(text, harmful.toList()).validText();
  }

  /// Reads a whole file.
  ///
  /// @throws IOException if the file is unreadable, too large or not text. [AtomicFile#reason]
  ///   converts the exception to a user-facing message that omits the file name
  public static TextFile read(Path file, int maxBytes) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(TEXTS.get("directory"));
    }
    try (var in = Files.newInputStream(file)) {
      return read(in, maxBytes);
    }
  }

  /// Like [#read(Path, int)], but reads from a stream. The stream is not closed.
  public static TextFile read(InputStream in, int maxBytes) throws IOException {
    var bytes = in.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      throw new IOException(TEXTS.get("too_large", maxBytes));
    }
    var text = new StringBuilder();
    var invalid = new ArrayList<Long>();
    var lines = new TextLines(new ByteArrayInputStream(bytes), maxBytes);
    for (var line = lines.next(); line != null; line = lines.next()) {
      if (line.text().indexOf('\0') >= 0) {
        throw new IOException(TEXTS.get("binary"));
      }
      if (line.flaw() == TextLines.Flaw.NOT_UTF_8) {
        invalid.add(line.number());
      }
      text.append(line.text()).append('\n');
    }
    return new TextFile(text.toString(), invalid);
  }
}
