package hearsay.engine.node;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.PeerTable;

/// The limit on the number of replica IDs in a PN-counter. Entries are never removed, so without a
/// limit a peer that invents replica IDs could exhaust the memory of every node.
///
/// Nodes that reach the limit with different replica IDs diverge permanently. A node at the limit
/// publishes [NodeObservation.StateFilled] and runs anti-entropy less often ([UnrepairableDiffs]).
/// Well-behaved clusters stay far below the limit.
public final class ActorLimit {
  /// The maximum number of replica IDs in a counter, four times the maximum number of peers. A full
  /// counter takes about 1 MB, or nine frames.
  public static final int MAX_ACTORS = 4 * PeerTable.MAX_PEERS;

  static final Detail REASON = Detail.of("full", MAX_ACTORS);

  private ActorLimit() {}

  static boolean isReached(PnCounter state) {
    return state.size() >= MAX_ACTORS;
  }

  /// Returns `entries` without the new replica IDs that would take `state` past `MAX_ACTORS`.
  static PnCounter admitted(PnCounter state, PnCounter entries) {
    if (state.size() + entries.size() <= MAX_ACTORS) {
      return entries;
    }
    int capacity = Math.max(0, MAX_ACTORS - state.size());
    var admitted = new PnCounterBuilder(entries.size());
    for (int i = 0; i < entries.size(); i++) {
      var actor = entries.actorAt(i);
      boolean isKnown = !state.tally(actor).equals(Tally.ZERO);
      if (isKnown || capacity > 0) {
        admitted.add(actor, entries.incrementsAt(i), entries.decrementsAt(i));
        capacity -= isKnown ? 0 : 1;
      }
    }
    return admitted.size() == entries.size() ? entries : admitted.build();
  }
}
