package hearsay.engine.node.quorum;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.protocol.PeerAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/// A search for a state that a majority reports identically, in any of its rounds. It serves the
/// linearizable reads that began before it.
///
/// Each later round proposes the merge of all reports, as in lattice agreement (Faleiro et al.,
/// 2012). Previews decide whether another round is needed, but only durable reports give a result.
///
/// **Safety.** Every [Responder] keeps three invariants, and any two majorities share a replica:
///
/// - Of any two results, one contains the other, and a later read never misses what an earlier one
///   returned.
/// - A result contains every write that was confirmed before the read began.
/// - If write X was confirmed before write Y began, a result that contains Y also contains X. A
///   majority chose that state after Y began, and one of them had confirmed X by then.
///
/// The results therefore form a chain, and each write fits in just before the first result that
/// contains it. The argument needs no clocks, and follows Skrzypczak, Schintke and Schütt,
/// "Linearizable State Machine Replication of State-Based CRDTs without Logs" (2019).
///
/// **Progress.** From the second round, the replicas hold their states, so the rounds merge a fixed
/// set of states. Each round that fails adds another replica's held state to the proposal. Without
/// faults, a single reader therefore needs at most 3 + ⌊(N − 1)/2⌋ rounds. Readers at other nodes
/// can add rounds, but only with states that were reported before the hold.
///
/// The reader ends the hold as soon as a majority of previews match, so a hold lasts for a few
/// round trips, however slow the disks are. If the result takes longer than the retry interval, a
/// spare round starts, in case a report was lost. A hold expires after 500 ms, in case the reader
/// has failed. The bound therefore needs much shorter round trips, and replicas that all support
/// holds. Otherwise a read is still safe, but under constant writes it can time out.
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
