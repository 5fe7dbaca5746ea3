package hearsay.base.text;

import java.util.regex.Pattern;

/// Sanitization of untrusted text for terminals, logs and exports. The unsafe characters are
/// control characters, line separators, code points that XML forbids, and bidirectional overrides
/// (Boucher and Anderson, "Trojan Source", 2021).
public final class Printable {
  private static final int MAX_CHARACTERS = 200;

  private static final Pattern UNSAFE =
      Pattern.compile(
          "[\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}\\x{FFFE}\\x{FFFF}]");

  private Printable() {}

  /// Whether the text is free of control characters and other characters that are unsafe to print.
  public static boolean isPlain(String text) {
    return isVisibleAscii(text) || !UNSAFE.matcher(text).find();
  }

  /// Replaces each unsafe character with a question mark. The marks around a text that a sentence
  /// quotes stay for a window, and are dropped otherwise.
  public static String line(String text) {
    return UNSAFE
        .matcher(text)
        .replaceAll(match ->
            Direction.withoutIsolates(match.group()).isEmpty()
                ? (Direction.isolatesQuotes() ? match.group() : "")
                : "?");
  }

  /// Truncates long text and replaces unprintable characters with question marks.
  public static String shortened(String text) {
    return text.length() > MAX_CHARACTERS
        ? line(text.substring(0, MAX_CHARACTERS)) + "…"
        : line(text);
  }

  /// Replaces the unprintable characters in single-line JSON with Unicode escapes.
  public static String json(String json) {
    if (isVisibleAscii(json)) {
      return json;
    }
    return UNSAFE
        .matcher(json)
        .replaceAll(match ->
            match.group().chars().mapToObj("\\\\u%04x"::formatted).reduce("", String::concat));
  }

  /// Whether the text is printable ASCII. A regex would be too slow on long text such as peer
  /// lists.
  private static boolean isVisibleAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return true;
  }
}
