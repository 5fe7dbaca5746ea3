package hearsay.journal.snapshot;

import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Lineage;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationSet;
import org.jspecify.annotations.Nullable;

/// A message in flight. Timestamps are in cluster time.
///
/// @param position the journal position of the original message's send event
/// @param dueNanos the expected delivery time
/// @param isExternal whether the receiver is external, so that no delivery will be reported
/// @param lineage the operations that the message's state includes (versioned counter only)
/// @param causalPast the operations in the sender's causal past (versioned counter only)
/// @param name the name, such as `m1`, of a message that waits for the user, and otherwise null.
///   All receivers and duplicates of one send share it. `dueNanos` is then when it began to wait.
public record InFlightMessage(
    FrameKey frame,
    Link link,
    Message message,
    long position,
    long sentAtNanos,
    long dueNanos,
    boolean isExternal,
    Lineage lineage,
    OperationSet causalPast,
    @Nullable String name) {

  /// Whether the message stays on its link until the user delivers or drops it.
  public boolean waits() {
    return name != null;
  }

  /// Whether the receiver has crashed, and can still get the message after a restart.
  boolean awaitsRestartOf(@Nullable NodeSnapshot receiver) {
    return waits() && receiver != null && receiver.isDown();
  }

  /// Returns this message, or a duplicate of it, as the event describes it.
  public InFlightMessage held(JournalEvent.FrameHeld event) {
    return timed(event.frame(), event.dueNanos(), event.name());
  }

  /// Returns the same message with another key, time of arrival and name.
  public InFlightMessage timed(FrameKey key, long due, @Nullable String label) {
    return new InFlightMessage(
        key, link, message, position, sentAtNanos, due, isExternal, lineage, causalPast, label);
  }

  public boolean hasUpdatesFor(NodeSnapshot node) {
    return !node.state().history().covers(PnOperations.carried(message));
  }
}
