package hearsay.engine.node;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.protocol.StateDigest;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The last state that this node had in common with each peer. After a partition, two nodes need to
/// exchange only the changes since their last common state.
///
/// Each saved state is used for one anti-entropy exchange. A failed exchange is followed by an
/// exchange of full states, so correctness does not depend on this cache.
final class LastSyncedStates {
  /// A state that has at most this many entries (about 1 KB) is always sent in full.
  static final int FEW_ENTRIES = 20;

  /// Maximum number of saved states, enough for one per member of the `PeerView`.
  static final int MAX_AGREEMENTS = 2 * NodeSettings.FEW_PEERS;

  private record Agreement(PnCounter state, boolean isUsed) {}

  /// The last common state with each peer, oldest first.
  private final SequencedMap<Peer, Agreement> agreements = new LinkedHashMap<>();

  void agreed(Peer peer, PnCounter state) {
    if (state.size() > FEW_ENTRIES) {
      agreements.putLast(peer, new Agreement(state, false));
      if (agreements.size() > MAX_AGREEMENTS) {
        agreements.pollFirstEntry();
      }
    }
  }

  /// Discards the last common state if the peer's version has decreased, which indicates data loss.
  void differed(Peer peer, StateDigest theirs) {
    var last = agreements.get(peer);
    if (last != null && theirs.version().compareTo(last.state().version()) < 0) {
      agreements.remove(peer);
    }
  }

  /// Returns the changes since this node last agreed with the peer, or null if a full exchange is
  /// needed. Each saved state can be used only once.
  @Nullable PnCounter takeDelta(Peer peer, PnCounter state) {
    var last = agreements.get(peer);
    if (last == null || last.isUsed()) {
      return null;
    }
    agreements.replace(peer, new Agreement(last.state(), true));
    return state.deltaSince(last.state());
  }

  /// Allows reuse of the last common state, because the peer may have missed the last exchange.
  void interrupted(Peer peer) {
    agreements.computeIfPresent(peer, (_, last) -> new Agreement(last.state(), false));
  }

  void forget(Peer peer) {
    agreements.remove(peer);
  }
}
