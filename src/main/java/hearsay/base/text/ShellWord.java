package hearsay.base.text;

import java.util.regex.Pattern;

/// Shell quoting for untrusted arguments. Control characters are also escaped, because a terminal
/// treats pasted control characters as keystrokes. For example, Ctrl+C would cancel the input line.
public final class ShellWord {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_+=:,./-]+");
  private static final Pattern KEY = Pattern.compile("[\\p{Cntrl}&&[^\n]]");

  /// Matches text that PowerShell expands inside double quotes but not inside single quotes.
  private static final Pattern POWERSHELL_EXPANSION =
      Pattern.compile("`|\\$(?=[\\p{L}\\p{Nd}_({?^$:])");

  /// Matches characters that need quoting in `cmd.exe`, which recognizes only double quotes.
  private static final Pattern NEEDS_DOUBLE_QUOTES = Pattern.compile("[&|<>%\"\\p{Cntrl}]|\\\\$");

  private ShellWord() {}

  /// Quotes a word, if necessary, for a POSIX or Windows shell. On Windows, a character is replaced
  /// if no way of quoting it works in both `cmd.exe` and PowerShell.
  public static String quoted(String word, boolean isWindows) {
    if (PLAIN.matcher(word).matches()) {
      return word;
    }
    if (isWindows) {
      if (POWERSHELL_EXPANSION.matcher(word).find() && !NEEDS_DOUBLE_QUOTES.matcher(word).find()) {
        return "'" + word.replaceAll("['‘’‚‛]", "$0$0") + "'";
      }
      var harmless =
          POWERSHELL_EXPANSION.matcher(word.replaceAll("[\"“”„`]", "'")).replaceAll("$0 ");
      // Backslashes before the closing quote must be doubled.
      return '"' + harmless.replaceAll("\\p{Cntrl}", "?").replaceAll("(\\\\+)$", "$1$1") + '"';
    }
    return "'"
        + KEY.matcher(word.replace("'", "'\\''"))
            .replaceAll(
                key -> "'\"\\$(printf '\\\\%03o')\"'".formatted((int) key.group().charAt(0)))
        + "'";
  }
}
