package hearsay.ui.spacetime.model;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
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
import java.util.SequencedSet;
import java.util.Set;

/// A detector for messages that carry state but are redundant and may repeat indefinitely:
///
/// - a versioned counter's reply to a `PULL` from a node that is up to date;
/// - state sent to an external node that has already reported the same state;
/// - the full state that an external node sends whenever a reply is late.
final class RedundantReplies {
  /// The maximum number of tracked messages. Without a limit, lost messages would accumulate.
  private static final int MAX_IN_FLIGHT = 4_096;

  private final Set<Link> expectedReplies = new HashSet<>();
  private final SequencedSet<FrameKey> inFlight = new LinkedHashSet<>();

  private final Map<String, ReplicaState> reportedStates = new HashMap<>();

  /// Processes an event and returns whether it sends or delivers a redundant message.
  boolean accept(JournalEvent event) {
    if (event instanceof JournalEvent.FrameDelivered delivered) {
      if (delivered.kind() == MessageKind.PULL && delivered.reception() == Reception.KNEW) {
        expectedReplies.add(delivered.link().reversed());
      }
      return inFlight.remove(delivered.frame()) && delivered.reception() != Reception.CHANGED;
    }
    if (event instanceof JournalEvent.FrameUnsent unsent && unsent.kind() == MessageKind.PUSH) {
      expectedReplies.remove(unsent.link());
    } else if (event instanceof JournalEvent.NodeRemoved(var node)) {
      reportedStates.remove(node);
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
    var state = LostUpdates.carried(sent.message());
    if (state != null) {
      if (sent.note() == null && NodeNames.isAddress(sent.link().from())) {
        reportedStates.put(sent.link().from(), state);
      }
      return kind == MessageKind.PUSH
          && (expectedReplies.remove(sent.link())
              || (reportedStates.get(sent.link().to()) instanceof VersionedCounter its
                  && !its.adopts(state)));
    }
    var carried = PnOperations.carried(sent.message());
    if (sent.note() == null && NodeNames.isAddress(sent.link().from())) {
      if (sent.message() instanceof Message.Digest(var summary)) {
        // A node that restarted has less state than it reported earlier.
        reportedStates.computeIfPresent(
            sent.link().from(),
            (_, all) -> summary.version().compareTo(all.version()) < 0 ? null : all);
      }
      reportedStates.merge(
          sent.link().from(), carried, (all, _) -> PnOperations.of(all).merge(carried));
      return kind == MessageKind.STATE;
    }
    return reportedStates.get(sent.link().to()) instanceof PnCounter known
        && FrameFilter.carriesUpdate(kind)
        && known.covers(carried);
  }
}
