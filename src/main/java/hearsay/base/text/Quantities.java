package hearsay.base.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses whole numbers, durations and boolean values in common formats. Parsing does not depend on
/// the user's language, so a file is interpreted identically on every machine.
public final class Quantities {
  private static final Texts TEXTS = Texts.of(Quantities.class);

  private static final Pattern GROUPED =
      Pattern.compile("[+-]?[1-9]\\d{0,2}([.,_'’ ])\\d{3}(\\1\\d{3}){0,5}");
  private static final String DECIMAL =
      "\\+?(?:\\d{1,19}(?:[.,]\\d{0,19})?|[.,]\\d{1,19})(?:e[+-]?\\d{1,2})?";
  private static final Pattern DURATION_PART = Pattern.compile("(" + DECIMAL + ") *([a-z]+) *");

  /// Matches a number such as 1,500, whose separator could mark decimals or thousands.
  private static final Pattern AMBIGUOUS = Pattern.compile("\\+?[1-9]\\d{0,2}[.,]\\d{3}");

  private static final long MILLISECOND_NANOS = 1_000_000;

  private Quantities() {}

  /// Parses `1000`, `1,000`, `1.000`, `1 000`, `1_000`, `1e3` or `1000.0`.
  ///
  /// @return empty if the text is not a whole number that fits a `long`
  public static Optional<Long> wholeNumber(String text) {
    var plain = normalize(text);
    var grouped = GROUPED.matcher(plain);
    var number = grouped.matches() ? plain.replace(grouped.group(1), "") : plain;
    try {
      return number.matches("-?" + DECIMAL)
          ? Optional.of(decimal(number).longValueExact())
          : Optional.empty();
    } catch (ArithmeticException | NumberFormatException notWhole) {
      return Optional.empty();
    }
  }

  /// Parses a duration such as `200ms`, `1.5 s`, `0,5 seconds` or `1m30s` (largest unit first).
  ///
  /// @return empty if the text is not a duration with a unit, or if the nanoseconds overflow a
  ///   `long`
  /// @throws IllegalArgumentException with a user-facing message for ambiguous text like `1,500 ms`
  public static Optional<Duration> duration(String text) {
    var plain = normalize(text);
    var part = DURATION_PART.matcher(plain);
    var nanos = BigDecimal.ZERO;
    long previousUnit = Long.MAX_VALUE;
    do {
      long unit = part.lookingAt() ? unitNanos(part.group(2)) : 0;
      if (unit == 0 || unit >= previousUnit) {
        return Optional.empty();
      }
      var number = part.group(1);
      // "1.250 s" is the usual way to give seconds to the millisecond.
      if (AMBIGUOUS.matcher(number).matches()
          && (unit == MILLISECOND_NANOS || number.contains(","))) {
        throw new IllegalArgumentException(TEXTS.get("ambiguous", number));
      }
      nanos = nanos.add(decimal(number).multiply(BigDecimal.valueOf(unit)));
      previousUnit = unit;
      part.region(part.end(), plain.length());
    } while (part.regionStart() < plain.length());
    return nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(nanos.longValue()));
  }

  /// Parses `yes`/`no`, `on`/`off` or `true`/`false`, ignoring case. Returns empty for other text.
  public static Optional<Boolean> flag(String text) {
    return switch (normalize(text)) {
      case "yes", "on", "true" -> Optional.of(true);
      case "no", "off", "false" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /// Returns the length of a time unit in nanoseconds, or 0 if the unit is unknown.
  private static long unitNanos(String unit) {
    return MILLISECOND_NANOS
        * switch (unit) {
          case "ms", "msec", "millis", "millisecond", "milliseconds" -> 1;
          case "s", "sec", "secs", "second", "seconds", "sek", "sn" -> 1_000;
          case "m", "min", "mins", "minute", "minutes", "dk" -> 60_000;
          case "h", "hr", "hour", "hours" -> 3_600_000;
          default -> 0;
        };
  }

  private static BigDecimal decimal(String number) {
    return new BigDecimal(number.replace(',', '.'));
  }

  private static String normalize(String text) {
    return text.replaceAll("\\h", " ").strip().replace('−', '-').toLowerCase(Locale.ROOT);
  }
}
