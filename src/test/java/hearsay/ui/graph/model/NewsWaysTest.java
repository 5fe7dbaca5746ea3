package hearsay.ui.graph.model;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.ui.graph.GraphWorld;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NewsWaysTest {
  private static final Link ASIDE = new Link("n2", "n3");

  private final GraphWorld world = GraphWorld.mesh(4).openAll();

  @Test
  void firstNewsGoesToAllAndNeedsNoWords() {
    var ways = BroadcastPaths.of(world.snapshot(), "n1");

    assertThat(ways.parents()).hasSize(3).containsValue("n1");
    assertThat(ways.weight(ASIDE, true)).isEqualTo(LinkWeight.EAGER);
    assertThat(ways.weight(new Link("n1", "n2"), true)).isEqualTo(LinkWeight.NEXT);
    assertThat(ways.weight(new Link("n1", "n2"), false)).isEqualTo(LinkWeight.EAGER);
    assertThat(ways.text()).isEmpty();
  }

  @Test
  void newsComesByTheShortestWayOverOpenSockets() {
    var sparse = GraphWorld.mesh(5).open("n1", "n2").open("n1", "n3").open("n2", "n5");
    sparse.open("n3", "n4").open("n4", "n5");

    var ways = BroadcastPaths.of(sparse.snapshot(), "n1");

    assertThat(ways.parents()).isEqualTo(Map.of("n2", "n1", "n3", "n1", "n4", "n3", "n5", "n2"));
    assertThat(ways.text())
        .isEqualTo(
            GRAPH.text(
                "ways.them",
                "n1",
                NodeNames.joinWithAnd(List.of("n2", "n3")),
                NodeNames.joinWithAnd(List.of("n4", "n5")),
                2));
  }

  @Test
  void amongManyPeersOpenSocketsSayNothingOfWhomTheFirstNewsGoesTo() {
    var many = GraphWorld.mesh(40).open("n1", "n2").open("n1", "n3").open("n2", "n5");

    assertThat(BroadcastPaths.of(many.snapshot(), "n1").eager()).isEmpty();
  }

  @Test
  void underPartZeroNobodyKnowsTheWay() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1);

    assertThat(BroadcastPaths.of(story.snapshot(), "n1")).isEqualTo(BroadcastPaths.NONE);
  }

  @Test
  void prunedLinkIsLazyForThatNewsOnly() {
    world.tree("n2", "n3", "n1", false).tree("n3", "n2", "n1", false);

    assertThat(BroadcastPaths.of(world.snapshot(), "n1").weight(ASIDE, false))
        .isEqualTo(LinkWeight.LAZY);
    assertThat(BroadcastPaths.of(world.snapshot(), "n4").weight(ASIDE, false))
        .isEqualTo(LinkWeight.EAGER);
  }

  @Test
  void wordsSayWhoIsToldAndWhyNotTheOthers() {
    world.tree("n1", "n3", "n1", false).tree("n1", "n4", "n1", false);

    assertThat(BroadcastPaths.of(world.snapshot(), "n1").text())
        .isEqualTo(
            GRAPH.text("ways.only", "n1", "n2", NodeNames.joinWithAnd(List.of("n3", "n4")), 2));
  }

  @Test
  void crashedNodeBeginsItsTreesAnew() {
    world.tree("n1", "n3", "n1", false).crash("n1");

    assertThat(world.snapshot().links().get(new Link("n1", "n3")).pushes()).isEmpty();
    assertThat(BroadcastPaths.of(world.snapshot(), "n1")).isEqualTo(BroadcastPaths.NONE);
  }

  @Test
  void amongManyPeersAPushShowsTheWay() {
    var many = GraphWorld.mesh(20).openAll().click("n1");
    assertThat(BroadcastPaths.of(many.snapshot(), "n1").eager()).isEmpty();

    many.send("n1", "n7", GraphWorld.HOP_NANOS);

    assertThat(BroadcastPaths.of(many.snapshot(), "n1").eager())
        .containsExactly(new Link("n1", "n7"));
  }

  @Test
  void amongManyActorsNoFloodIsPromisedForNewsThatMayHaveBegunInARush() {
    world.knowing("n1", NodeSettings.MAX_FLOODS).click("n1");

    world.send("n1", "n2", GraphWorld.HOP_NANOS);

    assertThat(BroadcastPaths.of(world.snapshot(), "n1").eager())
        .containsExactly(new Link("n1", "n2"));
  }

  @Test
  void whereNobodyForwardsNobodyIsPromisedToHearFromAnother() {
    var first = new Link("n1", "n2");
    var second = new Link("n2", "n3");
    var line =
        Story.of(Rule.PN)
            .happens(
                new JournalEvent.ClusterStarted(
                    Rule.PN, "line", 1, 1, false, InjectedBug.SILENCE, null, null, null))
            .start("n1")
            .start("n2")
            .start("n3")
            .happens(new JournalEvent.TopologyChanged("line", Set.of(first, second)))
            .happens(new JournalEvent.SocketOpened(first, 1, 7000))
            .happens(new JournalEvent.SocketOpened(second, 2, 7001));

    assertThat(BroadcastPaths.of(line.snapshot(), "n1").parents()).containsOnlyKeys("n2");
  }
}
