package hearsay.journal.steps;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import org.jspecify.annotations.Nullable;

/// Tells [InferredSteps] which events set a cluster up. A real cluster journals its nodes, its
/// links, a fork's faults and crashes, and then its settings. A simulation journals its links and
/// then its nodes, all at one time.
final class StartUp {
  /// The time that real nodes may take to start on a busy machine. It is generous, because a
  /// setting that the user chose before any other step may as well count as a part of the setup.
  private static final long MAX_MILLIS = 10_000;

  /// The time in which a fork takes over its faults and crashes.
  private static final long MAX_FORK_MILLIS = 1_000;

  private boolean isSimulated;
  private boolean hasNodes;
  private boolean isOn;
  private boolean isFork;
  private @Nullable JournalEntry linked;

  StartUp(boolean isOn) {
    this.isOn = isOn;
  }

  /// All events of a simulation's step have the same time.
  boolean isSimulated() {
    return isSimulated;
  }

  void end() {
    isOn = false;
  }

  /// Call it for every entry, in order.
  boolean includes(JournalEntry entry) {
    var event = entry.event();
    if (event instanceof JournalEvent.ClusterStarted) {
      isOn = true;
      isFork = false;
      linked = null;
    }
    if (!isOn || linked == null) {
      isFork |= event instanceof JournalEvent.Forked;
      hasNodes |= event instanceof JournalEvent.NodeStarted;
      if (isOn && event instanceof JournalEvent.TopologyChanged) {
        linked = entry;
        isSimulated = !hasNodes;
      }
      return isOn;
    }
    long millis = entry.wallMillis() - linked.wallMillis();
    isOn =
        isSimulated
            ? entry.atNanos() == linked.atNanos()
            : millis < MAX_MILLIS && !(event instanceof JournalEvent.DiscoveryStarted);
    return isOn
        && switch (event) {
          case JournalEvent.NodeStarted _ -> isSimulated;
          case JournalEvent.LinkFaultsChanged _, JournalEvent.NodeCrashed _ ->
              isFork && millis < MAX_FORK_MILLIS;
          case JournalEvent.ConsistencyChanged _ -> true;
          case JournalEvent.DeliveryChanged(boolean isManual) -> isManual;
          case JournalEvent _ -> false;
        };
  }
}
