package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.observe.RequestJournaler;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.runtime.Outcome;
import hearsay.engine.runtime.QuorumOutcome;
import hearsay.journal.event.ClientRequest;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Submits writes and reads at the cluster's consistency levels and journals their outcomes.
/// Thread-safe, and never waits for a quorum.
record QuorumClient(Members members, ClusterClock clock, RequestJournaler requests) {
  /// Applies an operation. The future completes before other replicas have confirmed it.
  CompletableFuture<Outcome> write(Member member, int amount) {
    var runner = member.runner();
    var consistency = requests.consistency();
    long increments = Math.max(amount, 0);
    long decrements = increments - amount;
    if (!consistency.waitsForWrites()) {
      return runner.operate(increments, decrements);
    }
    int required = consistency.writeQuorum(members.size());
    var level = capped(consistency.write(), required);
    var pending = requests.start(member.name(), amount, required);
    return runner
        .operate(increments, decrements)
        .whenComplete(
            (local, _) -> {
              if (local instanceof Outcome.Acknowledged(var written)) {
                var _ =
                    runner
                        .confirm(
                            level,
                            timeoutNanos(level),
                            answers -> pending.progress(answers, required))
                        .thenAccept(outcome -> end(pending, outcome, written));
              } else if (local instanceof Outcome.Refused) {
                pending.refuse();
              } else {
                pending.timeOut();
              }
            });
  }

  CompletableFuture<ClientRequest> read(Member member) {
    var consistency = requests.consistency();
    int required = consistency.readQuorum(members.size());
    var level = capped(consistency.read(), required);
    var pending = requests.start(member.name(), 0, required);
    return member
        .runner()
        .read(level, timeoutNanos(level), answers -> pending.progress(answers, required))
        .thenApply(outcome -> end(pending, outcome, null));
  }

  /// Ends a request. `written` is the state after an applied write, or null for a read.
  private static ClientRequest end(
      RequestJournaler.Pending pending, QuorumOutcome outcome, @Nullable CounterState written) {
    return switch (outcome) {
      case QuorumOutcome.Confirmed(var state) -> pending.succeed(written == null ? state : written);
      case QuorumOutcome.Unconfirmed _ -> pending.timeOut();
      case QuorumOutcome.Impossible _, QuorumOutcome.Failed _ ->
          written == null ? pending.refuse() : pending.timeOut();
    };
  }

  private static ConsistencyLevel capped(ConsistencyLevel level, int required) {
    return level.count() > required ? ConsistencyLevel.of(required) : level;
  }

  /// A linearizable read gets twice the time because it may need several rounds.
  private long timeoutNanos(ConsistencyLevel level) {
    return clock.pace().requestTimeoutNanos() * (level.isLinearizable() ? 2 : 1);
  }
}
