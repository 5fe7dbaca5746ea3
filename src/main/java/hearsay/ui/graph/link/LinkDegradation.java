package hearsay.ui.graph.link;

import hearsay.base.text.Language;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.FaultText;
import java.text.DecimalFormatSymbols;

/// The faults displayed on a link that still carries messages. If both directions are open, the
/// worse faults are displayed.
///
/// @param loss the probability that a message is lost
/// @param duplication the probability that a message arrives twice
/// @param delay a label such as "+300 ms", or "≤ +2 s" if jitter dominates; empty for no delay
public record LinkDegradation(
    double loss, double duplication, String delay, Directions directions) {
  /// The affected directions, relative to the drawn line.
  public enum Directions {
    BOTH,
    FORWARD,
    BACKWARD
  }

  public static final LinkDegradation NONE = new LinkDegradation(0, 0, "");

  LinkDegradation(double loss, double duplication, String delay) {
    this(loss, duplication, delay, Directions.BOTH);
  }

  /// Combines the faults of both directions and converts delays to real time.
  public static LinkDegradation of(
      ClusterSnapshot snapshot, LinkFaults forward, LinkFaults backward) {
    if (forward.isSevered() || backward.isSevered()) {
      var open = forward.isSevered() ? backward : forward;
      return open.isSevered() ? NONE : of(snapshot, open, open);
    }
    if (forward.equals(LinkFaults.NONE) && backward.equals(LinkFaults.NONE)) {
      return NONE;
    }
    var least = Math.max(forward.latencyNanos(), backward.latencyNanos());
    var most =
        Math.max(
            forward.latencyNanos() + forward.jitterNanos(),
            backward.latencyNanos() + backward.jitterNanos());
    var isUneven = most > 2 * least;
    var nanos = isUneven ? most : least;
    return new LinkDegradation(
        Math.max(forward.loss(), backward.loss()),
        Math.max(forward.duplication(), backward.duplication()),
        nanos == 0
            ? ""
            : (isUneven ? "≤ " : "") + delay(FaultText.realMillis(nanos, snapshot.clockRate())),
        forward.equals(LinkFaults.NONE)
            ? Directions.BACKWARD
            : backward.equals(LinkFaults.NONE) ? Directions.FORWARD : Directions.BOTH);
  }

  private static String delay(double millis) {
    var text =
        millis < 1_000
            ? "+" + FaultText.number(millis) + " ms"
            : "+" + FaultText.number(Math.round(millis / 100) / 10.0) + " s";
    return text.replace(
        '.', DecimalFormatSymbols.getInstance(Language.current()).getDecimalSeparator());
  }
}
