package hearsay.verify.simulation;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Operation;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.runtime.ClientCall;
import hearsay.engine.runtime.Outcome;
import hearsay.engine.runtime.QuorumOutcome;
import hearsay.engine.runtime.QuorumRequests;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import org.jspecify.annotations.Nullable;

/// Sends quorum requests to one machine, and reports their outcomes to the checker and the journal.
record QuorumClient(VirtualWorld world, String node, QuorumRequests requests) {
  static final long TIMEOUT_NANOS = 2_000_000_000L;

  void write(int amount, ConsistencyLevel level) {
    if (isPossible(level)) {
      var write = ClientCall.Write.of(amount);
      world.recorder().changeConsistency(old -> new Consistency(level, old.read()));
      world.recorder().clicked(node, write.increments(), write.decrements());
      var request = new Request(write, level);
      world.quorums().writeStarted(request.id, amount);
      request.submit();
    }
  }

  void read(ConsistencyLevel level) {
    if (isPossible(level)) {
      world.recorder().changeConsistency(old -> new Consistency(old.write(), level));
      new Request(new ClientCall.Read(), level).submit();
    }
  }

  /// Whether there are enough replicas for the level. Shrinking may have removed some.
  private boolean isPossible(ConsistencyLevel level) {
    return level.required(world.settings().nodes()) <= world.settings().nodes();
  }

  private final class Request implements ClientCall.Listener {
    /// The logical time of the call.
    final long id = world.quorums().tick();

    private final ClientCall call;
    private final ConsistencyLevel level;
    private final int required;
    private int answers;

    Request(ClientCall call, ConsistencyLevel level) {
      this.call = call;
      this.level = level;
      this.required = level.required(world.settings().nodes());
    }

    void submit() {
      world.recorder().add(() -> new JournalEvent.RequestStarted(describe(Status.WAITING, null)));
      var _ = requests.submit(call, level, TIMEOUT_NANOS, this);
    }

    @Override
    public void progressed(int count, int round) {
      answers = count;
      if (count < required) {
        var waiting = describe(Status.WAITING, null);
        world.recorder().add(() -> new JournalEvent.RequestProgressed(waiting));
      } else if (round > 1) {
        world.coverage().hit(CoveragePoint.READ_REPEATED);
      }
    }

    @Override
    public void ended(QuorumOutcome outcome) {
      var state = outcome instanceof QuorumOutcome.Confirmed(var result) ? result : null;
      answers = state == null ? answers : Math.max(answers, required);
      var status =
          switch (call) {
            case ClientCall.Write write -> endWrite(write, outcome);
            case ClientCall.Read _ -> state == null ? Status.FAILED : checkRead(state);
          };
      world.recorder().add(() -> new JournalEvent.RequestEnded(describe(status, state)));
    }

    private Status endWrite(ClientCall.Write write, QuorumOutcome outcome) {
      return switch (outcome) {
        case QuorumOutcome.Confirmed _ -> {
          world.quorums().writeConfirmed(id, amount(write), required);
          if (required > 1) {
            world.coverage().hit(CoveragePoint.WRITE_CONFIRMED);
          }
          yield Status.CONFIRMED;
        }
        case QuorumOutcome.Failed(Outcome.Refused _), QuorumOutcome.Impossible _ -> {
          world.quorums().writeRefused(amount(write));
          yield Status.FAILED;
        }
        case QuorumOutcome.Failed _, QuorumOutcome.Unconfirmed _ -> {
          world.coverage().hit(CoveragePoint.WRITE_UNKNOWN);
          yield Status.UNKNOWN;
        }
      };
    }

    private Status checkRead(CounterState state) {
      long value = state.value().longValueExact();
      if (!world.quorums().checkRead(id, value, required, level.isLinearizable())) {
        return Status.CONFIRMED;
      }
      world.coverage().hit(CoveragePoint.READ_STALE);
      return Status.STALE;
    }

    private ClientRequest describe(Status status, @Nullable CounterState state) {
      ClientRequest.Call asked =
          call instanceof ClientCall.Write write
              ? new ClientRequest.Write(Operation.of(amount(write)))
              : new ClientRequest.Read();
      return new ClientRequest(id, node, asked, status, answers, required, state);
    }
  }

  private static int amount(ClientCall.Write write) {
    return Math.toIntExact(write.increments() - write.decrements());
  }
}
