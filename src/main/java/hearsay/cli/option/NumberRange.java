package hearsay.cli.option;

import hearsay.base.text.Quantities;
import java.util.regex.Pattern;

/// An inclusive range, given on the command line in the form `10..1000` or as a single number.
public record NumberRange(int from, int to) {
  private static final Pattern SEPARATOR = Pattern.compile("\\.{2,3}|[-–…]");

  public boolean isWithin(int min, int max) {
    return min <= from && to <= max;
  }

  @Override
  public String toString() {
    return from == to ? Integer.toString(from) : from + ".." + to;
  }

  static NumberRange parse(String text) {
    var ends = SEPARATOR.split(text, 2);
    int from = bound(ends[0], text);
    int to = bound(ends[ends.length - 1], text);
    if (to < from) {
      throw ValueConverters.refusal("range.backwards", text);
    }
    return new NumberRange(from, to);
  }

  private static int bound(String end, String range) {
    return Quantities.wholeNumber(end)
        .filter(number -> number >= 0 && number <= Integer.MAX_VALUE)
        .orElseThrow(() -> ValueConverters.refusal("range.none", range))
        .intValue();
  }
}
