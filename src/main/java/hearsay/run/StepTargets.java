package hearsay.run;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// The clusters that take a step: the main one, and during a comparison a second one. A step means
/// the same on both, or is refused with the reason, so both journals list the same steps. Its
/// methods block, so they belong in a [RunController.Action].
public final class StepTargets {
  private static final Texts TEXTS = Texts.of(StepTargets.class);

  private final List<Engine> engines;

  StepTargets(List<Engine> engines) {
    this.engines = List.copyOf(engines);
  }

  public Engine main() {
    return engines.getFirst();
  }

  public List<Engine> all() {
    return engines;
  }

  /// The main cluster's present state.
  public ClusterSnapshot latest() {
    return main().journal().latest();
  }

  /// See [Cluster#holdLateLogs].
  void holdLateLogs(boolean isHeld) {
    for (var engine : engines) {
      if (engine instanceof Cluster cluster) {
        cluster.holdLateLogs(isHeld);
      }
    }
  }

  public String nextMessageName() {
    alignMessageNames();
    return "m" + main().asCluster().manual().nextMessageNumber();
  }

  /// Takes a step, and returns why a node refused or failed it, if one did.
  ///
  /// @throws IllegalArgumentException if the step is not possible, with a message for the user
  public Optional<Detail> take(Step step) throws IOException {
    return start(step).join();
  }

  /// Takes a step that depends on each side's links or messages.
  public void takeEach(Function<Engine, Step> stepOf) throws IOException {
    var _ = start(engines.stream().map(stepOf).toList()).join();
  }

  /// Like [#take], but does not wait for an update in automatic mode.
  CompletableFuture<Optional<Detail>> start(Step step) throws IOException {
    return start(Collections.nCopies(engines.size(), withSharedTime(step)));
  }

  private CompletableFuture<Optional<Detail>> start(List<Step> steps) throws IOException {
    if (engines.size() == 1) {
      return StepRunner.start(main(), steps.getFirst());
    }
    var other = engines.getLast();
    alignMessageNames();
    for (int side = 0; side < engines.size(); side++) {
      check(steps.get(side), engines.get(side), engines.get(1 - side));
    }
    long begin = main().journal().end();
    long otherBegin = other.journal().end();
    var first = StepRunner.start(main(), steps.getFirst());
    CompletableFuture<Optional<Detail>> second;
    try {
      second = StepRunner.start(other, steps.getLast());
    } catch (IOException | IllegalArgumentException failure) {
      second = CompletableFuture.failedFuture(failure);
    }
    return first
        .thenCombine(second, (one, two) -> one.or(() -> two))
        .whenComplete((_, _) -> {
          catchUp(main(), begin, other, otherBegin);
          catchUp(other, otherBegin, main(), begin);
        });
  }

  /// Gives an update the same timestamp on both sides.
  private Step withSharedTime(Step step) {
    long millis = engines.stream().mapToLong(Engine::nextClockMillis).max().orElseThrow();
    return switch (step) {
      case Step.Operate it when it.clockMillis() == null ->
          new Step.Operate(it.node(), it.operation(), millis);
      case Step.Together it when it.clockMillis() == null ->
          new Step.Together(it.operations(), millis);
      case Step _ -> step;
    };
  }

  /// Refuses a step that `side` could take, but that would mean something else on `other`.
  private static void check(Step step, Engine side, Engine other) {
    var here = side.journal().latest();
    var there = other.journal().latest();
    for (var update : step.updates()) {
      ClusterSettings.checkUpdate(here.rule(), update.operation());
      if (update.operation() instanceof Operation.Remove(var item)
          && shows(here, update.node(), item) != shows(there, update.node(), item)) {
        throw refusal("sides.item", update.node(), CartNames.item(item));
      }
    }
    switch (step) {
      case Step.OnMessage it -> checkWaiting(it.message(), it.to(), here, there);
      case Step.DeliverCopy it -> checkWaiting(it.message(), it.to(), here, there);
      case Step.Send _, Step.Merge _ when !here.rule().sendsStates() ->
          throw refusal("sides.state");
      case Step.Send it -> it.receivers().forEach(to -> checkLink(new Link(it.node(), to), here));
      case Step.Cut(var links) -> links.forEach(link -> checkLink(link, here));
      case Step.Heal(var links) -> links.forEach(link -> checkLink(link, here));
      case Step.OnDiscovery _ -> Feature.DISCOVERY.require(here.rule());
      case Step.Rewire _ when !here.topology().equals(there.topology()) ->
          throw refusal("sides.setting");
      case Step.SetConsistency _ when !here.consistency().equals(there.consistency()) ->
          throw refusal("sides.setting");
      case Step.SetGossip _ when !here.rounds().mode().equals(there.rounds().mode()) ->
          throw refusal("sides.setting");
      case Step.SetGossip(var mode) ->
          ClusterSettings.gossipRefusal(mode, here)
              .ifPresent(reason -> {
                throw new IllegalArgumentException(reason);
              });
      case Step _ -> {}
    }
  }

  private static boolean shows(ClusterSnapshot cluster, String node, Item item) {
    return switch (cluster.node(node).map(NodeSnapshot::state).orElse(null)) {
      case CartState cart -> cart.items().contains(item);
      case CounterState _ -> false;
      case null -> false;
    };
  }

  private static void checkWaiting(
      String message, String to, ClusterSnapshot here, ClusterSnapshot there) {
    if (!waiting(here, message, to).equals(waiting(there, message, to))) {
      throw refusal("sides.message", message, to);
    }
  }

  /// Returns the link on which a message waits for a node.
  public static Optional<Link> waiting(ClusterSnapshot cluster, String message, String to) {
    return cluster.waiting().stream()
        .filter(it -> message.equals(it.name()) && it.link().to().equals(to))
        .map(InFlightMessage::link)
        .findFirst();
  }

  private static void checkLink(Link link, ClusterSnapshot side) {
    if (side.link(link).isEmpty()) {
      throw refusal("sides.link", NodeNames.undirected(link));
    }
  }

  private static IllegalArgumentException refusal(String key, Object... arguments) {
    return new IllegalArgumentException(TEXTS.get(key, arguments));
  }

  /// One side may send messages that the other does not. The other skips their names, so that a
  /// name always stands for messages of the same step.
  private void alignMessageNames() {
    if (engines.getFirst() instanceof Cluster one && engines.getLast() instanceof Cluster other) {
      one.manual().alignNames(other.manual());
      other.manual().alignNames(one.manual());
    }
  }

  /// Lists a step also for a side whose node has refused it, which no check can foresee.
  private static void catchUp(Engine side, long begin, Engine other, long otherBegin) {
    if (stepSince(side, begin).isEmpty()) {
      stepSince(other, otherBegin)
          .ifPresent(step -> side.journal().append(new JournalEvent.Stepped(step, begin)));
    }
  }

  static Optional<Step> stepSince(Engine side, long begin) {
    for (var entry : side.journal().read(begin, Integer.MAX_VALUE)) {
      if (entry.event() instanceof JournalEvent.Stepped(var step, long from) && from >= begin) {
        return Optional.of(step);
      }
    }
    return Optional.empty();
  }
}
