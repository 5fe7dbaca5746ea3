package hearsay.ui.graph.inside;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.OptionalLong;

/// The anti-entropy timer on an opened card.
///
/// @param text empty if the node has no timer
/// @param left the part of the ring that has not run out, from 0 to 1
public record NodeTimer(String text, double left, boolean isRunning) {
  static final NodeTimer NONE = new NodeTimer("", 0, false);

  private static final Texts NODE = Texts.of(NodeTimer.class, "node");

  /// The ring moves in steps, because each change repaints its card.
  private static final int RING_STEPS = 16;

  /// The shortest interval that is counted down, in real time.
  private static final double MIN_COUNTED_NANOS = 1e9;

  /// Returns the timer as a card shows it.
  ///
  /// @param clusterNanos the time shown; empty to leave out how far the timer has run
  public static NodeTimer of(
      ClusterSnapshot now, NodeSnapshot node, boolean hasPeers, OptionalLong clusterNanos) {
    if (!node.isRunning() || !now.rule().hasAntiEntropy()) {
      return NONE;
    } else if (!now.runsAntiEntropy() || !hasPeers) {
      return new NodeTimer(
          now.isManual() ? NODE.get("timer.manual") : NODE.get("timer.off"), 0, false);
    }
    double interval = (double) node.nextRoundAtNanos() - node.lastRoundAtNanos();
    boolean isCounted = clusterNanos.isPresent() && interval >= MIN_COUNTED_NANOS * now.clockRate();
    double until = Math.max(0, node.nextRoundAtNanos() - clusterNanos.orElse(0));
    double left =
        isCounted ? Math.min(1, Math.ceil(RING_STEPS * until / interval) / RING_STEPS) : 1;
    if (now.isPaused()) {
      return new NodeTimer(NODE.get("timer.paused"), left, false);
    }
    long seconds = (long) Math.ceil(until / now.clockRate() / 1e9);
    return new NodeTimer(
        isCounted ? NODE.get("timer.next", seconds) : NODE.get("timer.running"), left, true);
  }
}
