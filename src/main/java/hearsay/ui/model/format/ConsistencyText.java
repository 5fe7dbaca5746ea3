package hearsay.ui.model.format;

import hearsay.base.text.Texts;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;

/// The display names of consistency levels.
public final class ConsistencyText {
  private static final Texts CONSISTENCY = Texts.of(ConsistencyText.class, "consistency");

  private ConsistencyText() {}

  /// Returns "Eventual", "Majority", or the quorum sizes for this many replicas.
  public static String name(Consistency consistency, int replicas) {
    if (consistency.isEventual()) {
      return CONSISTENCY.get("eventual");
    }
    return consistency.equals(Consistency.MAJORITY)
        ? CONSISTENCY.get("majority")
        : sizes(consistency, replicas);
  }

  public static String name(ConsistencyLevel level) {
    return switch (level.kind()) {
      case COUNT -> level.toString();
      case MAJORITY -> CONSISTENCY.get("majority");
      case ALL -> CONSISTENCY.get("all");
      case LINEARIZABLE -> CONSISTENCY.get("linearizable");
    };
  }

  public static String sizes(Consistency consistency, int replicas) {
    return CONSISTENCY.get(
        consistency.read().isLinearizable() ? "sizes.linearizable" : "sizes",
        consistency.writeQuorum(replicas),
        consistency.readQuorum(replicas));
  }

  /// States whether R + W > N, and what that means for reads.
  public static String overlap(Consistency consistency, int replicas) {
    return CONSISTENCY.get(
        consistency.overlaps(replicas) ? "overlap" : "overlap.none",
        consistency.readQuorum(replicas),
        consistency.writeQuorum(replicas),
        replicas);
  }
}
