package hearsay.ui.graph.model;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.PnCounter;
import hearsay.journal.event.Link;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkState;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignCrowdTest {
  private static final int FIRST_PORT = 7_001;

  @ParameterizedTest
  @CsvSource({
    "800, 420, false",
    "800, 420, true",
    "1024, 560, false",
    "1280, 620, false",
    "1920, 880, true"
  })
  @Tag("long")
  void strangersNeverMakeOurCardsSmaller(double width, double height, boolean isProjector) {
    var text = TextSize.of(DetailLevel.LECTURE, isProjector, 1);
    var world = GraphWorld.mesh(5).foreign(FIRST_PORT);
    var alone =
        CardLayout.plan(width, height, world.names, "mesh", Map.of(), text, CardForm.COUNTER)
            .metrics();

    for (var count = 2; count <= 300; count++) {
      world.foreign(FIRST_PORT + count);
      if (count <= 20 || count == 300) {
        var plan = ClusterLayout.plan(width, height, world.snapshot(), Map.of(), text);

        assertThat(plan.metrics().size()).as("with %d strangers", count).isEqualTo(alone.size());
        assertThat(plan.boxes()).containsKeys("n1", "n5").containsAnyOf(place(plan));
        assertThat(overlaps(plan)).as("with %d strangers", count).isZero();
      }
    }
  }

  private static Map.Entry<String, Box> place(CardPlan plan) {
    var any =
        plan.boxes().containsKey(CollapsedNodes.NAME)
            ? CollapsedNodes.NAME
            : "127.0.0.1:" + FIRST_PORT;
    return Map.entry(any, plan.box(any));
  }

  private static long overlaps(CardPlan plan) {
    return plan.boxes().values().stream()
        .mapToLong(box -> plan.boxes().values().stream().filter(box::overlaps).count() - 1)
        .sum();
  }

  @Test
  void manyHaveOneCardThatSaysHowMany() {
    var world = crowd(300);
    var plan = plan(world);

    assertThat(plan.boxes()).containsOnlyKeys("n1", "n2", "n3", CollapsedNodes.NAME);
    assertThat(plan.box("127.0.0.1:7001")).isEqualTo(plan.box(CollapsedNodes.NAME));
    var model = models(world, plan).get(CollapsedNodes.NAME);
    assertThat(model.value()).isEqualTo("300");
    assertThat(model.accessibleText()).matches(GRAPH.pattern("spoken.crowd", 300, ANY));
    assertThat(models(world, plan)).hasSize(4);
  }

  @Test
  void itsLinksAreOneAndCutOnlyWhenAllAre() {
    var world = crowd(20);
    for (var port = FIRST_PORT; port < FIRST_PORT + 20; port++) {
      world.heal("n1", "127.0.0.1:" + port).heal("127.0.0.1:" + port, "n1");
    }
    var plan = plan(world);
    assertThat(line(world, plan).forward()).isEqualTo(LinkState.OPEN);

    for (var port = FIRST_PORT; port < FIRST_PORT + 20; port++) {
      assertThat(line(world, plan).isCut()).isFalse();
      world.severBoth("n1", "127.0.0.1:" + port);
    }

    assertThat(line(world, plan).isSevered()).isTrue();
  }

  @Test
  void whoJoinsTheNodesOfOthersSeesEachOfThem() {
    var world = GraphWorld.mesh(1).discovery(false);
    for (var port = FIRST_PORT; port < FIRST_PORT + 30; port++) {
      world.foreign(port);
    }

    assertThat(plan(world).boxes()).hasSize(31);
  }

  @Test
  void theLatestAreListedFirst() {
    var world = crowd(20);
    world.nowNanos++;
    world.foreign(9_999).tell("127.0.0.1:9999", "n1", PnCounter.empty());

    assertThat(CollapsedNodes.latest(world.snapshot(), 3))
        .hasSize(3)
        .first()
        .satisfies(latest -> assertThat(latest.name()).isEqualTo("127.0.0.1:9999"));
  }

  private static GraphWorld crowd(int count) {
    var world = GraphWorld.mesh(3);
    for (var port = FIRST_PORT; port < FIRST_PORT + count; port++) {
      world.foreign(port);
    }
    return world;
  }

  private static CardPlan plan(GraphWorld world) {
    return ClusterLayout.plan(
        1280, 650, world.snapshot(), Map.of(), TextSize.of(DetailLevel.LECTURE, false, 1));
  }

  private static Map<String, CardModel> models(GraphWorld world, CardPlan plan) {
    return CardModels.of(
        world.snapshot(),
        List.copyOf(world.snapshot().groups()),
        plan.collapsed(),
        new CardModels.UiState(Map.of(), Map.of(), "", false, false, CardMarks.NONE, Map.of()),
        Highlights.NONE,
        world.nowNanos);
  }

  private static LinkLine line(GraphWorld world, CardPlan plan) {
    var pair = new Link("n1", CollapsedNodes.NAME).undirected();
    return DrawnLinks.of(world.snapshot(), plan, LinkFrames.Emphasis.NONE).lines().stream()
        .filter(line -> line.pair().equals(pair))
        .reduce((one, other) -> {
          throw new AssertionError("two lines to the crowd");
        })
        .orElseThrow();
  }
}
