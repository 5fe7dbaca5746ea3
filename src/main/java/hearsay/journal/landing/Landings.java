package hearsay.journal.landing;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.spread.Exchange;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The messages that land at one moment, as [LandingFinder] finds them. The picture, the bytes, the
/// bar, speech and the web page all read this, and choose no message themselves. Any other message
/// is at most a faint dot.
///
/// @param moving those in flight that do not wait for the user, in the order of their arrival
/// @param ended those that have arrived or been lost since the latest step began, oldest first: the
///   latest comparison at each slot of a card, and the latest lost message on each link. Those that
///   are here only because they are told come first. Where two share a slot, the later one stands.
/// @param told the one that the bar and the bytes tell of, which is in one of the two lists or
///   waits for the user
/// @param exchange on the *Inside* stage, the exchange to which `told` belongs
/// @param earlier while none is told, the one that was told last
/// @param earlierExchange its exchange, unless events have outdated that
/// @param held those of `moving` that a pause holds, or has held, from the time they were sent
public record Landings(
    List<Landing> moving,
    List<Landing> ended,
    Optional<Landing> told,
    Optional<Exchange> exchange,
    Optional<InFlightMessage> earlier,
    Optional<Exchange> earlierExchange,
    List<InFlightMessage> held) {
  /// How long a message is told after its end, in real time. Pausing the cluster extends it.
  public static final long READING_NANOS = 3_000_000_000L;

  public static final Landings NONE =
      new Landings(
          List.of(),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of());

  public Landings {
    moving = List.copyOf(moving);
    ended = List.copyOf(ended);
    held = List.copyOf(held);
  }

  /// Returns the nodes to which a message is going as part of one send. Unless it waits or is a
  /// question, that is only its own receiver. Of several questions, any may get the first answer.
  public static List<String> receivers(InFlightMessage message, ClusterSnapshot now) {
    var isShared =
        now.flights().containsKey(message.frame())
            && (message.waits() || Exchange.isQuestion(message.message().kind()));
    return !isShared
        ? List.of(message.link().to())
        : now.flights().values().stream()
            .filter(it -> it.link().from().equals(message.link().from()))
            .filter(it -> Objects.equals(it.name(), message.name()))
            .filter(it -> it.message().equals(message.message()))
            .map(it -> it.link().to())
            .distinct()
            .sorted(NodeNames.ORDER)
            .toList();
  }

  public boolean isTold(FrameKey frame) {
    return told.filter(it -> it.frame().equals(frame)).isPresent();
  }
}
