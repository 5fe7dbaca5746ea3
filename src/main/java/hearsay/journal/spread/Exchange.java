package hearsay.journal.spread;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.Link;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A message between two counter nodes and the answers that have followed it so far, such as a PULL
/// and its PUSH.
///
/// @param begin the journal position of the cause, which the messages of one broadcast or one round
///   share
/// @param isNews whether the two nodes had different states when the first message was sent
/// @param legs the messages in order; never empty
public record Exchange(Cause cause, long begin, boolean isNews, List<Leg> legs) {
  /// Why the first message was sent.
  public enum Cause {
    /// The sender began a round of anti-entropy.
    TIMER,
    /// The sender applied an update of its own.
    UPDATE,
    /// The sender passes on what another node has told it.
    FORWARD,
    OTHER
  }

  /// One message of an exchange.
  ///
  /// @param position the journal position at which it was sent
  /// @param delivery null while the message is on its way, and if it is lost
  public record Leg(
      FrameKey frame,
      Link link,
      Message message,
      long position,
      @Nullable FrameDelivered delivery,
      boolean isLost) {
    public boolean isInFlight() {
      return delivery == null && !isLost;
    }

    public boolean isChange() {
      return delivery != null && delivery.reception() == Reception.CHANGED;
    }
  }

  public Exchange {
    legs = List.copyOf(legs);
  }

  public static boolean isQuestion(MessageKind kind) {
    return kind == MessageKind.PULL || kind == MessageKind.DIGEST;
  }

  /// Whether the first message asks for an answer.
  public boolean isPull() {
    return isQuestion(first().message().kind());
  }

  public Leg first() {
    return legs.getFirst();
  }

  public Leg last() {
    return legs.getLast();
  }

  public boolean has(FrameKey frame) {
    return legs.stream().anyMatch(leg -> leg.frame().equals(frame));
  }

  /// Whether a message is on its way, or a question still lacks its answer.
  public boolean isOpen() {
    return last().isInFlight() || (isPull() && legs.size() == 1 && !last().isLost());
  }

  /// The delivery that settles the exchange: the latest that changed its receiver, or else the last
  /// one, once nothing more is to come.
  public Optional<Leg> outcome() {
    return legs.reversed().stream()
        .filter(Leg::isChange)
        .findFirst()
        .or(() -> Optional.of(last()).filter(leg -> !isOpen() && !leg.isLost()));
  }

  Exchange answeredBy(Leg answer) {
    return with(legs, answer);
  }

  /// Ends the last message with its delivery, or with its loss if `delivery` is null.
  Exchange ended(@Nullable FrameDelivered delivery) {
    var sent = last();
    return with(
        legs.subList(0, legs.size() - 1),
        new Leg(
            sent.frame(),
            sent.link(),
            sent.message(),
            sent.position(),
            delivery,
            delivery == null));
  }

  private Exchange with(List<Leg> earlier, Leg latest) {
    return new Exchange(
        cause, begin, isNews, Stream.concat(earlier.stream(), Stream.of(latest)).toList());
  }
}
