package hearsay.journal.description;

import hearsay.base.text.Language;
import hearsay.journal.event.NodeNames;
import java.math.BigInteger;
import java.text.DecimalFormatSymbols;

/// Number formatting where space is tight. Numbers with more than seven digits use scientific
/// notation.
public final class NumberText {
  private static final int MAX_DIGITS = 7;

  private NumberText() {}

  public static String of(BigInteger number) {

    var digits = number.abs().toString();
    if (digits.length() <= MAX_DIGITS) {
      return NodeNames.number(number);
    }
    var text =
        digits.substring(0, 1)
            + DecimalFormatSymbols.getInstance(Language.current()).getDecimalSeparator()
            + digits.substring(1, 4)
            + "e"
            + (digits.length() - 1);
    return number.signum() < 0 ? "−" + text : text;
  }
}
