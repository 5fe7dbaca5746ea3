package hearsay.journal.landing;

import hearsay.journal.event.FrameKey;
import hearsay.journal.spread.Exchange;
import java.util.List;
import java.util.Optional;

/// The messages that land at one moment, as [LandingFinder] finds them. The picture, the bytes, the
/// bar, speech and the web page all read this, and choose no message themselves. Any other message
/// is at most a faint dot.
///
/// @param moving those in flight that do not wait for the user, in the order of their arrival
/// @param ended those that have arrived or been lost since the latest step began, oldest first. A
///   later one replaces an earlier one at the same slot of a card, or on the same link.
/// @param told the one that the bar and the bytes tell of, which is in one of the two lists or
///   waits for the user
/// @param exchange on the *Inside* stage, the exchange to which `told` belongs
public record Landings(
    List<Landing> moving,
    List<Landing> ended,
    Optional<Landing> told,
    Optional<Exchange> exchange) {
  public static final Landings NONE =
      new Landings(List.of(), List.of(), Optional.empty(), Optional.empty());

  public Landings {
    moving = List.copyOf(moving);
    ended = List.copyOf(ended);
  }

  public boolean isTold(FrameKey frame) {
    return told.filter(it -> it.frame().equals(frame)).isPresent();
  }
}
