package hearsay.base.text;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Formatting of CSV rows (RFC 4180).
public final class CsvLine {
  private static final Pattern SPECIAL = Pattern.compile("[\",\r\n]");

  /// Prefixes that spreadsheets treat as formulas (CWE-1236), including their full-width forms.
  private static final Pattern FORMULA = Pattern.compile("\\s*[=+@＝＋－＠-]");

  /// Matches a formula after a semicolon, the cell separator in German and Turkish spreadsheets.
  private static final Pattern FORMULA_AFTER_SEMICOLON = Pattern.compile(";(?=\"*[=+@＝＋－＠-])");

  private CsvLine() {}

  /// Returns the cells as one row, quoted as needed and terminated by CRLF.
  public static String of(List<String> cells) {
    return cells.stream().map(CsvLine::quoted).collect(Collectors.joining(",", "", "\r\n"));
  }

  private static String quoted(String cell) {
    return SPECIAL.matcher(cell).find() ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
  }

  /// Escapes untrusted text so that a spreadsheet does not evaluate it as a formula.
  public static String escapeFormulas(String text) {
    var plain = FORMULA_AFTER_SEMICOLON.matcher(Printable.line(text)).replaceAll(";'");
    return FORMULA.matcher(plain).lookingAt() ? "'" + plain : plain;
  }
}
