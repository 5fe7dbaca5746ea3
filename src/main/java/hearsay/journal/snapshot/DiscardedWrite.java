package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartLedger;
import java.util.Optional;

/// A node's own update that had no part in the timestamped cart that it shows. The update may be in
/// the histories of other nodes too, but that does not mean that its cart ever reached them.
///
/// @param hadSeenWinner whether the update's node already showed that cart, so that the update
///   changed nothing there
public record DiscardedWrite(Update update, boolean hadSeenWinner) {
  /// Returns the replica's latest update that the writer of the winning cart had not seen.
  public static Optional<DiscardedWrite> of(
      CartLedger ledger, ActorId replica, PnCounter history, Basis.Timestamp stamp) {
    var seen =
        ledger.entries().reversed().stream().filter(it -> it.update().isIn(history)).toList();
    return seen.stream()
        .filter(it ->
            stamp.equals(new Basis.Timestamp(it.update().timeMillis(), it.update().replica())))
        .findFirst()
        .flatMap(winner ->
            seen.stream()
                .filter(it -> it.update().replica().equals(replica))
                .filter(it -> !it.equals(winner) && !it.update().isIn(winner.seen()))
                .findFirst()
                .map(it -> new DiscardedWrite(it.update(), winner.update().isIn(it.seen()))));
  }
}
