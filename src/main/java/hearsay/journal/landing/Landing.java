package hearsay.journal.landing;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A message that is drawn in full, and what it does at its receiver.
///
/// @param flight the message as it was last in flight
/// @param outcome what happened or, while the message is in flight, what is expected
/// @param held the receiver's state that the message meets
/// @param replaced the updates that the receiver's state counted and the message's does not, if a
///   versioned counter takes it; otherwise zero
/// @param end the entry of its delivery or loss; null while it is in flight
public record Landing(
    InFlightMessage flight,
    Outcome outcome,
    ReplicaState held,
    Tally replaced,
    @Nullable JournalEntry end) {
  public enum Outcome {
    /// The receiver takes something from the message.
    TAKEN,

    /// The message has a state or an operation, and the receiver takes nothing from it.
    BOUNCED,

    /// The message has the receiver's version, but other updates.
    TIED,

    /// The message has nothing to compare, as a question or an acknowledgement.
    HANDLED,
    LOST
  }

  public FrameKey frame() {
    return flight.frame();
  }

  public Link link() {
    return flight.link();
  }

  public Message message() {
    return flight.message();
  }

  public Optional<FrameDelivered> delivery() {
    return end != null && end.event() instanceof FrameDelivered it
        ? Optional.of(it)
        : Optional.empty();
  }
}
