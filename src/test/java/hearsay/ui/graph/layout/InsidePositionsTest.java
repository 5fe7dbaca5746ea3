package hearsay.ui.graph.layout;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.GraphViewport;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InsidePositionsTest {
  private static final TextSize TEXT = TextSize.of(DetailLevel.LECTURE, false, 1);
  private static final Box GRAPH = new Box(0, 0, 1366, 530);
  private static final Box INSIDE = new Box(0, 130, 1366, 400);

  private final Appearance appearance = new Appearance(LabSettings.DEFAULT);
  private final Camera camera = new Camera(appearance);
  private final Map<String, double[]> dragged = new HashMap<>();
  private final CardPositions positions = new CardPositions(dragged, appearance, camera);
  private final GraphWorld five = GraphWorld.mesh(5);

  @ParameterizedTest
  @ValueSource(ints = {8, 12, 150})
  void aLargerClusterOpensTheSelectedCardWhereItStands(int count) {
    var world = GraphWorld.of(Topology.RING, count);
    var closed = inside(world, INSIDE);
    assertThat(closed.metrics().isOpened()).isFalse();
    assertThat(positions.withOpened(closed, "")).isEqualTo(closed);

    for (var node : List.of("n1", "n3", "n5", "n8")) {
      var plan = positions.withOpened(closed, node);

      assertThat(plan.metrics(node).isOpened()).isTrue();
      assertThat(plan.metrics(node).em()).isGreaterThan(15);
      assertThat(plan.box(node).grown(plan.metrics(node).em()).overlaps(closed.box(node))).isTrue();
      assertThat(plan.boxes().values()).hasSize(count).allMatch(INSIDE::contains);
      for (var other : world.names.stream().filter(it -> !it.equals(node)).toList()) {
        assertThat(plan.box(other)).isEqualTo(closed.box(other));
        assertThat(plan.metrics(other).isOpened()).isFalse();
        assertThat(requireNonNull(plan.route(new Link(node, other))).length()).isFinite();
      }
    }
  }

  @Test
  @Tag("long")
  void aThousandNodesOpenTheSelectedCard() {
    aLargerClusterOpensTheSelectedCardWhereItStands(1000);
  }

  @ParameterizedTest
  @CsvSource({"7, 1280, true", "8, 2560, false", "5, 900, true", "3, 683, true", "5, 683, false"})
  void allCardsAreOpenedWhileTheyAreLegible(int count, double width, boolean areOpened) {
    var plan = inside(GraphWorld.mesh(count), new Box(0, 130, width, 400));

    assertThat(plan.metrics().isOpened()).isEqualTo(areOpened);
    assertThat(positions.opensOnlySelected()).isEqualTo(!areOpened);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "1366, 1", "1, 400", "200, 60"})
  void aTinyAreaStillPlacesEveryCardAndLink(double width, double height) {
    for (var world : List.of(five, GraphWorld.mesh(3).split(1), GraphWorld.mesh(8))) {
      var plan = inside(world, new Box(0, 0, width, height));

      assertThat(plan.boxes()).hasSameSizeAs(world.names);
      assertThat(requireNonNull(plan.route(new Link("n1", "n3"))).length()).isFinite();
    }
  }

  @Test
  void anExternalNodeStandsInTheRow() {
    var plan = inside(GraphWorld.mesh(3).foreign(9000), INSIDE);

    assertThat(plan.metrics().isOpened()).isTrue();
    assertThat(plan.boxes()).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 8})
  void draggedPositionsAreNeitherAppliedNorChanged(int count) {
    var world = GraphWorld.mesh(count);
    var undragged = inside(world, INSIDE);
    dragged.put("n1", new double[] {0.5, 0.5});

    positions.drag("n2", new double[] {0.1, 0.1});

    assertThat(inside(world, INSIDE)).isEqualTo(undragged);
    assertThat(dragged).containsOnlyKeys("n1");
    assertThat(requireNonNull(positions.of(world.snapshot().nodes().keySet()).get("n1")).y())
        .as("what a recording saves")
        .isBetween(0.49, 0.51);
  }

  @Test
  void cardsAndLinksSlideFromWhereTheyWereSeen() {
    var link = new Link("n1", "n3");
    var graph = shown(five, GRAPH, true, 0);
    appearance.stageProperty().set(StageView.INSIDE);

    var first = shown(five, INSIDE, false, 0);
    var half = shown(five, INSIDE, false, CardAnimation.DURATION_NANOS / 2);
    var last = shown(five, INSIDE, false, CardAnimation.DURATION_NANOS);

    var start = graph.box("n1").center();
    assertThat(first.box("n1").center().distance(start)).isLessThan(3);
    assertThat(half.box("n1").center().distance(start.toward(last.box("n1").center(), 0.5)))
        .isLessThan(3);
    assertThat(List.of(first, half, last))
        .map(plan -> requireNonNull(plan.bends().shapes().get(link)).length())
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void zoomingEnlargesTheOpenedCards() {
    var whole = inside(five, INSIDE);
    appearance.viewportProperty().set(GraphViewport.ALL.zoomed(2, 0.5, 0.5));

    var zoomed = inside(five, INSIDE);

    assertThat(zoomed.metrics().isOpened()).isTrue();
    assertThat(zoomed.metrics().em()).isEqualTo(2 * whole.metrics().em());
    assertThat(Clearance.areApart(List.copyOf(zoomed.boxes().values()), 1)).isTrue();
  }

  @Test
  void aMergeTableGetsRoomOnlyIfTheCardsStayLegible() {
    var _ = inside(five, INSIDE);
    assertThat(positions.canLeaveFree(150, five.snapshot(), TEXT)).isFalse();

    var _ = inside(five, new Box(0, 130, 1920, 700));
    assertThat(positions.canLeaveFree(150, five.snapshot(), TEXT)).isTrue();
  }

  private CardPlan inside(GraphWorld world, Box area) {
    appearance.stageProperty().set(StageView.INSIDE);
    return shown(world, area, true, 0);
  }

  private CardPlan shown(GraphWorld world, Box area, boolean isJump, long nanos) {
    var now = world.snapshot();
    camera.fit(area, world.names.size());
    positions.chooseOpened(area, now);
    return positions.at(
        new ShownMoment(now, now, List.of(), isJump, true, 0, 0), now, TEXT, MergeRoom.NONE, nanos);
  }
}
