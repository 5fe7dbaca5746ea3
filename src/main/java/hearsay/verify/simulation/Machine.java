package hearsay.verify.simulation;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.QuorumStatus;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.ClientCall;
import hearsay.engine.runtime.Outcome;
import hearsay.engine.runtime.QuorumRequests;
import hearsay.journal.event.JournalEvent;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A simulated host that runs one node with a drifting clock and a virtual disk.
final class Machine {
  static final int FIRST_PORT = 20_001;

  /// Mailbox capacity of a stalled node, smaller than the capacity of a production mailbox.
  private static final int MAX_WAITING = 64;

  private final String name;
  private final int number;
  private final PeerAddress address;
  private final VirtualWorld world;
  private final SplittableRandom random;
  private final double clockRate;
  private final MachineLog log;
  private final QuorumRequests requests = new QuorumRequests(new Host());
  private final ArrayDeque<QuorumStatus> statuses = new ArrayDeque<>();
  private final QuorumClient client;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  private final ArrayDeque<Operation> pendingOperations = new ArrayDeque<>();

  private final Set<PeerAddress> deadPeers = new HashSet<>();
  private @Nullable Operation currentOperation;
  private @Nullable NodeCore core;
  private @Nullable ActorId lastActor;
  private int epoch;
  private boolean hasLeft;
  private boolean isHandling;
  private long stalledUntilNanos;
  private long wakeNanos = Long.MAX_VALUE;

  private record Waiting(Event event, @Nullable VirtualFrame cause) {}

  private record Operation(Tally tally, Consumer<Outcome> onReply) {}

  /// Creates the host of the node with the given number. Node numbers start at 1.
  Machine(VirtualWorld world, int number) {
    var settings = world.settings();
    this.world = world;
    this.number = number;
    this.name = "n" + number;
    this.address = new PeerAddress("127.0.0.1", FIRST_PORT + number - 1);
    this.random = new SplittableRandom(settings.seed() * 31 + number).split();
    this.clockRate = 1 + settings.maxDrift() * (2 * random.nextDouble() - 1);
    this.log = new MachineLog(world, this, random.nextLong());
    this.client = new QuorumClient(world, name, requests);
  }

  String name() {
    return name;
  }

  int number() {
    return number;
  }

  PeerAddress address() {
    return address;
  }

  /// Returns a number that increases on every start and stop, so that stale events can be detected.
  int epoch() {
    return epoch;
  }

  boolean isRunning() {
    return core != null;
  }

  boolean isIdle() {
    return core == null
        || (pendingOperations.isEmpty() && !core.isPersisting() && requests.pending() == 0);
  }

  boolean hasLeft() {
    return hasLeft;
  }

  CounterState state() {
    return running().state().asCounter();
  }

  ActorId actor() {
    return running().actor();
  }

  MachineLog log() {
    return log;
  }

  QuorumRequests requests() {
    return requests;
  }

  QuorumClient client() {
    return client;
  }

  private NodeCore running() {
    return requireNonNull(core);
  }

  /// Starts the node, or returns false if its log is unusable.
  ///
  /// @param first the initial state, used only on the first start
  boolean start(List<PeerAddress> peers, CounterState first) {
    var settings = world.settings();
    boolean isNew = epoch == 0;
    var newActor = new ActorId(name, random.nextLong());
    var known = isNew ? first : RecoveredState.empty(settings.rule());
    var memory = new RecoveredState(known, RecoveredState.Kind.NONE, true);
    var actor = newActor;
    if (settings.isLogged()) {
      if (!log.open(newActor, known.asCounter())) {
        return false;
      }
      actor = log.actor();
      memory = new RecoveredState(log.state(), RecoveredState.Kind.LOG, actor.equals(newActor));
    }
    if (isAmnesiac() && lastActor != null) {
      actor = lastActor;
      memory = new RecoveredState(known, RecoveredState.Kind.AMNESIA);
      world.invariants().restartedWithAmnesia(actor, world.network().mergedState());
    }
    lastActor = actor;
    epoch++;
    var own =
        new NodeSettings(
            actor,
            address,
            settings.rule(),
            settings.syncIntervalNanos(),
            NodeSettings.DEFAULT_FANOUT,
            NodeSettings.DEFAULT_MAX_SYNC_PEERS,
            memory,
            settings.bug(),
            null);
    core = new NodeCore(own, new SplittableRandom(random.nextLong()), nowNanos());
    stalledUntilNanos = 0;
    wakeNanos = Long.MAX_VALUE;
    var state = memory.state();
    var as = actor;
    world.recorder().add(() -> new JournalEvent.NodeStarted(name, address, as, state, false));
    if (memory.kind() == RecoveredState.Kind.LOG) {
      log.journalRecovery();
    }
    receive(new Event.PeersLearned(peers), null);
    var replicas = world.network().machines().stream().map(Machine::address).toList();
    receive(new Event.ReplicasChanged(ReplicaSet.of(replicas)), null);
    return true;
  }

  void crash(boolean isPowerLost) {
    if (world.settings().isLogged()) {
      log.crash(running().actor(), running().state().asCounter(), isPowerLost);
    } else {
      world.stateLost(name);
    }
    end();
    world.recorder().add(() -> new JournalEvent.NodeCrashed(name));
    if (isPowerLost) {
      recordFault(Detail.of("card.power"));
    }
  }

  /// Records an injected fault in the journal. A real node would be unable to report such a fault.
  void recordFault(Detail what) {
    world.recorder().add(() -> new JournalEvent.Warned(name, what));
  }

  void leave() {
    hasLeft = true;
    world.stateLost(name);
    end();
    world.recorder().add(() -> new JournalEvent.NodeRemoved(name));
  }

  private void end() {
    epoch++;
    core = null;
    waiting.forEach(item -> lose(item.cause, Detail.of("down")));
    waiting.clear();
    var down = Detail.of("down");
    if (currentOperation != null) {
      currentOperation.onReply.accept(new Outcome.Unknown(down));
    }
    currentOperation = null;
    var refused = new Outcome.Refused(Outcome.Cause.STOP, down);
    pendingOperations.forEach(operation -> operation.onReply.accept(refused));
    pendingOperations.clear();
    requests.discard(down);
    world.network().down(this);
  }

  private void lose(@Nullable VirtualFrame flight, Detail reason) {
    if (flight != null) {
      world.network().lose(flight, reason);
    }
  }

  void operate(long increments, long decrements) {
    world.recorder().clicked(name, increments, decrements);
    submit(increments, decrements, _ -> {});
  }

  /// Queues operations. A versioned counter handles them one at a time.
  ///
  /// @param onReply receives the local outcome, which does not involve other replicas
  private void submit(long increments, long decrements, Consumer<Outcome> onReply) {
    if (Counters.isPn(world.settings().rule())) {
      pendingOperations.add(new Operation(new Tally(increments, decrements), onReply));
    } else {
      for (long i = 0; i < increments + decrements; i++) {
        var single = i < increments ? new Tally(1, 0) : new Tally(0, 1);
        pendingOperations.add(new Operation(single, onReply));
      }
    }
    drain();
  }

  void stall(long nanos) {
    recordFault(Detail.of("card.stalled", nanos / 1_000_000));
    stalledUntilNanos = Math.max(stalledUntilNanos, world.eventQueue().nowNanos() + nanos);
    scheduleInEpoch(nanos, this::drain);
  }

  void endStall() {
    stalledUntilNanos = 0;
    drain();
  }

  void scheduleInEpoch(long afterNanos, Runnable action) {
    int now = epoch;
    world
        .eventQueue()
        .after(
            afterNanos,
            () -> {
              if (epoch == now) {
                action.run();
              }
            });
  }

  /// Queues an event for the node. `cause` is the message that triggered the event, or null.
  void receive(Event event, @Nullable VirtualFrame cause) {
    if (cause != null && waiting.size() >= MAX_WAITING) {
      world.coverage().hit(CoveragePoint.QUEUE_FULL);
      lose(cause, Detail.of("mailbox.full"));
      return;
    }
    waiting.add(new Waiting(event, cause));
    drain();
  }

  private void drain() {
    if (isHandling || stalledUntilNanos > world.eventQueue().nowNanos()) {
      return;
    }
    isHandling = true;
    handleWaiting();
    while (!pendingOperations.isEmpty() && currentOperation == null) {
      currentOperation = pendingOperations.remove();
      var tally = currentOperation.tally;
      world.invariants().requested(tally);
      step(new Event.Operate(tally.increments(), tally.decrements()), null);
      handleWaiting();
    }
    isHandling = false;
    scheduleWake();
    if (world.settings().isLogged() && !running().isPersisting()) {
      log.persistWhenIdle(running().actor(), running().state().asCounter());
    }
  }

  private void handleWaiting() {
    serveRequests();
    for (var next = waiting.poll(); next != null; next = waiting.poll()) {
      step(next.event, next.cause);
      serveRequests();
    }
  }

  private void serveRequests() {
    boolean hasMore;
    do {
      hasMore = requests.serve();
    } while (hasMore);
  }

  private void reply(Outcome outcome) {
    var operation = requireNonNull(currentOperation, "a node replied without an operation");
    currentOperation = null;
    if (outcome instanceof Outcome.Acknowledged) {
      world.invariants().acknowledged(actor(), operation.tally, persistsBeforeAck());
    }
    operation.onReply.accept(outcome);
  }

  private long nowNanos() {
    return (long) (world.eventQueue().nowNanos() * clockRate);
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged state is the same instance
  private void step(Event event, @Nullable VirtualFrame cause) {
    var core = running();
    var before = core.state();
    var self = core.actor();
    long nowNanos = nowNanos();
    var effects = core.step(event, nowNanos);
    world.invariants().checkEffectOrder(effects);
    for (var effect : effects) {
      switch (effect) {
        case Effect.Persist(var actor, var promised) ->
            log.commit(actor, promised, core.state().asCounter());
        case Effect.Publish(var observation) -> {
          observe(observation);
          world
              .recorder()
              .observation(name, cause, observation, nowNanos - world.eventQueue().nowNanos());
        }
        case Effect.Acknowledge _ -> reply(new Outcome.Acknowledged(core.state()));
        case Effect.Refuse(var reason) -> reply(new Outcome.Refused(Outcome.Cause.COUNTER, reason));
        case Effect.ReportUnknown(var reason) -> reply(new Outcome.Unknown(reason));
        case Effect.Send _, Effect.Disconnect _ -> {}
      }
    }
    if (core.state() != before) {
      world.invariants().checkChange(name, before.asCounter(), core.state().asCounter());
      if (cause != null && core.actor().equals(self) && !isAmnesiac()) {
        world.invariants().checkMerge(self, before.asCounter(), core.state().asCounter());
      }
    }
    for (var effect : effects) {
      if (effect instanceof Effect.Send(var to, var message)) {
        world.network().send(this, to, message);
      }
    }
  }

  private boolean isAmnesiac() {
    return world.settings().bug() == InjectedBug.AMNESIA;
  }

  private boolean persistsBeforeAck() {
    return world.settings().isLogged() && world.settings().bug() != InjectedBug.EARLY_ACK;
  }

  private void observe(NodeObservation observation) {
    var coverage = world.coverage();
    switch (observation) {
      case NodeObservation.ActorRenewed(var before, var after, _, _) -> {
        coverage.hit(CoveragePoint.ACTOR_RENEWED);
        world.invariants().renewed(before, after, running().state().asCounter());
      }
      case NodeObservation.QuorumChanged(var status) -> statuses.add(status);
      case NodeObservation.OperationsInDoubt _ -> coverage.hit(CoveragePoint.OPERATION_IN_DOUBT);
      case NodeObservation.TreeChanged(_, _, var isEager) when !isEager ->
          coverage.hit(CoveragePoint.TREE_PRUNED);
      case NodeObservation.FrameHandled handled when handled.kind() == MessageKind.GRAFT ->
          coverage.hit(CoveragePoint.TREE_GRAFTED);
      case NodeObservation.PeerChanged(var peer, var state, _) -> {
        if (state == PeerState.GONE) {
          deadPeers.add(peer);
          coverage.hit(CoveragePoint.PEER_GONE);
        } else if (deadPeers.remove(peer)) {
          coverage.hit(CoveragePoint.PEER_BACK);
        }
      }
      case NodeObservation.RoundStarted _ ->
          world
              .invariants()
              .checkPeerCount(name, running().peers().size(), world.network().machines().size());
      case NodeObservation.FrameHandled _,
          NodeObservation.OperationsApplied _,
          NodeObservation.OperationsRefused _,
          NodeObservation.PeerRemoved _,
          NodeObservation.RoundRescheduled _,
          NodeObservation.TreeChanged _,
          NodeObservation.StateFilled _,
          NodeObservation.UselessRounds _,
          NodeObservation.RuleFailed _ -> {}
    }
  }

  private final class Host implements QuorumRequests.Host {
    @Override
    public long nowNanos() {
      return Machine.this.nowNanos();
    }

    @Override
    public @Nullable Detail refusal(ConsistencyLevel level, boolean isWrite) {
      return running().quorumRefusal(level, isWrite);
    }

    @Override
    public void apply(ClientCall.Write write, Consumer<Outcome> onOutcome) {
      submit(write.increments(), write.decrements(), onOutcome);
    }

    @Override
    public void step(Event event) {
      Machine.this.step(event, null);
    }

    @Override
    public @Nullable QuorumStatus pollStatus() {
      return statuses.poll();
    }

    @Override
    public void post(Runnable enqueue) {
      enqueue.run();
      drain();
    }
  }

  private void scheduleWake() {
    long next = running().nextWakeNanos();
    if (next < wakeNanos) {
      wakeNanos = next;
      long atNanos = (long) Math.ceil(next / clockRate) + 1;
      scheduleInEpoch(
          atNanos - world.eventQueue().nowNanos(),
          () -> {
            if (wakeNanos == next) {
              wakeNanos = Long.MAX_VALUE;
              long offNanos = Math.abs(nowNanos() - world.eventQueue().nowNanos());
              if (offNanos > world.settings().syncIntervalNanos()) {
                world.coverage().hit(CoveragePoint.CLOCK_OFF);
              }
              receive(new Event.Tick(), null);
            }
          });
    }
  }
}
