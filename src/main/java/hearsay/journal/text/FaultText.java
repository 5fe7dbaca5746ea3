package hearsay.journal.text;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.fault.LinkFaults;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;

/// Localized descriptions of link faults. Delays are converted from cluster time to real time.
/// `clockRate` is the number of cluster seconds per real second, and must be positive.
public final class FaultText {
  private static final Texts TEXTS = Texts.of(FaultText.class);
  private static final MathContext THREE_DIGITS = new MathContext(3);
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double MILLIS_PER_SECOND = 1e3;

  private FaultText() {}

  public static String of(LinkFaults faults, double clockRate) {
    var parts = new ArrayList<String>();
    if (faults.isSevered()) {
      parts.add(TEXTS.get("faults.cut"));
    }
    if (faults.latencyNanos() > 0) {
      parts.add(TEXTS.get("faults.late", duration(faults.latencyNanos(), clockRate)));
    }
    if (faults.jitterNanos() > 0) {
      parts.add(TEXTS.get("faults.jitter", duration(faults.jitterNanos(), clockRate)));
    }
    if (faults.loss() > 0) {
      parts.add(TEXTS.get("faults.loses", percent(faults.loss())));
    }
    if (faults.duplication() > 0) {
      parts.add(TEXTS.get("faults.doubles", percent(faults.duplication())));
    }
    if (faults.reordering() > 0) {
      parts.add(TEXTS.get("faults.reorders", percent(faults.reordering())));
    }
    return parts.isEmpty() ? TEXTS.get("faults.none") : String.join(", ", parts);
  }

  public static String percent(double probability) {
    return TEXTS.get("percent", localized(probability * 100));
  }

  /// Converts a duration from cluster time to real time, and formats it like "200 ms" or "1.8 s".
  public static String duration(long clusterNanos, double clockRate) {
    var millis = realMillis(clusterNanos, clockRate);
    return Math.round(millis) < MILLIS_PER_SECOND
        ? TEXTS.get("millis", localized(millis))
        : TEXTS.get("seconds", localized(millis / MILLIS_PER_SECOND));
  }

  static String duration(long nanos) {
    return duration(nanos, 1);
  }

  private static String localized(double value) {
    var point = DecimalFormatSymbols.getInstance(Language.current()).getDecimalSeparator();
    return number(value).replace('.', point);
  }

  public static double realMillis(long clusterNanos, double clockRate) {
    return clusterNanos / clockRate / NANOS_PER_MILLI;
  }

  public static long clusterNanos(double realMillis, double clockRate) {
    return Math.round(realMillis * clockRate * NANOS_PER_MILLI);
  }

  /// Rounds to three significant digits but keeps all integer digits: "33.3", "0.125", "12345". The
  /// result is not localized, so that input fields can parse it.
  public static String number(double value) {
    var decimal = BigDecimal.valueOf(value);
    var digits = Math.max(THREE_DIGITS.getPrecision(), decimal.precision() - decimal.scale());
    var rounded = decimal.round(new MathContext(digits)).stripTrailingZeros();
    return rounded.signum() == 0 ? "0" : rounded.toPlainString();
  }

  /// Formats a probability as an approximate ratio of messages, such as 1 in 5.
  public static String share(double probability) {
    if (probability >= 1) {
      return TEXTS.get("share.all");
    }
    // Between a quarter and three quarters, "1 of n" is too coarse.
    var tenths = Math.round(10 * probability);
    if (probability > 0.25 && probability < 0.75) {
      return tenths == 5 ? TEXTS.get("share.few", 2) : TEXTS.get("share.most", tenths, 10);
    }
    if (probability <= 0.5) {
      return TEXTS.get("share.few", Math.round(1 / probability));
    }
    var spared = Math.round(1 / (1 - probability));
    return TEXTS.get("share.most", spared - 1, spared);
  }
}
