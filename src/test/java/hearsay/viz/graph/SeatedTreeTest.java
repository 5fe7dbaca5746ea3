package hearsay.viz.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.lab.ShownMoment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SeatedTreeTest {
  private static final long REST = SeatedTree.REST_NANOS;

  private final GraphWorld world = GraphWorld.mesh(30);
  private final SeatedTree seated = new SeatedTree();
  private long nanos;
  private long read = world.end();

  /// All of the first so many hear it from one.
  private NewsWays star(String origin, int nodes) {
    var heardFrom = new LinkedHashMap<String, String>();
    world.names.subList(0, nodes).forEach(node -> heardFrom.put(node, origin));
    heardFrom.remove(origin);
    return new NewsWays(origin, Set.of(), heardFrom);
  }

  private boolean after(long passed, NewsWays ways, boolean isLive, boolean isFree) {
    nanos += passed;
    var now = world.snapshot();
    var fresh = world.entriesSince(read);
    read = world.end();
    return seated.follow(new ShownMoment(now, now, fresh, false, isLive, 0, nanos), ways, isFree);
  }

  @Test
  void nodesMoveOnceWhenAllHaveAgreedForAWhile() {
    var ways = star("n1", 30);

    assertThat(after(REST - 1, ways, true, true)).isFalse();
    assertThat(after(1, ways, true, true)).isTrue();
    assertThat(after(REST, ways, true, true)).isFalse();

    assertThat(seated.links(world.snapshot())).hasSize(29).contains(new Link("n1", "n7"));
    assertThat(seated.links(GraphWorld.of(Topology.RANDOM, 30).snapshot())).isEmpty();
  }

  @Test
  void nobodyMovesUnderTheMouseNorInThePastNorJustAfterEither() {
    var ways = star("n1", 30);

    assertThat(after(REST, ways, true, false)).isFalse();
    assertThat(after(REST - 1, ways, true, true)).isFalse();
    assertThat(after(REST, ways, false, true)).isFalse();
    assertThat(after(REST - 1, ways, true, true)).isFalse();
    assertThat(after(1, ways, true, true)).isTrue();
  }

  @Test
  void nobodyMovesWhileNewsSpreads() {
    world.click("n1");

    assertThat(after(REST, star("n1", 30), true, true)).isFalse();
  }

  @Test
  void nobodyMovesForWhatACutDoesToTheTree() {
    world.sever("n1", "n2");

    assertThat(after(REST, star("n1", 30), true, true)).isFalse();
    assertThat(after(REST, star("n2", 30), true, true)).isFalse();
  }

  @Test
  void onlyATreeThatReachesMostAndIsAnotherIsWorthAMove() {
    assertThat(after(REST, star("n1", 5), true, true)).isFalse();
    assertThat(after(REST, star("n1", 28), true, true)).isTrue();
    assertThat(after(REST, star("n1", 30), true, true)).isFalse();
    assertThat(after(REST, star("n2", 30), true, true)).isTrue();
  }

  @Test
  void sidesOfThePastStandAsTheyStoodWhateverTreeCameLater() {
    after(REST, star("n1", 30), true, true);
    var whole = world.snapshot();
    world.split(15);
    var parted = world.snapshot();
    var then = seated.seating(new ShownMoment(parted, parted, List.of(), false, true, 0, nanos));
    nanos += REST;
    var before = new ShownMoment(whole, whole, List.of(), true, false, 0, nanos);
    assertThat(seated.seating(before)).as("nobody moves for a past without sides").isEqualTo(then);
    var healed = new ShownMoment(whole, whole, List.of(), false, true, 0, nanos);
    seated.seating(healed);
    assertThat(seated.follow(healed, star("n2", 30), true)).isTrue();

    var past = new ShownMoment(parted, parted, List.of(), true, false, 0, nanos);

    assertThat(then.sides()).hasSize(2);
    assertThat(seated.seating(past)).isEqualTo(then);
  }
}
