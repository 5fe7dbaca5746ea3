package hearsay.ui.model.command;

import hearsay.cluster.Engine;
import hearsay.journal.event.FrameKey;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A message selected by the user, which can also be found in the comparison cluster, where it has
/// another key. `flight` is null if the message is no longer in flight.
record TwinnedFrame(@Nullable Engine home, FrameKey key, @Nullable InFlightMessage flight) {
  static TwinnedFrame of(FrameKey key, CommandGate gate) {
    return new TwinnedFrame(gate.find().orElse(null), key, gate.latest().flights().get(key));
  }

  boolean waits() {
    return flight != null && flight.waits();
  }

  /// Returns this message's key in `cluster`. In the comparison cluster, this is the key of the
  /// oldest message on the same link with the same name or, if it has no name, the same kind.
  Optional<FrameKey> in(Engine cluster) {
    if (cluster.equals(home)) {
      return Optional.of(key);
    }
    return cluster.journal().latest().flights().values().stream()
        .filter(this::isLike)
        .min(Comparator.comparingLong(InFlightMessage::sentAtNanos))
        .map(InFlightMessage::frame);
  }

  private boolean isLike(InFlightMessage other) {
    return flight != null
        && other.link().equals(flight.link())
        && Objects.equals(other.name(), flight.name())
        && (flight.waits() || other.message().kind() == flight.message().kind());
  }
}
