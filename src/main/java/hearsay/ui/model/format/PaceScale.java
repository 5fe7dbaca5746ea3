package hearsay.ui.model.format;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.cluster.clock.Pace;
import java.text.DecimalFormatSymbols;

/// The logarithmic scale of the message delay slider, with positions from 0 to 1. The lowest
/// positions mean real time, with no added delay.
public final class PaceScale {
  private static final Texts TEXTS = Texts.of(PaceScale.class);

  public static final long REAL_TIME_NANOS = 0;
  public static final long LIVELY_NANOS = 150_000_000L;
  public static final long LECTURE_NANOS = Pace.LECTURE_HOP_NANOS;
  public static final long SLOWEST_NANOS = 5_000_000_000L;

  /// The shortest delay at which a message visibly moves.
  public static final long QUICKEST_DELAY_NANOS = 20_000_000L;

  private static final long SECOND_NANOS = 1_000_000_000L;
  private static final double REAL_TIME_END = 0.06;

  private PaceScale() {}

  /// Converts a slider position to a message delay, rounded to two significant digits.
  public static long hopNanos(double position) {
    require(position >= 0 && position <= 1, "the slider position must be from 0 to 1");
    if (position < REAL_TIME_END) {
      return REAL_TIME_NANOS;
    }
    var fraction = (position - REAL_TIME_END) / (1 - REAL_TIME_END);
    var nanos = QUICKEST_DELAY_NANOS * Math.pow(ratio(), fraction);
    return Math.min(SLOWEST_NANOS, rounded(nanos));
  }

  /// Converts a message delay, which ranges from 0 to 5 s, to a slider position.
  public static double position(long hopNanos) {
    require(hopNanos >= 0 && hopNanos <= SLOWEST_NANOS, "the message delay must be 0 to 5 s");
    if (hopNanos == REAL_TIME_NANOS) {
      return 0;
    }
    var delay = Math.max(hopNanos, QUICKEST_DELAY_NANOS);
    var fraction = Math.log((double) delay / QUICKEST_DELAY_NANOS) / Math.log(ratio());
    return REAL_TIME_END + fraction * (1 - REAL_TIME_END);
  }

  public static String text(long hopNanos) {
    if (hopNanos == REAL_TIME_NANOS) {
      return TEXTS.get("pace.real");
    }
    var nanos = rounded((double) hopNanos);
    if (nanos < SECOND_NANOS / 10 && nanos % 1_000_000 == 0) {
      return TEXTS.get("pace.hop.short", nanos / 1_000_000);
    }
    var decimals = Long.toString(SECOND_NANOS + nanos % SECOND_NANOS).substring(1);
    var seconds = nanos / SECOND_NANOS + "." + decimals;
    var point = DecimalFormatSymbols.getInstance(Language.current()).getDecimalSeparator();
    return TEXTS.get("pace.hop", seconds.replaceFirst("\\.?0*$", "").replace('.', point));
  }

  private static long rounded(double nanos) {
    var unit = 1L;
    while (nanos / unit >= 100) {
      unit *= 10;
    }
    return Math.round(nanos / unit) * unit;
  }

  private static double ratio() {
    return (double) SLOWEST_NANOS / QUICKEST_DELAY_NANOS;
  }
}
