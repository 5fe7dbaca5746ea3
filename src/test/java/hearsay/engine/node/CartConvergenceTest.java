package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Random runs in virtual time, with loss, duplication, reordering, cuts, restarts and wrong
/// clocks.
@Tag("long")
class CartConvergenceTest {
  private static final int SEEDS = 25;
  private static final int ACTIONS = 60;

  private record Written(Update update, PnCounter seen) {}

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void nodesConvergeWithoutLosingSurvivingUpdates(Rule rule) {
    for (int seed = 0; seed < SEEDS; seed++) {
      int size = seed == 0 ? 12 : 2 + seed % 4;
      var cluster = new SimulatedCluster(rule, size, seed, (a, b) -> size < 5 || (a - b) % 2 != 0);
      cluster.loss = 0.3;
      cluster.duplication = 0.3;
      cluster.maxLatencyNanos = INTERVAL;
      var written = act(cluster, new Random(seed));
      var surviving =
          IntStream.rangeClosed(1, size)
              .mapToObj(node -> cluster.core(node).state().history())
              .reduce(PnCounter.empty(), PnCounter::merge);

      cluster.healAll();
      cluster.runUntil(cluster::isConverged, 1_000 * INTERVAL);

      var first = (CartState) cluster.core(1).state();
      assertThat(IntStream.rangeClosed(1, size).mapToObj(node -> cluster.core(node).state()))
          .as("seed %d", seed)
          .containsOnly(first);
      assertThat(first.history().covers(surviving)).as("seed %d", seed).isTrue();
      assertThat(first.version()).as("seed %d", seed).isPositive();
      if (rule == Rule.OR_SET) {
        assertThat(first.items()).as("seed %d", seed).isEqualTo(expected(written, first.history()));
      }
    }
  }

  private static List<Written> act(SimulatedCluster cluster, Random random) {
    var written = new ArrayList<Written>();
    for (int i = 0; i < ACTIONS; i++) {
      int node = 1 + random.nextInt(cluster.size());
      switch (random.nextInt(10)) {
        case 0 -> {
          cluster.crash(node);
          cluster.start(node);
        }
        case 1 -> cluster.cut(node, 1 + random.nextInt(cluster.size()));
        case 2 -> cluster.healAll();
        default -> {
          var item = Item.values()[random.nextInt(Item.values().length)];
          var operation =
              random.nextBoolean() ? new Operation.Add(item) : new Operation.Remove(item);
          var event = new Event.Apply(operation, cluster.nowNanos / MILLIS - 500L * node);
          Nodes.facts(NodeObservation.OperationsApplied.class, cluster.step(node, event))
              .forEach(done -> written.add(new Written(done.update(), done.before().history())));
        }
      }
      cluster.run(random.nextLong(INTERVAL));
    }
    return written;
  }

  /// Returns the items with an add that no remove has seen, among the updates in `history`.
  private static Set<Item> expected(List<Written> written, PnCounter history) {
    var known = written.stream().filter(each -> each.update().isIn(history)).toList();
    var items = new ArrayList<Item>();
    for (var add : known) {
      if (add.update().operation() instanceof Operation.Add(var item)
          && known.stream()
              .filter(other -> other.update().operation().equals(new Operation.Remove(item)))
              .noneMatch(remove -> add.update().isIn(remove.seen()))) {
        items.add(item);
      }
    }
    return Item.setOf(items);
  }
}
