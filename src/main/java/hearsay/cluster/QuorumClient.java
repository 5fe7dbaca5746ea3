package hearsay.cluster;

import hearsay.cluster.clock.ClusterClock;
import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.observe.RequestJournaler;
import hearsay.engine.crdt.Operation;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.ClientCall;
import hearsay.engine.runtime.Outcome;
import hearsay.engine.runtime.QuorumOutcome;
import hearsay.engine.runtime.QuorumRequests;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Submits writes and reads at the cluster's consistency levels and journals their outcomes.
/// Thread-safe, and never waits for a quorum.
record QuorumClient(Members members, ClusterClock clock, RequestJournaler requests) {
  /// Applies an operation. The future completes before other replicas have confirmed it.
  CompletableFuture<Outcome> write(Member member, Operation.OnCounter operation) {
    var runner = member.runner();
    var consistency = requests.consistency();
    var write = ClientCall.Write.of(operation.signedAmount());
    if (!consistency.waitsForWrites()) {
      return runner.operate(write.increments(), write.decrements());
    }
    int required = consistency.writeQuorum(members.size());
    var level = capped(consistency.write(), required);
    var call =
        new Call(
            requests.start(member.name(), new ClientRequest.Write(operation), required), required);
    var _ = runner.call(write, level, timeoutNanos(level), call);
    // As with `operate`, the caller's callbacks may block, so they must not run on the node's loop.
    return call.local().isDone()
        ? call.local()
        : call.local().whenCompleteAsync((_, _) -> {}, clock.scheduler()::spawn);
  }

  CompletableFuture<ClientRequest> read(Member member) {
    var consistency = requests.consistency();
    int required = consistency.readQuorum(members.size());
    var level = capped(consistency.read(), required);
    var call =
        new Call(requests.start(member.name(), new ClientRequest.Read(), required), required);
    return member
        .runner()
        .call(new ClientCall.Read(), level, timeoutNanos(level), call)
        .thenApply(call::end);
  }

  /// Hands the requests that are open at a moment of the journal to this cluster's nodes.
  void inherit(Journal journal, ClusterSnapshot moment) {
    var history = new QuorumHistory(journal, moment, this::addressEvenIfGone, this::timeoutNanos);
    var calls = new HashMap<String, List<QuorumRequests.Inherited>>();
    for (var request : moment.requests().waiting()) {
      var begun = history.begun(request).orElse(null);
      if (history.isUnapplied(request)) {
        requests.resume(request, null).refuse();
      } else if (begun == null
          || members.find(request.node()).filter(Member::isRunning).isEmpty()) {
        requests.resume(request, null).timeOut();
      } else {
        var expected =
            request.isRead() ? journal.snapshotAt(begun.position()).confirmedState() : null;
        var call = new Call(requests.resume(request, expected), request.required());
        calls
            .computeIfAbsent(request.node(), _ -> new ArrayList<>())
            .add(
                new QuorumRequests.Inherited(
                    request.id(), request.isRead() ? null : begun.state(), call));
      }
    }
    for (var member : members.all()) {
      var name = member.name();
      member.runner().inherit(history.inputs(name), calls.getOrDefault(name, List.of()));
    }
  }

  /// A node that has left gets an address that only tells it from the others, and is never dialled.
  private PeerAddress addressEvenIfGone(String node) {
    return members
        .find(node)
        .map(Member::address)
        .orElseGet(
            () -> new PeerAddress("n" + Integer.toHexString(node.hashCode()) + ".invalid", 1));
  }

  /// Journals one call. `local` completes with a write's outcome on its own node.
  private record Call(
      RequestJournaler.Pending pending, int required, CompletableFuture<Outcome> local)
      implements ClientCall.Listener {
    Call(RequestJournaler.Pending pending, int required) {
      this(pending, required, new CompletableFuture<>());
    }

    @Override
    public void applied(Outcome.Acknowledged outcome) {
      local.complete(outcome);
    }

    @Override
    public void progressed(int answers, int round) {
      pending.progress(answers, required);
    }

    @Override
    public void ended(QuorumOutcome outcome) {
      end(outcome);
    }

    /// Returns the finished request. Only the first call changes it.
    ClientRequest end(QuorumOutcome outcome) {
      return switch (outcome) {
        case QuorumOutcome.Confirmed(var state) -> pending.succeed(state);
        case QuorumOutcome.Unconfirmed _ -> pending.timeOut();
        case QuorumOutcome.Impossible(var reason) ->
            fail(new Outcome.Refused(Outcome.Cause.COUNTER, reason));
        case QuorumOutcome.Failed(var failure) -> fail(failure);
      };
    }

    private ClientRequest fail(Outcome failure) {
      var request = failure instanceof Outcome.Refused ? pending.refuse() : pending.timeOut();
      local.complete(failure);
      return request;
    }
  }

  private static ConsistencyLevel capped(ConsistencyLevel level, int required) {
    return level.count() > required ? ConsistencyLevel.of(required) : level;
  }

  /// A linearizable read gets twice the time because it may need several rounds.
  private long timeoutNanos(ConsistencyLevel level) {
    return clock.pace().requestTimeoutNanos(level);
  }
}
