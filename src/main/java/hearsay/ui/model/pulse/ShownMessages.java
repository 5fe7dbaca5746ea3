package hearsay.ui.model.pulse;

import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tells which routine messages the graph draws: those sent while their side is catching up. A
/// message is routine if it changes nothing, is no part of a quorum request and does not wait for
/// the user. All other messages are always drawn.
///
/// @param isAll whether every routine message is drawn
/// @param catchUps by node, the period in which its side is not up to date
/// @param selected the selected message, which is drawn in any case
/// @param areNamed whether messages show their names, as on the *Inside* stage
/// @param hasDigests whether a catch-up also shows the messages that only compare states
public record ShownMessages(
    boolean isAll,
    Map<String, CatchUp> catchUps,
    @Nullable FrameKey selected,
    boolean areNamed,
    boolean hasDigests) {
  public static final ShownMessages ALL = new ShownMessages(true, Map.of(), null, false, true);

  /// A period in which a side is not up to date.
  ///
  /// @param from the journal position at which it begins
  /// @param fromNanos the cluster time at which it begins
  /// @param untilNanos the cluster time at which it ends; [Long#MAX_VALUE] while it lasts
  public record CatchUp(long from, long fromNanos, long untilNanos) {
    boolean isOpen() {
      return untilNanos == Long.MAX_VALUE;
    }
  }

  /// Whether a routine message is drawn for at least a part of its way.
  public boolean has(InFlightMessage flight) {
    return isPinned(flight.frame())
        || (has(flight.message().kind())
            && catchUp(flight.link(), flight.position(), flight.sentAtNanos()).isPresent());
  }

  /// Whether routine messages of a kind are drawn at all.
  public boolean has(MessageKind kind) {
    return isAll || hasDigests || !(kind.opensExchange() || kind == MessageKind.DIGEST_ACK);
  }

  /// Whether a routine message is drawn from end to end, whatever its side does.
  public boolean isPinned(FrameKey frame) {
    return isAll || frame.equals(selected);
  }

  /// Returns the catch-up during which a message was sent, if any. A crashed or external receiver
  /// has no side, so the sender's counts.
  public Optional<CatchUp> catchUp(Link link, long sentPosition, long sentAtNanos) {
    return Optional.ofNullable(catchUps.getOrDefault(link.to(), catchUps.get(link.from())))
        .filter(it -> it.from() <= sentPosition && sentAtNanos < it.untilNanos());
  }

  /// Whether the arrival or loss of a routine message is marked.
  public boolean marksEnd(FrameKey frame, Link link, long sentPosition) {
    return isPinned(frame) || catchUp(link, sentPosition, 0).filter(CatchUp::isOpen).isPresent();
  }

  /// Whether routine messages get all the way to their receivers, and so belong in the legend. In a
  /// catch-up of one hop they do not, but that after a heal begins with digests.
  public boolean crossLinks(ClusterSnapshot now, boolean isHealed) {
    var hopNanos = now.hopNanos() * now.clockRate();
    return isAll
        || catchUps.values().stream()
            .anyMatch(
                it -> it.isOpen() && (isHealed || now.atNanos() - it.fromNanos() > 1.5 * hopNanos));
  }
}
