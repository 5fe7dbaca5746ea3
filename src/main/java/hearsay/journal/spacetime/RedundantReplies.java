package hearsay.journal.spacetime;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.PnOperations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;

/// A detector for messages that carry state but are redundant and may repeat indefinitely:
///
/// - the reply to a pull or a vector from a node that is up to date;
/// - state sent to an external node that has already reported the same state;
/// - the full state that an external node sends whenever a reply is late.
final class RedundantReplies {
  /// The maximum number of tracked messages. Without a limit, lost messages would accumulate.
  private static final int MAX_IN_FLIGHT = 4_096;

  private static final Set<MessageKind> PULLS =
      Set.of(MessageKind.PULL, MessageKind.CART_PULL, MessageKind.COUNTER_PULL);
  private static final Set<MessageKind> PUSHES =
      Set.of(MessageKind.PUSH, MessageKind.CART_PUSH, MessageKind.COUNTER_PUSH);

  private final Set<Link> expectedReplies = new HashSet<>();
  private final SequencedSet<FrameKey> inFlight = new LinkedHashSet<>();

  // The states that external nodes have reported.
  private final Map<String, VersionedCounter> reportedPairs = new HashMap<>();
  private final Map<String, PnCounter> reportedEntries = new HashMap<>();

  /// Processes an event and returns whether it sends or delivers a redundant message.
  boolean accept(JournalEvent event) {
    if (event instanceof JournalEvent.FrameDelivered delivered) {
      if (PULLS.contains(delivered.kind()) && delivered.reception() == Reception.KNEW) {
        expectedReplies.add(delivered.link().reversed());
      }
      return inFlight.remove(delivered.frame()) && delivered.reception() != Reception.CHANGED;
    }
    if (event instanceof JournalEvent.FrameUnsent unsent && PUSHES.contains(unsent.kind())) {
      expectedReplies.remove(unsent.link());
    } else if (event instanceof JournalEvent.NodeRemoved(var node)) {
      reportedPairs.remove(node);
      reportedEntries.remove(node);
    } else if (event instanceof JournalEvent.FrameSent sent && isRedundant(sent)) {
      inFlight.add(sent.frame());
      if (inFlight.size() > MAX_IN_FLIGHT) {
        inFlight.removeFirst();
      }
      return true;
    }
    return false;
  }

  private boolean isRedundant(JournalEvent.FrameSent sent) {
    var kind = sent.message().kind();
    return switch (kind.type()) {
      case PN ->
          sent.message() instanceof Message.Resend(var operations)
              ? operations.isEmpty()
              : areEntriesRedundant(sent);
      case VERSIONED ->
          isPairRedundant(sent, Objects.requireNonNull(LostUpdates.carried(sent.message())));
      case CART, CUSTOM_COUNTER -> PUSHES.contains(kind) && expectedReplies.remove(sent.link());
    };
  }

  private static boolean isFromExternal(JournalEvent.FrameSent sent) {
    return sent.note() == null && NodeNames.isAddress(sent.link().from());
  }

  private boolean isPairRedundant(JournalEvent.FrameSent sent, VersionedCounter state) {
    if (isFromExternal(sent)) {
      reportedEntries.remove(sent.link().from());
      reportedPairs.put(sent.link().from(), state);
    }
    var its = reportedPairs.get(sent.link().to());
    return PUSHES.contains(sent.message().kind())
        && (expectedReplies.remove(sent.link()) || (its != null && !its.adopts(state)));
  }

  private boolean areEntriesRedundant(JournalEvent.FrameSent sent) {
    var kind = sent.message().kind();
    var carried = PnOperations.carried(sent.message());
    if (isFromExternal(sent)) {
      if (sent.message() instanceof Message.Digest(var summary)) {
        // A node that restarted has less state than it reported earlier.
        reportedEntries.computeIfPresent(
            sent.link().from(),
            (_, all) -> summary.version().compareTo(all.version()) < 0 ? null : all);
      }
      reportedPairs.remove(sent.link().from());
      reportedEntries.merge(sent.link().from(), carried, PnCounter::merge);
      return kind == MessageKind.STATE;
    }
    var known = reportedEntries.get(sent.link().to());
    return known != null && FrameFilter.carriesUpdate(kind) && known.covers(carried);
  }
}
