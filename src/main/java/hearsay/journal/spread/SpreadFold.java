package hearsay.journal.spread;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationRequest;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An accumulator that computes the [Spread] of one operation. Not thread-safe.
final class SpreadFold {
  /// Whether the origin node has crashed, or has adopted a state that lacks the operation.
  private boolean isDropped;

  private final JournalEvent.OperationsApplied operation;
  private final @Nullable OperationRequest request;
  private final PnCounter totals;
  private final RumourFold rumour;
  private final Set<String> directTargets = new HashSet<>();
  private final Set<FrameKey> inFlight = new HashSet<>();
  private final AntiEntropyMessages antiEntropy = new AntiEntropyMessages();
  private final Set<FrameKey> repairsInFlight = new HashSet<>();
  private final Set<String> repaired = new HashSet<>();
  private long redundant;
  private final Set<String> present;
  private @Nullable Message originMessage;
  private long frames;
  private long lost;
  private long bytes;

  /// Starts tracking an operation. `now` is the snapshot after the operation.
  SpreadFold(JournalEntry entry, JournalEvent.OperationsApplied operation, ClusterSnapshot now) {
    this.operation = operation;
    totals = PnOperations.totals(operation);
    request = now.operations().applied(operation.node(), operation.before()).orElse(null);
    present = now.nodes().keySet();
    rumour = new RumourFold(entry, operation, now);
  }

  /// Whether the two operations are concurrent, and were made in the same batch or on the same side
  /// of a partition. Returns false once this operation is lost at its origin node or has reached
  /// the origin node of `other`.
  boolean isConcurrentWith(SpreadFold other, ClusterSnapshot now) {
    return !isDropped
        && request != null
        && other.request != null
        && request.isConcurrentWith(other.request)
        && !hasReceived(other.request.node())
        && (request.batch() == other.request.batch()
            || now.groups().stream()
                .map(Group::members)
                .anyMatch(members ->
                    members.contains(request.node()) && members.contains(other.request.node())));
  }

  /// Whether the event ends the tracking of this operation. Tracking ends if a node joins after the
  /// operation has reached all nodes. It also ends if, before the operation's first delivery, the
  /// origin node is removed or changes its replica ID. A return to the tree ends it too, since the
  /// calls of rounds must not be taken for a broadcast.
  boolean isEndedBy(JournalEvent event) {
    if (event instanceof JournalEvent.GossipChanged changed) {
      return !changed.mode().hasRounds();
    }
    var receivers = rumour.receipts().keySet();
    if (event instanceof JournalEvent.ActorRenewed renewed && renewed.moved() != null) {
      return receivers.equals(Set.of(renewed.node()));
    }
    return event instanceof JournalEvent.NodeStarted started
        ? !present.contains(started.node()) && receivers.containsAll(present)
        : event instanceof JournalEvent.NodeRemoved removed
            && receivers.equals(Set.of(removed.node()))
            && inFlight.isEmpty();
  }

  private boolean hasReceived(String node) {
    return rumour.receipts().containsKey(node);
  }

  void accept(JournalEntry next) {
    isDropped |= dropsOperation(next.event());
    if (next.event() instanceof JournalEvent.FrameDelivered delivered
        && inFlight.remove(delivered.frame())
        && hasReceived(delivered.link().to())) {
      redundant++;
    }
    rumour.accept(next);
    noteRepair(next.event());
    boolean isRepair = antiEntropy.accept(next.event());
    if (next.event() instanceof JournalEvent.FrameSent sent
        && rumour.isCarried(sent)
        && isForwarded(next.atNanos(), sent)) {
      // Deliveries to external nodes are never reported.
      if (!NodeNames.isAddress(sent.link().to()) || sent.note() != null) {
        inFlight.add(sent.frame());
      }
      frames++;
      bytes += sent.bytes();
      if (isRepair && inFlight.contains(sent.frame())) {
        repairsInFlight.add(sent.frame());
      } else if (sent.link().from().equals(operation.node())) {
        directTargets.add(sent.link().to());
        originMessage = sent.message();
      }
    } else if (next.event() instanceof JournalEvent.FrameHeld held && isCopy(held.frame())) {
      inFlight.add(held.frame());
      frames++;
    } else if (next.event() instanceof JournalEvent.FrameLost gone
        && inFlight.remove(gone.frame())) {
      lost++;
    }
  }

  private void noteRepair(JournalEvent event) {
    if (event instanceof JournalEvent.FrameLost gone) {
      repairsInFlight.remove(gone.frame());
    } else if (event instanceof JournalEvent.FrameDelivered delivered
        && repairsInFlight.remove(delivered.frame().original())) {
      var receipt = rumour.receipts().get(delivered.link().to());
      if (receipt != null && delivered.frame().equals(receipt.frame())) {
        repaired.add(delivered.link().to());
      }
    }
  }

  /// Whether the frame is a new duplicate of a frame that carries the tracked operation.
  private boolean isCopy(FrameKey frame) {
    return frame.copy() > 0 && !inFlight.contains(frame) && inFlight.contains(frame.original());
  }

  private boolean dropsOperation(JournalEvent event) {
    return event instanceof JournalEvent.NodeCrashed(var node)
        ? node.equals(operation.node())
        : event instanceof JournalEvent.FrameDelivered delivered
            && delivered.link().to().equals(operation.node())
            && !delivered.after().history().covers(totals);
  }

  private boolean isForwarded(long atNanos, JournalEvent.FrameSent sent) {
    var sender = rumour.receipts().get(sent.link().from());
    return !hasReceived(sent.link().to())
        || (sender != null && atNanos - sender.atNanos() <= Spread.FORWARDING_NANOS);
  }

  /// Returns how far the operation has propagated. `next` holds the upcoming journal entries, which
  /// are searched for the remaining messages of the origin node's broadcast.
  Spread result(List<JournalEntry> next) {
    var all = new HashSet<>(directTargets);
    for (var entry : next) {
      if (entry.event() instanceof JournalEvent.FrameSent sent
          && sent.link().from().equals(operation.node())
          && sent.message().equals(originMessage)) {
        all.add(sent.link().to());
      }
    }
    return new Spread(
        operation,
        request,
        rumour.receipts(),
        all,
        repaired,
        inFlight,
        repairsInFlight,
        new Spread.Cost(frames, bytes, inFlight.size(), lost, redundant));
  }
}
