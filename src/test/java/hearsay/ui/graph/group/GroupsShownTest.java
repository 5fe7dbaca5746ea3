package hearsay.ui.graph.group;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupsShownTest {
  @Test
  void oneGroupHasNoHull() {
    assertThat(hulls(GraphWorld.mesh(5))).isEmpty();
  }

  @Test
  void groupsThatLieApartGetAHullEachWithItsWordsBesideTheCards() {
    // Clockwise from the top: n1 n2 | n3 n4 are neighbours on the ring.
    var world = apart(GraphWorld.mesh(4), List.of("n1", "n2"), List.of("n3", "n4"));

    var hulls = hulls(world);

    assertThat(hulls)
        .extracting(Hull::title)
        .containsExactlyInAnyOrder(GRAPH.text("side", "A"), GRAPH.text("side", "B"));
    for (var hull : hulls) {
      assertThat(hull.labelBounds(200, 50))
          .singleElement()
          .satisfies(label -> assertThat(world.plan().boxes().values()).noneMatch(label::overlaps));
    }
  }

  @Test
  void groupThatWouldEncloseAForeignCardGetsARegionInParts() {
    var world = apart(GraphWorld.mesh(4), List.of("n1", "n3"), List.of("n2", "n4"));
    var plan =
        CardLayout.plan(
            1280,
            650,
            world.names,
            "mesh",
            Map.of("n2", new double[] {0.5, 0.5}),
            TextSize.of(hearsay.ui.model.settings.DetailLevel.EXPLORE, false, 1));

    var hulls = hulls(world, plan);

    assertThat(hulls).filteredOn(hull -> hull.outline().size() > 1).hasSize(1);
    assertThat(hulls).hasSize(2).allMatch(hull -> hull.label() != null);
  }

  @Test
  void wordsSayHowFarTheNewsHasCome() {
    var world = apart(GraphWorld.mesh(4), List.of("n1", "n2", "n3"), List.of("n4"));
    world.click("n1");
    var snapshot = world.snapshot();

    var says =
        snapshot.groups().stream().map(group -> GroupText.describe(snapshot, group)).toList();

    assertThat(says)
        .containsExactlyInAnyOrder(GRAPH.text("side.some", 3, 1, 1), GRAPH.text("side.one", "0"));
  }

  @Test
  void theSideThatHearsTheOtherButNotBackSaysSo() {
    var snapshot = GraphWorld.mesh(2).sever("n1", "n2").snapshot();

    var says =
        snapshot.groups().stream().map(group -> GroupText.describe(snapshot, group)).toList();

    assertThat(says)
        .filteredOn(
            words ->
                words.matches(
                    "%s\n(%s|%s)"
                        .formatted(
                            GRAPH.pattern("side.one", 0),
                            GRAPH.pattern("side.hears", "A"),
                            GRAPH.pattern("side.hears", "B"))))
        .hasSize(1);
  }

  private static GraphWorld apart(GraphWorld world, List<String> one, List<String> other) {
    one.forEach(left -> other.forEach(right -> world.severBoth(left, right)));
    return world;
  }

  private static List<Hull> hulls(GraphWorld world) {
    return hulls(world, world.plan());
  }

  private static List<Hull> hulls(GraphWorld world, CardPlan plan) {
    var area = new Box(0, 0, 1280, 650);
    var around =
        new HullLayout.Surroundings(plan, LinkFrame.EMPTY, area, new Box(0, 0, 200, 50), List.of());
    return HullLayout.hulls(new ArrayList<>(world.snapshot().groups()), around);
  }
}
