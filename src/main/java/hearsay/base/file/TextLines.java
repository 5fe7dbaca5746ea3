package hearsay.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Streaming line reader for text that users saved with any common editor or shell.
///
/// The reader detects UTF-8, UTF-16 and UTF-32, removes byte order marks, and accepts LF, CRLF and
/// CR line ends. A line that is not valid UTF-8 is decoded as Windows-1252 and flagged. An invalid
/// line does not affect other lines. The caller closes the stream.
public final class TextLines {
  private static final Charset LEGACY = Charset.forName("windows-1252");
  private static final int SIGNATURE_BYTES = 4;
  private static final int BUFFER_CHARS = 1 << 13;

  public enum Flaw {
    NONE,
    /// Marks a line that is not valid UTF-8. Its non-ASCII characters may be decoded wrongly.
    GUESSED_ENCODING,
    /// Marks a line that exceeds the length limit. Such a line is returned with empty text.
    TOO_LONG
  }

  /// A line of text without its terminator. Line numbers start at 1.
  public record Line(long number, String text, Flaw flaw) {}

  private final Reader in;

  /// Whether each char from [#in] is one raw byte that has yet to be decoded.
  private final boolean isRaw;

  private final int maxLength;
  private final char[] buffer = new char[BUFFER_CHARS];
  private int position;
  private int limit;
  private long number;
  private boolean isAfterCarriageReturn;
  private boolean isInLongLine;

  /// Creates a reader and detects the encoding from the first bytes of the stream.
  ///
  /// @param maxLength the maximum line length, in chars for UTF-16 and UTF-32 and otherwise in
  ///   bytes
  public TextLines(InputStream bytes, int maxLength) throws IOException {
    var stream = new PushbackInputStream(bytes, SIGNATURE_BYTES);
    var signature = stream.readNBytes(SIGNATURE_BYTES);
    stream.unread(signature);
    var charset = charset(HexFormat.of().formatHex(signature));
    this.in = new InputStreamReader(stream, charset);
    this.isRaw = charset.equals(ISO_8859_1);
    this.maxLength = maxLength;
  }

  /// Detects the encoding from a byte order mark or from the zero bytes of UTF-16 Latin text.
  private static Charset charset(String signature) {
    if (signature.equals("fffe0000")) {
      return UTF_32LE;
    }
    if (signature.equals("0000feff")) {
      return UTF_32BE;
    }
    if (signature.matches("fffe.*|((?!00)..00){2}")) {
      return UTF_16LE;
    }
    return signature.matches("feff.*|(00(?!00)..){2}") ? UTF_16BE : ISO_8859_1;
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
          return decode(line.toString());
        }
        isInLongLine = false;
      } else if (!isInLongLine && line.append(c).length() > maxLength) {
        isInLongLine = true;
        return new Line(++number, "", Flaw.TOO_LONG);
      }
    }
    return line.isEmpty() ? null : decode(line.toString());
  }

  private boolean fill() throws IOException {
    position = 0;
    limit = Math.max(0, in.read(buffer));
    return limit > 0;
  }

  private Line decode(String chars) {
    // Concatenated files have byte order marks at the start of later lines too.
    var mark = isRaw ? "\u00ef\u00bb\u00bf" : "\ufeff";
    var text = chars.startsWith(mark) ? chars.substring(mark.length()) : chars;
    number++;
    if (!isRaw) {
      return new Line(number, text, Flaw.NONE);
    }
    var bytes = text.getBytes(ISO_8859_1);
    try {
      var decoded = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return new Line(number, decoded.toString(), Flaw.NONE);
    } catch (CharacterCodingException notUtf8) {
      return new Line(number, new String(bytes, LEGACY), Flaw.GUESSED_ENCODING);
    }
  }
}
