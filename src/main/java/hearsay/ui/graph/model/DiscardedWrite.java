package hearsay.ui.graph.model;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartLedger;
import java.util.Optional;

/// An update that a node has seen, but that had no part in the timestamped cart that it shows.
///
/// @param hadSeenWinner whether the update's node already showed that cart, so that the update
///   changed nothing there
record DiscardedWrite(Update update, boolean hadSeenWinner) {
  /// Returns the latest update in `history` that the writer of the winning cart had not seen.
  static Optional<DiscardedWrite> of(CartLedger ledger, PnCounter history, Basis.Timestamp stamp) {
    var seen =
        ledger.entries().reversed().stream().filter(it -> it.update().isIn(history)).toList();
    return seen.stream()
        .filter(
            it ->
                stamp.equals(new Basis.Timestamp(it.update().timeMillis(), it.update().replica())))
        .findFirst()
        .flatMap(
            winner ->
                seen.stream()
                    .filter(it -> !it.equals(winner) && !it.update().isIn(winner.seen()))
                    .findFirst()
                    .map(it -> new DiscardedWrite(it.update(), winner.update().isIn(it.seen()))));
  }
}
