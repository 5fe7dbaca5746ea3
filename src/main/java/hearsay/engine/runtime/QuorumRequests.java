package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.node.Event;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.Coordinator;
import hearsay.engine.node.quorum.QuorumStatus;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Takes a client's call through a node: it validates the call, applies a write, and then waits for
/// the replicas. The window, the HTTP API and the simulator all use this sequence.
///
/// Calls may be submitted from any thread. [#serve] and [#discard] run on the node's event loop. A
/// write counts towards [Coordinator#MAX_PENDING] from the start, so an overloaded node refuses it
/// before applying it.
public final class QuorumRequests {
  private static final QuorumOutcome OVERLOADED =
      new QuorumOutcome.Failed(
          new Outcome.Refused(
              Outcome.Cause.QUEUE_FULL, Detail.of("quorum.busy", Coordinator.MAX_PENDING)));

  /// The node, whether real or simulated.
  public interface Host {
    /// Returns the time on the node's clock. Any thread may call this.
    long nowNanos();

    @Nullable Detail refusal(ConsistencyLevel level, boolean isWrite);

    /// Queues a local operation, and reports its outcome exactly once.
    void apply(ClientCall.Write write, Consumer<Outcome> onOutcome);

    void step(Event event);

    /// Removes and returns the oldest status change of a request, or null if there is none.
    @Nullable QuorumStatus pollStatus();

    /// Runs `enqueue` after the node's earlier local events, and then calls [QuorumRequests#serve].
    /// Any thread may call this.
    void post(Runnable enqueue);
  }

  /// A call that an earlier node had begun, under the ID that it has in that node's history.
  ///
  /// @param written the node's state just after a write, or null for a read
  public record Inherited(long id, @Nullable CounterState written, ClientCall.Listener listener) {}

  private record Request(
      long id,
      ConsistencyLevel level,
      long deadlineNanos,
      ClientCall.Listener listener,
      CompletableFuture<QuorumOutcome> answer) {}

  /// A request that waits for replicas. `written` is null for a read.
  private record Waiting(Request request, @Nullable CounterState written) {}

  private sealed interface Task {}

  private record Cancel(long id) implements Task {}

  private record Begin(Request request, ClientCall call) implements Task {}

  private record Confirm(Request request, CounterState written) implements Task {}

  private final Host host;
  private final Queue<Task> tasks = new ArrayDeque<>(0);
  private final Semaphore permits = new Semaphore(Coordinator.MAX_PENDING);
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();
  private final AtomicLong lastId = new AtomicLong();

  public QuorumRequests(Host host) {
    this.host = host;
  }

  /// Follows the open calls of an earlier node.
  void inherit(List<Inherited> calls) {
    calls.forEach(call -> lastId.accumulateAndGet(call.id(), Math::max));
    host.post(() -> calls.forEach(this::await));
  }

  private void put(Task task) {
    host.post(() -> tasks.add(task));
  }

  /// Starts a call. Cancelling the future frees the call's place, but does not roll back a write.
  ///
  /// @param timeoutNanos measured on the node's clock; it does not interrupt the local log write
  public CompletableFuture<QuorumOutcome> submit(
      ClientCall call, ConsistencyLevel level, long timeoutNanos, ClientCall.Listener listener) {
    if (!permits.tryAcquire()) {
      listener.ended(OVERLOADED);
      return CompletableFuture.completedFuture(OVERLOADED);
    }
    long id = lastId.incrementAndGet();
    var answer = new CompletableFuture<QuorumOutcome>();
    var _ =
        answer.whenComplete((_, cancellation) -> {
          if (cancellation != null) {
            put(new Cancel(id));
          }
        });
    var request = new Request(id, level, host.nowNanos() + timeoutNanos, listener, answer);
    put(new Begin(request, call));
    return answer;
  }

  /// Ends the oldest call that waits for replicas, as its timeout would.
  void timeOutOldest() {
    host.post(() -> waiting.keySet().stream().limit(1).map(Cancel::new).forEach(tasks::add));
  }

  public int pending() {
    return Coordinator.MAX_PENDING - permits.availablePermits();
  }

  /// Reports the progress of requests and runs one queued task. Returns whether there was a task.
  public boolean serve() {
    deliverStatuses();
    // The task stays queued while it runs, so that `discard` answers it if the step throws.
    var task = tasks.peek();
    if (task == null) {
      return false;
    }
    switch (task) {
      case Cancel(long id) -> host.step(new Event.Cancel(id));
      case Begin(var request, var call) -> begin(request, call);
      case Confirm(var request, var written) -> askReplicas(request, written);
    }
    tasks.remove();
    return true;
  }

  /// Answers every request after the node has stopped and has reported its local operations.
  public void discard(Detail reason) {
    deliverStatuses();
    var unconfirmed = new QuorumOutcome.Unconfirmed(reason);
    waiting.values().forEach(entry -> complete(entry.request(), unconfirmed));
    waiting.clear();
    var refused = new QuorumOutcome.Failed(new Outcome.Refused(Outcome.Cause.STOP, reason));
    for (var task = tasks.poll(); task != null; task = tasks.poll()) {
      switch (task) {
        case Cancel _ -> {}
        case Begin(var request, _) -> complete(request, refused);
        case Confirm(var request, _) -> complete(request, unconfirmed);
      }
    }
  }

  private void await(Inherited call) {
    if (permits.tryAcquire()) {
      // The level and the deadline matter only until the replicas have been asked.
      var request =
          new Request(
              call.id(), ConsistencyLevel.ONE, 0, call.listener(), new CompletableFuture<>());
      waiting.put(call.id(), new Waiting(request, call.written()));
    } else {
      call.listener().ended(OVERLOADED);
    }
  }

  private void begin(Request request, ClientCall call) {
    var refusal = host.refusal(request.level(), call instanceof ClientCall.Write);
    if (refusal != null) {
      complete(request, new QuorumOutcome.Impossible(refusal));
      return;
    }
    switch (call) {
      case ClientCall.Write write -> host.apply(write, outcome -> applied(request, outcome));
      case ClientCall.Read _ -> askReplicas(request, null);
    }
  }

  private void applied(Request request, Outcome outcome) {
    if (!(outcome instanceof Outcome.Acknowledged local)) {
      complete(request, new QuorumOutcome.Failed(outcome));
      return;
    }
    if (request.level().isLocal()) {
      complete(request, new QuorumOutcome.Confirmed(local.state().asCounter()));
    } else {
      tasks.add(new Confirm(request, local.state().asCounter()));
    }
    request.listener().applied(local);
  }

  private void askReplicas(Request request, @Nullable CounterState written) {
    if (request.answer().isCancelled()) {
      permits.release();
      return;
    }
    long remainingNanos = Math.max(1, request.deadlineNanos() - host.nowNanos());
    host.step(
        written == null
            ? new Event.Read(request.id(), request.level(), remainingNanos)
            : new Event.ConfirmWrite(request.id(), request.level(), remainingNanos));
    waiting.put(request.id(), new Waiting(request, written));
  }

  private void deliverStatuses() {
    for (var status = host.pollStatus(); status != null; status = host.pollStatus()) {
      var entry = waiting.get(status.id());
      if (entry == null) {
        continue; // the step that started the request threw
      }
      entry.request().listener().progressed(status.answers(), status.round());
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
    request.listener().ended(outcome);
    request.answer().complete(outcome);
  }
}
