package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.protocol.PeerAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/// A search for a state that a majority reports identically, in any of its rounds. It serves the
/// linearizable reads that began before it. See `docs/quorums.md` for the safety argument.
///
/// Each later round proposes the merge of all reports, as in lattice agreement (Faleiro et al.,
/// 2012). Previews decide whether another round is needed, but only durable reports give a result.
final class Agreement {
  /// How many distinct states are remembered per replica.
  private static final int STATES_PER_REPLICA = 8;

  private record Reporters(Set<PeerAddress> all, Set<PeerAddress> durable) {}

  final long firstSequence;

  /// The sequence number of the current round.
  long sequence;

  int round = 1;

  /// Whether replicas may be holding their state for this agreement.
  boolean isHolding;

  long roundStartNanos;
  PnCounter proposal = PnCounter.empty();

  /// The state with the most durable reports, and their number.
  PnCounter result = PnCounter.empty();

  int durableReports;

  /// The highest number of replicas that have reported one state, including previews.
  int matchingReports;

  private final SequencedMap<StateHash, Reporters> reporters = new LinkedHashMap<>();

  Agreement(long sequence, long nowNanos) {
    this.firstSequence = sequence;
    this.sequence = sequence;
    this.roundStartNanos = nowNanos;
  }

  void startRound(long next, long nowNanos) {
    sequence = next;
    round++;
    roundStartNanos = nowNanos;
    isHolding = true;
    matchingReports = 0;
  }

  void onReport(PeerAddress replica, PnCounter state, boolean isDurable, int replicas) {
    proposal = proposal.merge(state);
    var same =
        reporters.computeIfAbsent(
            state.hash(), _ -> new Reporters(new HashSet<>(), new HashSet<>()));
    same.all().add(replica);
    matchingReports = Math.max(matchingReports, same.all().size());
    if (isDurable && same.durable().add(replica) && same.durable().size() > durableReports) {
      durableReports = same.durable().size();
      result = state;
    }
    if (reporters.size() > STATES_PER_REPLICA * replicas) {
      reporters.pollFirstEntry();
    }
  }
}
