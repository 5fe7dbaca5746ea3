package hearsay.cli.support;

import hearsay.base.text.Printable;
import hearsay.engine.net.http.Json;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import tools.jackson.databind.JsonNode;

/// Writes text to a console, substituting ASCII for symbols and accented letters that its charset
/// lacks. A Windows code page would otherwise show both ✓ and ✗ as a question mark.
public final class ConsoleWriter extends PrintWriter {
  private final PrintStream stream;

  public ConsoleWriter(PrintStream stream) {
    super(new AsciiFallback(stream), true);
    this.stream = stream;
  }

  @Override
  public boolean checkError() {
    return super.checkError() || stream.checkError();
  }

  /// Prints one line of JSON. Unless `out` uses UTF-8, non-ASCII characters are escaped, so that a
  /// parser reads the original values.
  public static void printJson(PrintWriter out, JsonNode json) {
    var isUtf8 = charsetOf(out).equals(StandardCharsets.UTF_8);
    var line = new StringBuilder();
    Printable.json(new String(Json.bytes(json), StandardCharsets.UTF_8))
        .chars()
        .forEach(
            c -> line.append(isUtf8 || c < 128 ? Character.toString(c) : "\\u%04x".formatted(c)));
    out.println(line);
  }

  /// Returns a writer to the same stream that substitutes nothing. In CSV or JSON, a substitute
  /// could end a quoted string or start a spreadsheet formula.
  public static PrintWriter forData(PrintWriter out) {
    return out instanceof ConsoleWriter console
        ? new PrintWriter(console.stream, true, charsetOf(out))
        : out;
  }

  private static Charset charsetOf(PrintWriter out) {
    return out instanceof ConsoleWriter console ? console.stream.charset() : StandardCharsets.UTF_8;
  }

  private static String substitute(char c) {
    return switch (c) {
      case '✓' -> "PASS";
      case '✗' -> "FAIL";
      case '−', '–', '—', '─', '·', '•' -> "-";
      case '‘', '’', '‚', '′' -> "'";
      case '“', '”', '„', '″' -> "\"";
      case '…' -> "...";
      case '→' -> "->";
      case '←' -> "<-";
      case '↔' -> "<->";
      case '▶', '›' -> ">";
      case '◀', '‹' -> "<";
      case '≤' -> "<=";
      case '≥' -> ">=";
      case '≠' -> "!=";
      case '±' -> "+/-";
      case '×', '✕' -> "x";
      case 'µ', 'μ' -> "u";
      case 'ß' -> "ss";
      case 'ı' -> "i";
      default -> Character.isSpaceChar(c) ? " " : withoutAccent(c);
    };
  }

  private static String withoutAccent(char c) {
    var text = String.valueOf(c);
    return Character.isLetter(c)
        ? Normalizer.normalize(text, Normalizer.Form.NFD).substring(0, 1)
        : text;
  }

  private static final class AsciiFallback extends Writer {
    private final Writer target;
    private final CharsetEncoder encoder;

    AsciiFallback(PrintStream stream) {
      target = new OutputStreamWriter(stream, stream.charset());
      encoder = stream.charset().newEncoder();
    }

    @Override
    public void write(char[] chars, int offset, int length) throws IOException {
      var text = new StringBuilder(length);
      for (int i = offset; i < offset + length; i++) {
        if (encoder.canEncode(chars[i])) {
          text.append(chars[i]);
        } else {
          text.append(substitute(chars[i]));
        }
      }
      target.append(text);
    }

    @Override
    public void flush() throws IOException {
      target.flush();
    }

    @Override
    public void close() throws IOException {
      target.close();
    }
  }
}
