package hearsay.journal.spread;

import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An accumulator that records each node's first receipt of one operation. Not thread-safe.
final class RumourFold {
  private final Map<String, Rumour.Receipt> receipts = new HashMap<>();

  /// For each node with no confirmed receipt, the first frame sent to it that carried the
  /// operation.
  private final Map<String, JournalEvent.FrameSent> firstSentTo = new HashMap<>();

  /// The arrivals that put the operation into a buffer. Another message releases it later.
  private final Map<String, JournalEvent.FrameDelivered> bufferedAt = new HashMap<>();

  private final @Nullable StampedOperation operation;
  private final OperationTracker tracker;
  private final Stopwatch watch;

  /// Starts tracking an operation. `then` is the snapshot just before or after the operation.
  RumourFold(JournalEntry entry, JournalEvent.OperationsApplied applied, ClusterSnapshot then) {
    operation = applied.broadcast();
    tracker = OperationTracker.of(applied, then);
    receipts.put(
        applied.node(), new Rumour.Receipt(0, entry.position(), entry.atNanos(), null, null, 0));
    watch = new Stopwatch(entry, then);
  }

  Map<String, Rumour.Receipt> receipts() {
    return receipts;
  }

  boolean isCarried(JournalEvent.FrameSent sent) {
    return tracker.isCarried(sent);
  }

  void accept(JournalEntry entry) {
    tracker.accept(entry.event());
    switch (entry.event()) {
      case JournalEvent.FrameSent sent when tracker.isCarried(sent) -> sent(entry, sent);
      case JournalEvent.FrameDelivered delivered
          when delivered.reception() == Reception.CHANGED && tracker.isHeldAfter(delivered) -> {
        var by = bufferedAt.getOrDefault(delivered.link().to(), delivered);
        recordReceipt(by.link().to(), entry, by.frame(), by.link());
      }
      case JournalEvent.FrameDelivered delivered
          when operation != null
              && delivered.operations(Handling.Outcome.BUFFERED).contains(operation) ->
          bufferedAt.put(delivered.link().to(), delivered);
      case JournalEvent.Paused _, JournalEvent.Resumed _, JournalEvent.PaceChanged _ ->
          watch.change(entry);
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  private void sent(JournalEntry entry, JournalEvent.FrameSent sent) {
    var from = sent.link().from();
    if (!receipts.containsKey(from)) {
      var by = firstSentTo.get(from);
      recordReceipt(from, entry, by == null ? null : by.frame(), by == null ? null : by.link());
    }
    if (!receipts.containsKey(sent.link().to())) {
      firstSentTo.putIfAbsent(sent.link().to(), sent);
    }
  }

  private void recordReceipt(
      String node, JournalEntry entry, @Nullable FrameKey frame, @Nullable Link link) {
    var from = link == null ? null : link.from();
    var senders = from == null ? null : receipts.get(from);
    int hop = senders == null ? 1 : senders.hop() + 1;

    receipts.putIfAbsent(
        node,
        new Rumour.Receipt(
            hop, entry.position(), entry.atNanos(), frame, from, watch.secondsAt(entry)));
    firstSentTo.remove(node);
  }

  /// Measures the real time since a journal entry. Excludes pauses and handles clock rate changes.
  private static final class Stopwatch {
    private JournalEntry since;
    private double clockRate;
    private boolean isPaused;
    private double earlierSeconds;

    Stopwatch(JournalEntry start, ClusterSnapshot then) {
      since = start;
      clockRate = then.clockRate();
      isPaused = then.isPaused();
    }

    void change(JournalEntry entry) {
      earlierSeconds = secondsAt(entry);
      since = entry;
      if (entry.event() instanceof JournalEvent.PaceChanged pace) {
        clockRate = pace.clockRate();
      } else {
        isPaused = entry.event() instanceof JournalEvent.Paused;
      }
    }

    /// Returns the elapsed seconds on the cluster clock or the wall clock, whichever is greater.
    /// The cluster clock is precise and counts manual steps during a pause. The wall clock is
    /// needed because the cluster clock stalls under overload.
    double secondsAt(JournalEntry entry) {
      var paced = (entry.atNanos() - since.atNanos()) / clockRate / 1e9;
      var wholeMillis = isPaused ? 0 : entry.wallMillis() - since.wallMillis() - 1;
      return earlierSeconds + Math.max(paced, wholeMillis / 1e3);
    }
  }
}
