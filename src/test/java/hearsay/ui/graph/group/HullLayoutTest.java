package hearsay.ui.graph.group;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.Group;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.ConvexHull;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Labels of sides among cards, on screens from a small laptop's to a projector's.
class HullLayoutTest {
  private static final int SEEDS = 300;

  @Test
  @Tag("long")
  void wordsOfASideStandInNoOtherHullAndNearestToItsOwnCards() {
    for (var seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      var width = random.nextInt(520, 1920);
      var height = random.nextInt(400, 950);
      var sides = random.nextInt(2, 5);
      var picture =
          new Picture(
              split(random.nextInt(5, 10), sides, random), width, height, random.nextBoolean());

      for (var hull : picture.hulls()) {
        assertThat(hull.label() == null || picture.isBesideItsOwn(hull))
            .as("seed %d: %s in %d × %d", seed, hull.title(), width, height)
            .isTrue();
      }
    }
  }

  @Test
  void threeSidesOfARingAreAllNamedOnAProjector() {
    var sides = Map.of("n1", 0, "n2", 0, "n3", 1, "n4", 1, "n5", 2, "n6", 2);

    var picture = new Picture(sides, 1370, 860, true);

    assertThat(picture.hulls()).hasSize(3).noneMatch(hull -> hull.label() == null);
  }

  @Test
  void bothHalvesOfFiveHaveAHullWherePanesLeaveLittleRoom() {
    var sides = Map.of("n1", 0, "n2", 0, "n3", 0, "n4", 1, "n5", 1);
    // Lower than this, cards stand in rows, where the halves lie among each other.
    for (var height = 380; height <= 500; height += 10) {
      assertThat(new Picture(sides, 935, height, false).hulls())
          .as("%d high", height)
          .noneMatch(hull -> hull.outline().isEmpty());
    }
  }

  @Test
  void aHullEnclosesOnlyTheCentersOfItsOwnCards() {
    var halves = Map.of("n1", 0, "n2", 1, "n3", 1, "n4", 1, "n5", 0, "n6", 0);
    var isolated = Map.of("n1", 0, "n2", 1, "n3", 0, "n4", 0, "n5", 0);

    for (var picture :
        List.of(new Picture(halves, 800, 420, false), new Picture(isolated, 935, 400, false))) {
      for (var hull : picture.hulls()) {
        var outline = hull.outline();
        var members = picture.groups().get(hull.group()).members();
        assertThat(picture.plan().boxes())
            .allSatisfy(
                (node, card) ->
                    assertThat(
                            members.contains(node)
                                ? outline.stream().anyMatch(part -> part.contains(card.center()))
                                : outline.stream().noneMatch(part -> part.contains(card.center())))
                        .as("%s and %s", hull.title(), node)
                        .isTrue());
      }
    }
  }

  @Test
  void whereItsWordsHaveNoRoomASideKeepsItsTitle() {
    var sides = Map.of("n1", 0, "n2", 1, "n3", 1, "n4", 0, "n5", 0);

    var hulls = new Picture(sides, 650, 510, true).hulls();

    assertThat(hulls).anyMatch(Hull::isBrief).noneMatch(hull -> hull.label() == null);
    assertThat(hulls)
        .extracting(Hull::title)
        .containsExactly(GRAPH.text("side", "A"), GRAPH.text("side", "B"));
  }

  @Test
  void aDiscThatIsDownAmidItsSideTakesNobodyTheHull() {
    var world = GraphWorld.mesh(60).crash("n1").crash("n2").crash("n9").crash("n40");
    world.split(30);
    var now = world.snapshot();
    var text = TextSize.of(DetailLevel.LECTURE, false, 1);
    var plan = ClusterLayout.plan(1280, 560, now, Map.of(), text);
    var area = new Box(0, 0, 1280, 560);
    var label = GroupText.labelSize(now.sides(), 16);

    var hulls =
        HullLayout.hulls(
            now.sides(),
            new HullLayout.Surroundings(plan, LinkFrame.EMPTY, area, label, List.of()));

    assertThat(hulls).hasSize(2).noneMatch(hull -> hull.outline().isEmpty());
  }

  @Test
  @Tag("long")
  void bothSidesOfACrowdThatFillsTheAreaHaveTheirNames() {
    var world = GraphWorld.of(Topology.RANDOM, 400);
    var left = Set.copyOf(world.names.subList(0, 200));
    world.snapshot().links().keySet().stream()
        .filter(link -> left.contains(link.from()) != left.contains(link.to()))
        .forEach(link -> world.sever(link.from(), link.to()));
    var now = world.snapshot();
    var text = TextSize.of(DetailLevel.LECTURE, false, 1);
    var plan = ClusterLayout.plan(1280, 560, now, Map.of(), text);
    var label = GroupText.labelSize(now.sides(), 16);
    var around =
        new HullLayout.Surroundings(
            plan, LinkFrame.EMPTY, new Box(0, 0, 1280, 560), label, List.of());

    assertThat(HullLayout.hulls(now.sides(), around))
        .filteredOn(hull -> hull.labelBounds(label.width(), label.height()).findAny().isPresent())
        .hasSizeGreaterThanOrEqualTo(2);
  }

  /// Mostly neighbours, as a class cuts them; sometimes anybody.
  private static Map<String, Integer> split(int count, int sides, Random random) {
    var first = random.nextInt(count);
    var isScattered = random.nextInt(4) == 0;
    var sideOf = new HashMap<String, Integer>();
    for (var i = 0; i < count; i++) {
      var side = isScattered ? random.nextInt(sides) : Math.floorDiv(i * sides, count);
      sideOf.put("n" + ((i + first) % count + 1), side);
    }
    return sideOf;
  }

  private record Picture(List<Group> groups, CardPlan plan, Box label, List<Hull> hulls) {
    private Picture(Map<String, Integer> sideOf, int width, int height, boolean isProjector) {
      this(
          apart(sideOf),
          new Box(0, 0, width, height),
          TextSize.of(DetailLevel.LECTURE, isProjector, 1));
    }

    private Picture(GraphWorld world, Box area, TextSize text) {
      var plan = CardLayout.plan(area.width(), area.height(), world.names, "mesh", Map.of(), text);
      var groups = List.copyOf(world.snapshot().groups());
      var links = DrawnLinks.of(world.snapshot(), plan, groups, LinkFrames.Emphasis.NONE);
      var label = GroupText.labelSize(groups, text.smallest());
      var around = new HullLayout.Surroundings(plan, links, area, label, List.of());
      this(groups, plan, label, HullLayout.hulls(groups, around));
    }

    private static GraphWorld apart(Map<String, Integer> sideOf) {
      var world = GraphWorld.mesh(sideOf.size());
      for (var link : world.snapshot().links().keySet()) {
        if (!sideOf.get(link.from()).equals(sideOf.get(link.to()))) {
          world.sever(link.from(), link.to());
        }
      }
      return world;
    }

    boolean isBesideItsOwn(Hull hull) {
      var words = hull.labelBounds(label.width(), label.height()).findFirst().orElseThrow();
      return hulls.stream()
              .filter(other -> other != hull)
              .flatMap(other -> other.outline().stream())
              .noneMatch(part -> part.touches(words))
          && (hull.outline().stream().anyMatch(part -> isInside(words, part))
              || distance(words, hull, true) < distance(words, hull, false));
    }

    private static boolean isInside(Box words, ConvexHull outline) {
      return Stream.of(words.x(), words.right())
          .allMatch(
              x ->
                  outline.contains(new Point(x, words.y()))
                      && outline.contains(new Point(x, words.bottom())));
    }

    private double distance(Box words, Hull hull, boolean isOwn) {
      return groups.stream()
          .filter(group -> (group.index() == hull.group()) == isOwn)
          .flatMap(group -> group.members().stream())
          .mapToDouble(member -> gap(words, plan.box(member)))
          .min()
          .orElseThrow();
    }

    private static double gap(Box one, Box other) {
      var aside = Math.max(one.x() - other.right(), other.x() - one.right());
      var above = Math.max(one.y() - other.bottom(), other.y() - one.bottom());
      return Math.hypot(Math.max(0, aside), Math.max(0, above));
    }
  }

  @Test
  @Tag("long")
  void sidesOfDiscsThatLeaveNoRoomForWordsHaveTheirTitles() {
    var titles = new HashSet<String>();
    for (var height = 260; height <= 420; height += 20) {
      var hulls = twoSidesOfSixty(30, 930, height).hulls();

      assertThat(hulls).as("%d high", height).allMatch(hull -> hull.label() != null);
      hulls.stream().filter(Hull::isBrief).map(Hull::title).forEach(titles::add);
    }

    assertThat(titles).containsAnyOf(GRAPH.text("side", "A"), GRAPH.text("side", "B"));
  }

  @Test
  @Tag("long")
  void wordsOfASideKeepOffTheWall() {
    for (var width = 1_100; width <= 1_900; width += 50) {
      var sides = twoSidesOfSixty(20, width, 560);
      var wall = sides.around().links().walls().getFirst().segment();
      var room = sides.around().label();

      assertThat(
              sides.hulls().stream().flatMap(hull -> hull.labelBounds(room.width(), room.height())))
          .as("%d wide", width)
          .hasSize(2)
          .noneMatch(
              words ->
                  IntStream.rangeClosed(0, 100)
                      .anyMatch(step -> words.contains(wall.at(step / 100.0))));
    }
  }

  private record Sides(HullLayout.Surroundings around, List<Hull> hulls) {}

  private static Sides twoSidesOfSixty(int left, int width, int height) {
    var world = GraphWorld.mesh(60);
    world.sever(world.names.subList(0, left), world.names.subList(left, 60));
    var now = world.snapshot();
    var text = TextSize.of(DetailLevel.EXPLORE, false, 1);
    var plan = ClusterLayout.plan(width, height, now, Map.of(), text);
    var links = DrawnLinks.of(now, plan, now.sides(), LinkFrames.Emphasis.NONE);
    var around =
        new HullLayout.Surroundings(
            plan,
            links,
            new Box(0, 0, width, height),
            GroupText.labelSize(now.sides(), 16),
            List.of());
    return new Sides(around, HullLayout.hulls(now.sides(), around));
  }
}
