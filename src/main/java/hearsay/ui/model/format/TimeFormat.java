package hearsay.ui.model.format;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// Formats times and durations in the current language, and chooses tick intervals for time axes.
public final class TimeFormat {
  private static final Texts TEXTS = Texts.of(TimeFormat.class);

  private static final double MICRO = 1e3;
  private static final double MILLI = 1e6;
  private static final double SECOND = 1e9;
  private static final double MINUTE = 60 * SECOND;
  private static final double HOUR = 60 * MINUTE;
  private static final double[] STEPS = steps();

  private TimeFormat() {}

  private static double[] steps() {
    var tens = new double[] {1, 10, 100};
    var decimal =
        DoubleStream.of(1, MICRO, MILLI)
            .flatMap(unit -> DoubleStream.of(tens).map(ten -> ten * unit))
            .flatMap(unit -> DoubleStream.of(unit, 2 * unit, 5 * unit));
    var clock =
        DoubleStream.of(SECOND, MINUTE)
            .flatMap(unit -> DoubleStream.of(1, 2, 5, 10, 15, 30).map(count -> count * unit));
    var hours = DoubleStream.of(1, 2, 4, 6, 12, 24).map(count -> count * HOUR);
    return Stream.of(decimal, clock, hours).flatMapToDouble(some -> some).toArray();
  }

  /// Rounds a duration in nanoseconds up to a tick interval for a time axis.
  public static double step(double smallest) {
    for (var step : STEPS) {
      if (step >= smallest) {
        return step;
      }
    }
    return Math.ceil(smallest / (24 * HOUR)) * 24 * HOUR;
  }

  /// Formats a non-negative time to the precision of `step`: "0:42", "1.25 s", "250 ms", "40 µs".
  public static String text(long nanos, double step) {
    if (step >= SECOND) {
      return clock(nanos);
    }
    if (nanos >= SECOND) {
      var decimals = (int) Math.ceil(-Math.log10(step / SECOND) - 1e-9);
      return decimal(nanos / SECOND, decimals) + " s";
    }
    if (nanos >= MILLI || step >= MILLI) {
      var decimals = Math.max(0, (int) Math.ceil(-Math.log10(step / MILLI) - 1e-9));
      return decimal(nanos / MILLI, decimals) + " ms";
    }
    var decimals = Math.max(0, (int) Math.ceil(-Math.log10(step / MICRO) - 1e-9));
    return decimal(nanos / MICRO, decimals) + " µs";
  }

  /// Formats a non-negative elapsed time to the precision of `step` milliseconds: "0:42.35".
  public static String since(long millis, double step) {
    var whole = clock(millis / 1_000 * 1_000_000_000L);
    if (step >= 1_000) {
      return whole;
    }
    var decimals = step >= 100 ? 1 : step >= 10 ? 2 : 3;
    var part = String.format(Language.current(), "%.3f", millis % 1_000 / 1_000.0);
    return whole + part.substring(1, decimals + 2);
  }

  /// Formats an elapsed time, rounded down to tenths of a second, as in "0:12.1". A negative time
  /// is treated as 0.
  public static String moment(long nanos) {
    return since(Math.max(0, nanos) / 1_000_000, 100);
  }

  /// Formats a duration: "120 µs", "1.3 ms", "1.25 s", "2 min 10 s". Negative durations show as 0.
  public static String span(long nanos) {
    if (nanos < MILLI) {
      return text(Math.max(0, nanos), MICRO);
    }
    if (nanos < 10 * SECOND) {
      return text(nanos, nanos < 10 * MILLI ? MILLI / 10 : nanos < SECOND ? MILLI : 10 * MILLI);
    }
    var seconds = Math.round(nanos / SECOND);
    if (seconds < 60) {
      return TEXTS.get("duration.seconds", seconds);
    }
    return seconds < 3_600
        ? TEXTS.get("duration.minutes", seconds / 60, seconds % 60)
        : TEXTS.get("duration.hours", seconds / 3_600, seconds / 60 % 60);
  }

  /// Formats a countdown or age. Values below a minute always use tenths of a second: "0.4 s".
  public static String tenths(long nanos) {
    return nanos < MINUTE
        ? decimal(Math.floor(Math.max(0, nanos) / (SECOND / 10)) / 10, 1) + " s"
        : span(nanos);
  }

  private static String clock(long nanos) {
    var seconds = Math.round(nanos / SECOND);
    return seconds >= 3_600
        ? String.format(
            Locale.ROOT, "%d:%02d:%02d", seconds / 3_600, seconds / 60 % 60, seconds % 60)
        : String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
  }

  private static String decimal(double value, int decimals) {
    return String.format(Language.current(), "%." + decimals + "f", value);
  }
}
