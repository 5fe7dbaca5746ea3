package hearsay.engine.node;

import static hearsay.engine.node.Nodes.INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A stranger's word is believed, as long as nodes can't prove who they are. But it is added to
/// what was counted, and makes nothing count twice.
@Tag("long")
class StrangersClaimsTest {
  private static final int NODES = 3;
  private static final int STRANGER = 9;
  private static final int MOST_CLAIMED = 50;

  private final Map<ActorId, Tally> acknowledged = new HashMap<>();
  private final Map<ActorId, Tally> claimed = new HashMap<>();
  private Random random = new Random();

  @ParameterizedTest
  @EnumSource(names = {"NONE", "LOG"})
  void eachAcknowledgedOperationCountsOnceWhateverAStrangerClaims(RecoveredState.Kind kind) {
    for (long seed = 0; seed < 100; seed++) {
      random = new Random(seed);
      acknowledged.clear();
      claimed.clear();
      var cluster = start(kind);

      for (int i = 0; i < 40; i++) {
        int node = 1 + random.nextInt(NODES);
        switch (random.nextInt(4)) {
          case 0 -> claim(cluster, node);
          case 1 -> cluster.run(random.nextLong(3 * INTERVAL));
          default -> count(cluster, node);
        }
      }
      cluster.run(5_000 * INTERVAL);

      assertCountedOnce(cluster, "seed %d".formatted(seed));
    }
  }

  private Neighbours start(RecoveredState.Kind kind) {
    var memory = new RecoveredState(PnCounter.empty(), kind, true);
    var nodes =
        IntStream.rangeClosed(1, NODES)
            .mapToObj(i -> Nodes.settings(i, Rule.PN).with(memory))
            .map(settings -> new NodeCore(settings, new Random(random.nextLong()), 0))
            .toList();
    var cluster = new Neighbours(nodes, (node, effects) -> {});
    cluster.meet();
    return cluster;
  }

  private void count(Neighbours cluster, int node) {
    var actor = cluster.node(node).actor();
    var tally = new Tally(random.nextInt(10), random.nextInt(10));
    cluster.step(node, new Event.Operate(tally.increments(), tally.decrements()));
    acknowledged.merge(
        actor,
        tally,
        (a, b) -> new Tally(a.increments() + b.increments(), a.decrements() + b.decrements()));
  }

  /// Anything about anybody, to anybody.
  private void claim(Neighbours cluster, int node) {
    var actors = new ArrayList<>(List.of(new ActorId("invented", random.nextInt(3))));
    IntStream.rangeClosed(1, NODES).forEach(i -> actors.add(cluster.node(i).actor()));
    var actor = actors.get(random.nextInt(actors.size()));
    var tally = new Tally(random.nextInt(MOST_CLAIMED), 1 + random.nextInt(MOST_CLAIMED));
    claimed.merge(actor, tally, Tally::max);
    cluster.tell(node, STRANGER, new Message.Delta(PnCounter.of(actor, tally)));
  }

  private void assertCountedOnce(Neighbours cluster, String when) {
    var state = (PnCounter) cluster.node(1).state();
    for (int i = 2; i <= NODES; i++) {
      assertThat(cluster.node(i).state()).as(when).isEqualTo(state);
    }
    state.forEach((actor, tally) -> {
      var counted = acknowledged.getOrDefault(actor, Tally.ZERO);
      var atMost = counted.max(claimed.getOrDefault(actor, Tally.ZERO));
      assertThat(atMost.covers(tally)).as("%s: %s is %s", when, actor, tally).isTrue();
    });
    acknowledged.forEach(
        (actor, counted) -> assertThat(state.tally(actor).covers(counted)).as(when).isTrue());
  }
}
