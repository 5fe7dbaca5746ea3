package hearsay.ui.spacetime.model;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import java.util.HashMap;
import java.util.Map;

/// Finds the event that triggered a message, so that the arrows of one broadcast can start at one
/// point. A trigger is always the sender's latest event, which preserves happens-before.
final class SendTriggers {
  /// The longest cluster time between a state change and a message that it triggers.
  private static final long MAX_DELAY_NANOS = 20_000_000;

  private final Map<String, JournalEntry> lastChanges = new HashMap<>();

  void accept(JournalEntry entry) {
    var event = entry.event();
    if (event instanceof JournalEvent.OperationsApplied applied) {
      lastChanges.put(applied.node(), entry);
    } else if (event instanceof JournalEvent.RequestEvent request && NodeMark.isMark(event)) {
      lastChanges.put(request.node(), entry);
    } else if (event instanceof JournalEvent.FrameDelivered delivered) {
      lastChanges.compute(
          delivered.link().to(),
          (_, _) ->
              delivered.reception() == Reception.CHANGED || delivered.kind().isQuorum()
                  ? entry
                  : null);
    } else if (event instanceof JournalEvent.LinkFaultsChanged || NodeMark.isMark(event)) {
      lastChanges.clear(); // an arrow must not start before the heal or restart that allowed it
    }
  }

  /// Returns the journal position of the trigger of a message, or [Arrow#NO_TRIGGER].
  long of(String sender, long sentNanos) {
    var change = lastChanges.get(sender);
    return change == null || sentNanos - change.atNanos() > MAX_DELAY_NANOS
        ? Arrow.NO_TRIGGER
        : change.position();
  }
}
