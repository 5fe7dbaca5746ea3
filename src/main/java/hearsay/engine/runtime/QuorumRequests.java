package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.node.Event;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.Coordinator;
import hearsay.engine.node.quorum.QuorumStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Passes quorum writes and reads to the node core and completes their futures. Requests may be
/// submitted from any thread. [#serve] and [#discard] run on the node's event loop.
///
/// A write is validated, applied through the [OperationQueue] and then confirmed. It counts towards
/// [Coordinator#MAX_PENDING] from the start, so an overloaded node refuses it before applying it.
final class QuorumRequests {
  private static final Detail BUSY = Detail.of("quorum.busy", Coordinator.MAX_PENDING);
  private static final QuorumOutcome OVERLOADED =
      new QuorumOutcome.Failed(new Outcome.Refused(Outcome.Cause.QUEUE_FULL, BUSY));

  private record Request(
      ConsistencyLevel level,
      long deadlineNanos,
      IntConsumer onAnswers,
      CompletableFuture<QuorumOutcome> answer) {}

  /// A request that waits for replicas. `written` is null for a read.
  private record Waiting(Request request, @Nullable CounterState written) {}

  private sealed interface Task {}

  private record SetReplicas(Event.ReplicasChanged change) implements Task {}

  private record Apply(Request request, long increments, long decrements) implements Task {}

  private record Confirm(Request request, CounterState written) implements Task {}

  private record Read(Request request) implements Task {}

  private final EffectExecutor executor;
  private final OperationQueue operations;
  private final Clock clock;
  private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
  private final Semaphore permits = new Semaphore(Coordinator.MAX_PENDING);
  private final Map<Long, Waiting> waiting = new HashMap<>();
  private long lastId;

  QuorumRequests(EffectExecutor executor, OperationQueue operations, Clock clock) {
    this.executor = executor;
    this.operations = operations;
    this.clock = clock;
  }

  void setReplicas(Event.ReplicasChanged change) {
    tasks.add(new SetReplicas(change));
  }

  CompletableFuture<QuorumOutcome> write(
      long increments, long decrements, ConsistencyLevel level, long timeoutNanos) {
    var request = request(level, timeoutNanos, _ -> {});
    return submit(request, new Apply(request, increments, decrements), OVERLOADED);
  }

  CompletableFuture<QuorumOutcome> confirm(
      ConsistencyLevel level, long timeoutNanos, IntConsumer onAnswers) {
    var request = request(level, timeoutNanos, onAnswers);
    var task = new Confirm(request, executor.published().state());
    return submit(request, task, new QuorumOutcome.Unconfirmed(BUSY));
  }

  CompletableFuture<QuorumOutcome> read(
      ConsistencyLevel level, long timeoutNanos, IntConsumer onAnswers) {
    var request = request(level, timeoutNanos, onAnswers);
    return submit(request, new Read(request), OVERLOADED);
  }

  int pending() {
    return Coordinator.MAX_PENDING - permits.availablePermits();
  }

  /// Reports the progress of requests and runs one queued task. Returns whether there was a task.
  boolean serve() {
    deliverStatuses();
    // The task stays queued while it runs, so that `discard` answers it if the step throws.
    var task = tasks.peek();
    if (task == null) {
      return false;
    }
    switch (task) {
      case SetReplicas(var change) -> executor.step(change, null);
      case Apply(var request, var increments, var decrements) -> {
        if (validate(request, true)) {
          apply(request, increments, decrements);
        }
      }
      case Confirm(var request, var written) -> start(request, written);
      case Read(var request) -> {
        if (validate(request, false)) {
          start(request, null);
        }
      }
    }
    tasks.remove();
    return true;
  }

  /// Answers every request after the node has stopped.
  void discard(Detail reason) {
    deliverStatuses();
    var unconfirmed = new QuorumOutcome.Unconfirmed(reason);
    waiting.values().forEach(entry -> complete(entry.request(), unconfirmed));
    waiting.clear();
    var refused = new QuorumOutcome.Failed(new Outcome.Refused(Outcome.Cause.STOP, reason));
    for (var task = tasks.poll(); task != null; task = tasks.poll()) {
      switch (task) {
        case SetReplicas _ -> {}
        case Apply(var request, _, _) -> complete(request, refused);
        case Confirm(var request, _) -> complete(request, unconfirmed);
        case Read(var request) -> complete(request, refused);
      }
    }
  }

  private Request request(ConsistencyLevel level, long timeoutNanos, IntConsumer onAnswers) {
    return new Request(
        level, clock.nowNanos() + timeoutNanos, onAnswers, new CompletableFuture<>());
  }

  private CompletableFuture<QuorumOutcome> submit(
      Request request, Task task, QuorumOutcome ifFull) {
    if (permits.tryAcquire()) {
      tasks.add(task);
    } else {
      request.answer().complete(ifFull);
    }
    return request.answer();
  }

  /// Returns whether the request can run, and answers it if it cannot.
  private boolean validate(Request request, boolean isWrite) {
    var refusal = executor.quorumRefusal(request.level(), isWrite);
    if (refusal != null) {
      complete(request, new QuorumOutcome.Impossible(refusal));
    }
    return refusal == null;
  }

  private void apply(Request request, long increments, long decrements) {
    var local = new CompletableFuture<Outcome>();
    var _ =
        local
            .exceptionally(failure -> new Outcome.Unknown(Detail.messageOf(failure)))
            .thenAccept(outcome -> applied(request, outcome));
    operations.put(new Operation(increments, decrements, local));
  }

  private void applied(Request request, Outcome outcome) {
    if (!(outcome instanceof Outcome.Acknowledged(var state))) {
      complete(request, new QuorumOutcome.Failed(outcome));
    } else if (request.level().isLocal()) {
      complete(request, new QuorumOutcome.Confirmed(state));
    } else {
      tasks.add(new Confirm(request, state));
    }
  }

  private void start(Request request, @Nullable CounterState written) {
    long id = ++lastId;
    long remainingNanos = Math.max(1, request.deadlineNanos() - clock.nowNanos());
    executor.step(
        written == null
            ? new Event.Read(id, request.level(), remainingNanos)
            : new Event.ConfirmWrite(id, request.level(), remainingNanos),
        null);
    waiting.put(id, new Waiting(request, written));
  }

  private void deliverStatuses() {
    for (var status = executor.pollStatus(); status != null; status = executor.pollStatus()) {
      var entry = waiting.get(status.id());
      if (entry == null) {
        continue; // the step that started the request threw
      }
      entry.request().onAnswers().accept(status.answers());
      if (status.isFinal()) {
        waiting.remove(status.id());
        var state = status.isWrite() ? entry.written() : status.state();
        complete(
            entry.request(),
            status.phase() == QuorumStatus.Phase.CONFIRMED
                ? new QuorumOutcome.Confirmed(Objects.requireNonNull(state))
                : new QuorumOutcome.Unconfirmed(status.reason()));
      }
    }
  }

  private void complete(Request request, QuorumOutcome outcome) {
    permits.release();
    request.answer().complete(outcome);
  }
}
