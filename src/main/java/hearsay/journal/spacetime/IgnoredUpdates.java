package hearsay.journal.spacetime;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.PnOperations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Finds deliveries that changed nothing although the receiver cannot have had the sender's update,
/// because it has merged nothing since. This is how an update is lost when versions are equal or a
/// replica ID is reused. Each update is reported at most once per receiver.
final class IgnoredUpdates {
  /// The maximum number of tracked messages. Without a limit, lost messages would accumulate.
  private static final int MAX_IN_FLIGHT = 4_096;

  private record Update(
      long position, JournalEvent.OperationsApplied event, Set<String> ignoredBy) {
    boolean isIn(Message message) {
      var pair = LostUpdates.carried(message);
      if (pair != null) {
        return pair.equals(event.after());
      }
      var entries = PnOperations.carried(message);
      return event.after().history().covers(entries) && !event.before().history().covers(entries);
    }
  }

  private final Map<String, Update> latestUpdates = new HashMap<>();
  private final Map<String, Long> mergePositions = new HashMap<>();
  private final SequencedMap<FrameKey, Update> inFlight = new LinkedHashMap<>();

  /// Processes a journal entry and returns whether it is the delivery of an ignored update.
  boolean accept(JournalEntry entry) {
    var event = entry.event();
    if (event instanceof JournalEvent.OperationsApplied applied && applied.note() == null) {
      latestUpdates.put(applied.node(), new Update(entry.position(), applied, new HashSet<>()));
    } else if (event instanceof JournalEvent.NodeRemoved(var node)) {
      latestUpdates.remove(node);
      mergePositions.remove(node);
    } else if (event instanceof JournalEvent.FrameSent sent) {
      track(sent);
    } else if (event instanceof JournalEvent.FrameDelivered delivered) {
      var receiver = delivered.link().to();
      if (delivered.reception() == Reception.CHANGED) {
        mergePositions.put(receiver, entry.position());
      }
      var update = inFlight.remove(delivered.frame());
      return update != null
          && delivered.reception() == Reception.KNEW
          && mergePositions.getOrDefault(receiver, -1L) < update.position()
          && update.ignoredBy().add(receiver);
    }
    return false;
  }

  private void track(JournalEvent.FrameSent sent) {
    var update = latestUpdates.get(sent.link().from());
    if (update != null
        && FrameFilter.carriesUpdate(sent.message().kind())
        && update.isIn(sent.message())) {
      inFlight.put(sent.frame(), update);
      if (inFlight.size() > MAX_IN_FLIGHT) {
        inFlight.pollFirstEntry();
      }
    }
  }
}
