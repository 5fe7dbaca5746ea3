package hearsay.base.file;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/// Streaming line reader for users' text, which is UTF-8 unless a byte order mark says otherwise.
///
/// The reader removes byte order marks, and accepts LF, CRLF and CR line ends. An invalid line does
/// not affect other lines. The caller closes the stream.
public final class TextLines {
  private static final int MAX_MARK_BYTES = 4;
  private static final int BUFFER_CHARS = 1 << 13;

  /// The decoder's stand-in for invalid bytes. No valid text has an unpaired surrogate.
  private static final String INVALID = "\udc00";

  private static final Pattern UNPAIRED = Pattern.compile("\\x{dc00}");

  public enum Flaw {
    NONE,
    /// Marks a line with invalid bytes, which its text shows as U+FFFD.
    NOT_UTF_8,
    /// Marks a line that exceeds the length limit. Such a line is returned with empty text.
    TOO_LONG
  }

  /// A line of text without its terminator. Line numbers start at 1.
  public record Line(long number, String text, Flaw flaw) {}

  private final Reader in;
  private final int maxLength;
  private final char[] buffer = new char[BUFFER_CHARS];
  private int position;
  private int limit;
  private long number;
  private boolean isAfterCarriageReturn;
  private boolean isInLongLine;

  /// Creates a reader of lines that have at most `maxLength` chars.
  public TextLines(InputStream bytes, int maxLength) throws IOException {
    var stream = new BufferedInputStream(bytes);
    stream.mark(MAX_MARK_BYTES);
    var decoder = charset(stream.readNBytes(MAX_MARK_BYTES)).newDecoder();
    stream.reset();
    decoder.onMalformedInput(CodingErrorAction.REPLACE).replaceWith(INVALID);
    this.in = new InputStreamReader(stream, decoder);
    this.maxLength = maxLength;
  }

  /// The library's reader cannot decode the whole text, since it fails without naming a line.
  private static Charset charset(byte[] start) throws IOException {
    try (var reader = new YamlUnicodeReader(new ByteArrayInputStream(start))) {
      var _ = reader.read(new char[0]); // reads the byte order mark
      return reader.getEncoding();
    }
  }

  /// Returns the next line, or null at the end of the input. An overlong line is reported as soon
  /// as the length limit is exceeded. The next call skips the rest of that line.
  public @Nullable Line next() throws IOException {
    var line = new StringBuilder();
    while (position < limit || fill()) {
      char c = buffer[position++];
      boolean completesCrlf = isAfterCarriageReturn && c == '\n';
      isAfterCarriageReturn = c == '\r';
      if (c == '\n' || c == '\r') {
        if (!completesCrlf && !isInLongLine) {
          return finish(line.toString());
        }
        isInLongLine = false;
      } else if (!isInLongLine && line.append(c).length() > maxLength) {
        isInLongLine = true;
        return new Line(++number, "", Flaw.TOO_LONG);
      }
    }
    return line.isEmpty() ? null : finish(line.toString());
  }

  private boolean fill() throws IOException {
    position = 0;
    limit = Math.max(0, in.read(buffer));
    return limit > 0;
  }

  private Line finish(String chars) {
    // Concatenated files have byte order marks at the start of later lines too.
    var text = chars.startsWith("\ufeff") ? chars.substring(1) : chars;
    var shown = text.contains(INVALID) ? UNPAIRED.matcher(text).replaceAll("\ufffd") : text;
    return new Line(++number, shown, shown.equals(text) ? Flaw.NONE : Flaw.NOT_UTF_8);
  }
}
