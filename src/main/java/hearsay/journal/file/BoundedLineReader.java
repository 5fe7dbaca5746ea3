package hearsay.journal.file;

import hearsay.base.text.Texts;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/// A line reader for untrusted UTF-8 text. It limits the length of each line.
final class BoundedLineReader {
  private static final Texts TEXTS = Texts.of(BoundedLineReader.class);

  private static final int BUFFER_BYTES = 1 << 16;

  private static final String BYTE_ORDER_MARK = "\ufeff";

  private final InputStream in;
  private final int maxBytes;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int at;
  private int filled;
  private long number;

  BoundedLineReader(InputStream in, int maxBytes) {
    this.in = in;
    this.maxBytes = maxBytes;
  }

  /// Returns the line number of the last line read. The first line is number 1.
  long number() {
    return number;
  }

  /// Returns the next line without its line feed, or null at the end of the input.
  ///
  /// @throws SessionException if the line is too long, is not UTF-8, or cannot be decompressed
  @Nullable String next() throws IOException, SessionException {
    number++;
    var line = new ByteArrayOutputStream();
    while (at < filled || fill()) {
      int end = at;
      while (end < filled && buffer[end] != '\n') {
        end++;
      }
      line.write(buffer, at, end - at);
      boolean isWhole = end < filled;
      at = isWhole ? end + 1 : end;
      if (line.size() > maxBytes) {
        throw SessionException.atLine(number, TEXTS.get("line.long"));
      }
      if (isWhole) {
        return text(line);
      }
    }
    return line.size() == 0 ? null : text(line);
  }

  private boolean fill() throws IOException, SessionException {
    try {
      at = 0;
      filled = Math.max(0, in.read(buffer));
      return filled > 0;
    } catch (EOFException e) {
      throw SessionException.atLine(number, TEXTS.get("breaks_off"));
    } catch (ZipException e) {
      throw SessionException.atLine(number, TEXTS.get("damaged"));
    }
  }

  private String text(ByteArrayOutputStream line) throws SessionException {
    try {
      var text =
          StandardCharsets.UTF_8
              .newDecoder()
              .decode(ByteBuffer.wrap(line.toByteArray()))
              .toString();
      return number == 1 && text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw SessionException.atLine(number, TEXTS.get("line.no_text"));
    }
  }
}
