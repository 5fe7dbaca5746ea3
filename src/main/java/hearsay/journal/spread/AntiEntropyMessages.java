package hearsay.journal.spread;

import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/// Tells the messages of anti-entropy from those of a broadcast. Their kind is not enough, because
/// most rules answer a pull with the same push that they broadcast. Not thread-safe.
final class AntiEntropyMessages {
  private static final Set<MessageKind> QUESTIONS =
      EnumSet.of(
          MessageKind.DIGEST,
          MessageKind.REQUEST,
          MessageKind.VECTOR,
          MessageKind.PULL,
          MessageKind.CART_PULL,
          MessageKind.COUNTER_PULL);
  private static final Set<MessageKind> ANSWERS =
      EnumSet.of(
          MessageKind.STATE,
          MessageKind.RESEND,
          MessageKind.PUSH,
          MessageKind.CART_PUSH,
          MessageKind.COUNTER_PUSH);

  private final Set<Link> awaitingAnswer = new HashSet<>();

  /// Processes an event, and returns whether it sends a message of anti-entropy.
  boolean accept(JournalEvent event) {
    if (event instanceof JournalEvent.FrameSent sent) {
      var kind = sent.message().kind();
      return QUESTIONS.contains(kind)
          || (ANSWERS.contains(kind) && awaitingAnswer.remove(sent.link()));
    } else if (event instanceof JournalEvent.FrameUnsent unsent) {
      awaitingAnswer.remove(unsent.link());
    } else if (event instanceof JournalEvent.FrameDelivered it && QUESTIONS.contains(it.kind())) {
      awaitingAnswer.add(it.link().reversed());
    }
    return false;
  }
}
