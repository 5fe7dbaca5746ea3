package hearsay.verify.simulation;

import static java.util.Objects.requireNonNull;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.node.Event;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.QuorumStatus;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sends quorum requests to one machine, and reports their outcomes to the checker and the journal.
final class QuorumClient {
  static final long TIMEOUT_NANOS = 2_000_000_000L;

  /// A request. Its ID is the logical time of the call, and its amount is 0 for a read.
  private record Request(long id, int amount, ConsistencyLevel level, int required) {}

  private final VirtualWorld world;
  private final Machine machine;
  private final Map<Long, Request> pending = new LinkedHashMap<>();
  private final Map<Long, CounterState> statesAfterWrite = new LinkedHashMap<>();

  QuorumClient(VirtualWorld world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  boolean isIdle() {
    return pending.isEmpty();
  }

  void write(int amount, ConsistencyLevel level) {
    if (!isPossible(level)) {
      return;
    }
    world.recorder().changeConsistency(old -> new Consistency(level, old.read()));
    int increments = Math.max(amount, 0);
    int decrements = Math.max(-amount, 0);
    world.recorder().clicked(machine.name(), increments, decrements);
    var request = start(amount, level);
    world.quorums().writeStarted(request.id, amount);
    machine.submit(increments, decrements, outcome -> applied(request, outcome));
  }

  void read(ConsistencyLevel level) {
    if (isPossible(level)) {
      world.recorder().changeConsistency(old -> new Consistency(old.write(), level));
      machine.receive(new Event.Read(start(0, level).id, level, TIMEOUT_NANOS), null);
    }
  }

  /// Whether there are enough replicas for the level. Shrinking may have removed some.
  private boolean isPossible(ConsistencyLevel level) {
    return level.required(world.settings().nodes()) <= world.settings().nodes();
  }

  private Request start(int amount, ConsistencyLevel level) {
    int required = level.required(world.settings().nodes());
    var request = new Request(world.quorums().tick(), amount, level, required);
    pending.put(request.id, request);
    world
        .recorder()
        .add(() -> new JournalEvent.RequestStarted(describe(request, Status.WAITING, 0, null)));
    return request;
  }

  private void applied(Request request, Status local) {
    if (local != Status.CONFIRMED) {
      end(request, local, 0, null);
    } else if (request.level.isLocal()) {
      end(request, local, 1, machine.state());
    } else {
      statesAfterWrite.put(request.id, machine.state());
      machine.receive(new Event.ConfirmWrite(request.id, request.level, TIMEOUT_NANOS), null);
    }
  }

  void changed(QuorumStatus status) {
    var request = requireNonNull(pending.get(status.id()), "a request changed after it ended");
    if (!status.isFinal()) {
      var waiting = describe(request, Status.WAITING, status.answers(), null);
      world.recorder().add(() -> new JournalEvent.RequestProgressed(waiting));
    } else if (status.phase() != QuorumStatus.Phase.CONFIRMED) {
      abandon(request, status.answers());
    } else if (status.isWrite()) {
      end(request, Status.CONFIRMED, status.answers(), statesAfterWrite.get(request.id));
    } else {
      var state = requireNonNull(status.state());
      long value = state.value().longValueExact();
      boolean isLinearizable = request.level.isLinearizable();
      boolean isStale =
          world.quorums().checkRead(request.id, value, request.required, isLinearizable);
      if (isLinearizable && status.round() > 1) {
        world.coverage().hit(CoveragePoint.READ_REPEATED);
      }
      end(request, isStale ? Status.STALE : Status.CONFIRMED, status.answers(), state);
    }
  }

  void disconnected() {
    List.copyOf(pending.values()).forEach(request -> abandon(request, 0));
  }

  private void abandon(Request request, int answers) {
    end(request, request.amount == 0 ? Status.FAILED : Status.UNKNOWN, answers, null);
  }

  private void end(Request request, Status status, int answers, @Nullable CounterState state) {
    pending.remove(request.id);
    statesAfterWrite.remove(request.id);
    if (status == Status.STALE) {
      world.coverage().hit(CoveragePoint.READ_STALE);
    } else if (status == Status.UNKNOWN) {
      world.coverage().hit(CoveragePoint.WRITE_UNKNOWN);
    } else if (request.amount != 0 && status == Status.FAILED) {
      world.quorums().writeRefused(request.amount);
    } else if (request.amount != 0) {
      world.quorums().writeConfirmed(request.id, request.amount, request.required);
      if (request.required > 1) {
        world.coverage().hit(CoveragePoint.WRITE_CONFIRMED);
      }
    }
    world
        .recorder()
        .add(() -> new JournalEvent.RequestEnded(describe(request, status, answers, state)));
  }

  private ClientRequest describe(
      Request request, Status status, int answers, @Nullable CounterState state) {
    return new ClientRequest(
        request.id, machine.name(), request.amount, status, answers, request.required, state);
  }
}
