package hearsay.engine.runtime;

import static hearsay.base.contract.Contract.require;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.net.transport.SystemClock;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.node.Event;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.peer.PeerStatus;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.PastInput;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.wal.Log;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running node: a [NodeCore] connected to a transport, a clock and an optional log. A runner is
/// thread-safe, never waits indefinitely and has no thread of its own (see [SerialLoop]).
///
/// No message, update or quorum call overtakes an event that was [offered][#offer] before it.
///
/// A custom rule may block, so its node runs on virtual threads and never on a caller's thread.
public final class NodeRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRunner.class);

  /// How long shutdown waits for the current commit. The disk may never answer.
  private static final long COMMIT_TIMEOUT_NANOS = 1_000_000_000L;

  /// How long a stop waits for the current event, which never blocks but may be short of a core.
  private static final long EVENT_TIMEOUT_NANOS = 10_000_000_000L;

  private final NodeSettings settings;
  private final Transport transport;
  private final NodeObserver observer;
  private final Scheduler scheduler;
  private final Mailbox mailbox;
  private final SerialLoop loop;
  private final @Nullable StoppableRule custom;
  private final AtomicReference<@Nullable Detail> stopReason = new AtomicReference<>();
  private final LogWriter log;
  private final EffectExecutor executor;
  private final OperationQueue operations;
  private final QuorumRequests quorums;
  private final WakeTimer timer;
  private final PeerQueries peers = new PeerQueries();

  /// Completes when the events that were offered before [#start()] have been handled.
  private final CompletableFuture<Boolean> configured = new CompletableFuture<>();

  private volatile boolean isStarted;
  private volatile boolean isWakeDue;
  private volatile boolean isLogDue;
  private volatile boolean isLogHeld;
  private volatile int replicaCount;

  /// The result of the pending commit, held until the node's event loop handles it.
  private volatile @Nullable Event logAnswer;

  /// Creates a node that only queues its inputs until [#start()], so that it can first be given its
  /// peers, replicas and delivery mode. It takes ownership of the log and the listening transport.
  ///
  /// @param log a log that already contains the recovered state, or null
  public NodeRunner(
      NodeSettings settings,
      Transport transport,
      Clock clock,
      NodeObserver observer,
      long seed,
      @Nullable Log log) {
    require(
        settings.address().equals(transport.address()),
        "the node's address must match its transport");
    this.settings = settings;
    this.transport = transport;
    this.observer = observer;
    this.scheduler = clock.scheduler();
    this.mailbox = new Mailbox(scheduler::nanoTime);
    var recovered = settings.recovered();
    require(
        (log != null) == recovered.kind().isLogged(),
        "a log must be given exactly when the settings require one");
    var code = settings.custom();
    this.custom = code == null ? null : new StoppableRule(code);
    this.loop =
        custom == null
            ? new SerialLoop(scheduler, this::runOne, mailbox::hasItems)
            : new SerialLoop(scheduler, this::runOne, scheduler::spawn);
    var core =
        new NodeCore(
            custom == null ? settings : settings.with(custom),
            new SplittableRandom(seed),
            clock.nowNanos());
    this.log =
        new LogWriter(
            log,
            settings.actor(),
            recovered.state(),
            new SystemClock(scheduler),
            settings.bug() == InjectedBug.EARLY_ACK
                ? LogWriter.EARLY_ACK_DELAY_NANOS
                : LogWriter.REMOTE_DELAY_NANOS,
            new LogOwner(),
            scheduler::spawn);
    this.executor = new EffectExecutor(core, transport, clock, observer, this.log);
    this.operations = new OperationQueue(settings.rule(), executor, mailbox);
    this.quorums = new QuorumRequests(new QuorumHost(executor, operations, clock, this::put));
    this.timer = new WakeTimer(clock, this::wake);
  }

  /// Creates and starts a node that needs to know only its peers.
  public static NodeRunner start(
      NodeSettings settings,
      List<PeerAddress> peers,
      Transport transport,
      Clock clock,
      NodeObserver observer,
      long seed,
      @Nullable Log log) {
    var runner = new NodeRunner(settings, transport, clock, observer, seed, log);
    runner.offer(new Event.PeersLearned(peers));
    runner.start();
    return runner;
  }

  /// Starts the node. It handles the events offered so far before any timer, message or request.
  public void start() {
    mailbox.offer(new MailboxItem.Barrier(configured));
    transport.start(new MailboxReceiver(mailbox, loop, observer));
    isStarted = true;
    loop.run();
  }

  public NodeSettings settings() {
    return settings;
  }

  /// Submits operations. The future completes once the operations have been logged (if there is a
  /// log), published and submitted for broadcast. If the operations fail, the future still
  /// completes normally. It completes exceptionally only on an internal error.
  ///
  /// A versioned counter applies up to [OperationQueue#MAX_VERSIONED_OPERATIONS] operations one by
  /// one and stops at the first one that is refused.
  ///
  /// Callbacks attached to the future are allowed to block, because the future either is already
  /// complete or completes on a new virtual thread.
  public CompletableFuture<Outcome> operate(long increments, long decrements) {
    return detached(submit(increments, decrements));
  }

  private CompletableFuture<Outcome> detached(CompletableFuture<Outcome> answer) {
    return answer.isDone() ? answer : answer.whenCompleteAsync((_, _) -> {}, scheduler::spawn);
  }

  /// Submits one operation, at `timeMillis` on the node's clock. Otherwise like the other overload.
  public CompletableFuture<Outcome> operate(Operation operation, long timeMillis) {
    require(settings.rule().allows(operation), "the rule must allow the operation");
    var tally = operation.tally();
    var update =
        settings.rule().isStateBasedCounter() ? null : new Event.Apply(operation, timeMillis);
    return detached(
        submit(
            new QueuedOperation(
                tally.increments(), tally.decrements(), update, new CompletableFuture<>())));
  }

  /// Like [#operate], but the future's callbacks run on the node's event loop and must not block.
  CompletableFuture<Outcome> submit(long increments, long decrements) {
    require(increments >= 0 && decrements >= 0, "operation counts must not be negative");
    require(settings.rule().isStateBasedCounter(), "only a state-based counter takes batches");
    return submit(new QueuedOperation(increments, decrements, null, new CompletableFuture<>()));
  }

  private CompletableFuture<Outcome> submit(QueuedOperation operation) {
    if (operations.put(operation)) {
      loop.run();
    }
    return operation.answer();
  }

  /// Sets the N replicas of quorum requests, including this node. If the set changes, requests that
  /// are waiting for replicas end as [QuorumOutcome.Unconfirmed].
  public void setReplicas(List<PeerAddress> replicas) {
    setReplicas(new Event.ReplicasChanged(ReplicaSet.of(replicas)));
  }

  /// Changes the replicas for all requests that are submitted after this call.
  public void setReplicas(Event.ReplicasChanged change) {
    replicaCount = change.replicas().size();
    offer(change);
  }

  /// Takes over the open calls of an earlier node. Call it after [#setReplicas] and before [#call].
  public void inherit(List<PastInput> history, List<QuorumRequests.Inherited> calls) {
    quorums.inherit(calls);
    offer(new Event.RequestsInherited(history));
  }

  /// Returns N, or 0 if the node has no list of replicas.
  public int replicaCount() {
    return replicaCount;
  }

  /// Starts a quorum write or read, as [QuorumRequests#submit] describes. The future's callbacks
  /// run on the node's event loop and must not block.
  public CompletableFuture<QuorumOutcome> call(
      ClientCall call, ConsistencyLevel level, long timeoutNanos, ClientCall.Listener listener) {
    return quorums.submit(call, level, timeoutNanos, listener);
  }

  /// Applies operations like [#operate], then waits until `level` replicas have them. See [#call].
  public CompletableFuture<QuorumOutcome> write(
      long increments, long decrements, ConsistencyLevel level, long timeoutNanos) {
    var write = new ClientCall.Write(increments, decrements);
    return call(write, level, timeoutNanos, ClientCall.Listener.NONE);
  }

  /// Reads from `level` replicas. See [#call].
  public CompletableFuture<QuorumOutcome> read(ConsistencyLevel level, long timeoutNanos) {
    return call(new ClientCall.Read(), level, timeoutNanos, ClientCall.Listener.NONE);
  }

  /// See [QuorumRequests#timeOutOldest].
  public void timeOutOldest() {
    quorums.timeOutOldest();
  }

  /// Returns the number of quorum requests that have not completed.
  public int pendingQuorums() {
    return quorums.pending();
  }

  /// Queues an event, which must not be an operation, a quorum request or the result of a log
  /// write.
  public void offer(Event event) {
    require(
        !(event instanceof Event.Operate
            || event instanceof Event.Apply
            || event instanceof Event.ConfirmWrite
            || event instanceof Event.Read
            || event instanceof Event.Cancel
            || event instanceof Event.Persisted
            || event instanceof Event.PersistFailed),
        "requests have their own methods, and log results are internal");
    if (event instanceof Event.PeersLearned(var peers)) {
      transport.configured(peers);
    } else if (event instanceof Event.PeersListed(var peers)) {
      transport.listed(peers);
    }
    put(new MailboxItem.Notice(event));
  }

  /// Returns [NodeCore#state] as of the last step.
  public ReplicaState state() {
    return executor.published().state();
  }

  /// Returns the node's peers, or the last known peer list if the node is too busy to answer.
  public List<PeerStatus> peers() {
    return loop.isOwnedByThisThread() ? executor.peers() : peers.read(loop::run);
  }

  /// Estimates the outgoing bytes queued for slow peers.
  public long waitingBytes() {
    return transport.waitingBytes();
  }

  /// Whether no event is queued or in progress. An operation may be waiting for the disk.
  public boolean isBetweenEvents() {
    return loop.isIdle();
  }

  /// Whether no event or operation is queued or in progress.
  public boolean isIdle() {
    return loop.isIdle() && operations.isIdle();
  }

  /// Whether the node [is idle][#isIdle], and no answer to a quorum request waits for the disk.
  public boolean isSettled() {
    // In this order, because the step that ends a log write may still be sending.
    return !executor.published().isPersisting() && isIdle();
  }

  /// Waits until all currently queued events are handled. Returns false on timeout. If called from
  /// the node's event loop, this method returns false without waiting.
  public boolean awaitHandled(long limitNanos) {
    if (loop.isIdle()) {
      return true;
    }
    if (loop.isOwnedByThisThread()) {
      return false;
    }
    var reached = new CompletableFuture<Boolean>();
    put(new MailboxItem.Barrier(reached));
    return scheduler.await(reached, Duration.ofNanos(limitNanos));
  }

  public boolean isRunning() {
    return stopReason.get() == null;
  }

  /// Stops the node gracefully. Finishes the pending commit, refuses queued operations and writes a
  /// final snapshot. Queued messages may still be sent. Waits about 3 seconds at most for the disk.
  /// Idempotent.
  @Override
  public void close() {
    if (isRunning() && !loop.isOwnedByThisThread() && !operations.finish(COMMIT_TIMEOUT_NANOS)) {
      LOG.warn("{} stops before its last updates are logged", settings.actor().name());
    }
    stop(
        Detail.of("node.has_stopped", settings.actor().name()),
        transport::close,
        () -> log.close(executor.published().actor(), executor.published().state()));
  }

  /// Logs the updates from peers now instead of after their delay. Returns false on timeout.
  public boolean flushLog() {
    isLogDue = true;
    loop.run();
    return loop.awaitIdle(EVENT_TIMEOUT_NANOS) && log.awaitIdle(LogWriter.CLOSE_TIMEOUT_NANOS);
  }

  /// Postpones the log's delayed writes until they are released.
  public void holdLog(boolean isHeld) {
    isLogHeld = isHeld;
  }

  /// Simulates a process crash: resets the sockets and starts no further log write. Operations that
  /// are being logged get an unknown outcome, and open quorum requests end before this returns.
  /// Waits up to 2 seconds for the log to be unlocked. Idempotent.
  public void crash() {
    stop(Detail.of("node.has_crashed", settings.actor().name()), transport::abort, log::abandon);
  }

  private void stop(Detail reason, Runnable endTransport, Runnable endLog) {
    if (!stopReason.compareAndSet(null, reason)) {
      return;
    }
    if (custom != null) {
      custom.stop(reason);
    }
    boolean isBetweenEvents = loop.awaitIdle(EVENT_TIMEOUT_NANOS);
    if (!isBetweenEvents && !loop.isOwnedByThisThread()) {
      LOG.warn("{} stops while it is still handling an event", settings.actor().name());
    }
    observer.stopped();
    endTransport.run();
    loop.run();
    if (isBetweenEvents) {
      // Another thread, such as that of a closing socket, may be the one that ends the requests.
      loop.awaitIdle(EVENT_TIMEOUT_NANOS);
    }
    endLog.run();
  }

  private void put(MailboxItem item) {
    mailbox.offer(item);
    loop.run();
  }

  private void wake() {
    isWakeDue = true;
    loop.run();
  }

  /// Handles one event and returns whether there may be another.
  private boolean runOne() {
    try {
      peers.answer(executor::peers);
      var reason = stopReason.get();
      return reason == null ? isStarted && handleOne() : discardOne(reason);
    } catch (RuntimeException | Error broken) {
      fail(broken);
      return true;
    }
  }

  private boolean handleOne() {
    while (!configured.isDone()) {
      mailbox.admit();
      mailbox.serve(this::handle);
    }
    if (isWakeDue) {
      isWakeDue = false;
      timer.cancel();
      executor.tickIfDue();
      return true;
    }
    if (executor.tickIfOverdue()) {
      return true;
    }
    var answered = logAnswer;
    if (answered != null) {
      logAnswer = null;
      operations.resume(answered);
      return true;
    }
    if (isLogDue) {
      isLogDue = false;
      if (isLogHeld) {
        log.cancelTimer(); // the idle loop sets it again
      } else {
        executor.logRemoteUpdates();
      }
      return true;
    }
    mailbox.admit();
    var hasServed = quorums.serve();
    var hasBegun = operations.begin();
    if (mailbox.serve(this::handle)) {
      return true;
    }
    if (hasServed) {
      return true;
    }
    timer.armFor(executor.nextWakeNanos());
    executor.onIdle();
    return hasBegun;
  }

  private void handle(MailboxItem.Scheduled item) {
    switch (item) {
      case MailboxItem.Arrival(var id, var frame, _) ->
          executor.step(new Event.FrameReceived(frame.sender(), frame.message()), id);
      case MailboxItem.Notice(var event) -> executor.step(event, null);
      case MailboxItem.Barrier barrier -> barrier.passed();
    }
  }

  private boolean discardOne(Detail reason) {
    timer.cancel();
    log.cancelTimer();
    mailbox.admit();
    operations.discard(reason);
    quorums.discard(reason);
    return mailbox.serve(this::discard) || mailbox.hasItems();
  }

  private void discard(MailboxItem.Scheduled item) {
    switch (item) {
      case MailboxItem.Arrival(var id, var frame, _) ->
          observer.frameDropped(id, frame.sender(), LossReason.NODE_DOWN);
      case MailboxItem.Notice _ -> {}
      case MailboxItem.Barrier barrier -> barrier.passed();
    }
  }

  /// Reports an internal error and stops the node, so that the failure is visible to users.
  private void fail(Throwable broken) {
    try {
      LOG.error("{} stops: a step failed", settings.actor(), broken);
      observer.failed(broken);
    } finally { // even logging can fail when memory is exhausted
      stop(
          Detail.of("node.has_failed", settings.actor().name(), Detail.messageOf(broken)),
          transport::abort,
          log::abandon);
    }
  }

  private final class LogOwner implements LogWriter.Owner {
    @Override
    public void commitFinished(Event answer) {
      logAnswer = answer;
      loop.run();
    }

    @Override
    public void failed(Throwable cause) {
      fail(cause);
    }

    @Override
    public void flushDue() {
      isLogDue = true;
      loop.run();
    }

    @Override
    public void logged(ActorId actor, CounterState changed) {
      observer.logged(actor, changed);
    }
  }

  private record MailboxReceiver(Mailbox mailbox, SerialLoop loop, NodeObserver observer)
      implements Transport.Receiver {
    @Override
    public void frameReceived(FrameId id, Frame frame) {
      if (mailbox.offerFrame(new MailboxItem.Arrival(id, frame))) {
        loop.run();
      } else {
        observer.frameDropped(id, frame.sender(), LossReason.MAILBOX_FULL);
      }
    }

    @Override
    public void peerUnreachable(PeerAddress peer, Detail reason) {
      offer(new Event.PeerUnreachable(peer, reason));
    }

    @Override
    public void linkOpened(PeerAddress peer) {
      offer(new Event.LinkOpened(peer));
    }

    @Override
    public void aliasFound(PeerAddress alias, PeerAddress name) {
      offer(new Event.PeerRenamed(alias, name));
    }

    @Override
    public void connectionOpened(PeerAddress peer) {
      offer(new Event.ConnectionOpened(peer));
    }

    @Override
    public void connectionLost(PeerAddress peer) {
      offer(new Event.ConnectionLost(peer));
    }

    @Override
    public void sendingEnded(PeerAddress peer) {
      offer(new Event.IncomingEnded(peer));
    }

    private void offer(Event event) {
      mailbox.offer(new MailboxItem.Notice(event));
      loop.run();
    }
  }
}
