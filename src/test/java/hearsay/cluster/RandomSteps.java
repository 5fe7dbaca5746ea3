package hearsay.cluster;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.InFlightMessage;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// Takes random steps that are possible on a cluster.
record RandomSteps(Cluster cluster, SplittableRandom random) {
  void takeOne() throws IOException {
    var now = cluster.journal().latest();
    var node = any(cluster.nodes());
    var other = any(cluster.nodes());
    int choice = random.nextInt(40);
    if (choice < 20 && !now.waiting().isEmpty()) {
      onMessage(any(now.waiting()), choice);
    } else if (!cluster.isRunning(node)) {
      take(choice % 3 == 0 ? new Step.Erase(node) : new Step.Restart(node));
    } else {
      change(node, other, choice < 20 ? 20 + choice % 8 : choice);
    }
  }

  /// Takes a step that makes timing or chance matter.
  void disturb() throws IOException {
    var update =
        cluster.settings().rule().type().isCounter()
            ? Operation.of(1)
            : new Operation.Add(Item.MILK);
    take(
        switch (random.nextInt(5)) {
          case 0 -> new Step.Lose(0.3, Set.of());
          case 1 -> new Step.SetManual(!cluster.manual().isOn());
          case 2 -> new Step.Round(null);
          default ->
              new Step.Together(
                  cluster.nodes().stream().collect(Collectors.toMap(node -> node, _ -> update)),
                  null);
        });
  }

  private void onMessage(InFlightMessage message, int choice) throws IOException {
    var to = message.link().to();
    take(
        choice < 2
            ? new Step.Duplicate(message.name(), to)
            : choice < 3 || !cluster.isRunning(to)
                ? new Step.Drop(message.name(), to)
                : new Step.Deliver(message.name(), to));
  }

  private void change(String node, String other, int choice) throws IOException {
    var settings = cluster.settings();
    var rule = settings.rule();
    var link = new Link(node, other);
    boolean isLinked = cluster.links().contains(link);
    switch (choice) {
      case 25, 26, 27, 28 -> {
        if (rule.isStateBasedCounter()) {
          take(new Step.Read(node));
        } else if (rule.type().hasClocks()) {
          take(new Step.SetClock(node, random.nextInt(-60, 60) * 1_000L));
        }
      }
      case 29, 30 -> {
        if (isLinked
            && cluster.manual().isOn()
            && !rule.isOperationBased()
            && cluster.isRunning(other)) {
          take(new Step.Send(node, "m" + cluster.manual().nextMessageNumber(), List.of(other)));
        }
      }
      case 31, 32 -> take(isLinked ? new Step.Cut(Set.of(link)) : new Step.Isolate(node));
      case 33 -> take(new Step.Heal(Set.of()));
      case 34, 35 -> {
        if (settings.isLogged()) { // otherwise, timing decides which merged updates are on disk
          update(node);
        }
        take(new Step.Crash(node));
      }
      case 36 -> take(new Step.Join(1, null));
      case 37 ->
          take(cluster.nodes().size() > 2 ? new Step.Leave(List.of(node)) : new Step.Join(1, null));
      case 38 -> take(new Step.Rewire(Topology.parse(any(List.of("mesh", "line", "star")))));
      case 39 -> {
        if (rule == Rule.PN) {
          take(new Step.Amnesia(random.nextBoolean()));
        }
      }
      default -> update(node);
    }
  }

  private void update(String node) throws IOException {
    Operation operation =
        switch (cluster.state(node)) {
          case CartState cart when !cart.items().isEmpty() && random.nextInt(3) == 0 ->
              new Operation.Remove(cart.items().iterator().next());
          case CartState _ ->
              new Operation.Add(Item.parse(any(List.of("milk", "eggs", "bread"))).orElseThrow());
          case CounterState _ -> Operation.of(random.nextInt(3) == 0 ? -1 : 1);
        };
    take(new Step.Operate(node, operation, null));
  }

  private void take(Step step) throws IOException {
    StepRunner.perform(cluster, step);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
