package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class OpenedLayoutTest {
  private static final TextSize TEXT = TextSize.of(DetailLevel.LECTURE, false, 1);
  private static final Box WINDOW = new Box(0, 0, 1366, 400);

  /// The window, the window beside a lesson, a large screen, and the sizes of the web page.
  static Stream<Box> areas() {
    return Stream.of(
        WINDOW,
        new Box(0, 0, 900, 400),
        new Box(0, 0, 2560, 1000),
        new Box(0, 0, 960, 300),
        new Box(0, 0, 540, 330),
        new Box(0, 0, 420, 420),
        new Box(0, 0, 400, 330));
  }

  @ParameterizedTest
  @MethodSource("areas")
  void cardsOfEveryFormAreApartAndEveryLinkCanBeClicked(Box area) {
    for (var count = 1; count <= maxCards(area); count++) {
      var now = GraphWorld.mesh(count).snapshot();
      for (var form : CardForm.values()) {
        var cards = OpenedLayout.plan(area, now.nodes().keySet(), form);

        assertUsable(new LinkRouter().route(cards, now, area), now, area);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Topology.class)
  void everyTopologyStandsInNameOrder(Topology topology) {
    var now = GraphWorld.of(topology, 5).snapshot();
    var plan = plan(now, WINDOW);

    assertThat(List.copyOf(plan.boxes().values()))
        .isSortedAccordingTo(Comparator.comparingDouble(Box::x));
    assertThat(plan.boxes().keySet()).containsExactly("n1", "n2", "n3", "n4", "n5");
    assertUsable(plan, now, WINDOW);
  }

  @ParameterizedTest
  @MethodSource("areas")
  void cardsStandOnTheirIslandsAndLinksPassBelowTheHeadings(Box area) {
    var splits =
        Stream.of(
            "ab", "aab", "aba", "abc", "aabb", "abab", "aaab", "aabbb", "abaaa", "abcab", "aaabbbb",
            "abbbbbb");
    for (var split : splits.filter(it -> it.length() <= maxCards(area)).toList()) {
      var now = Splits.world(split).snapshot();
      var plan = plan(now, area);

      assertThat(plan.islands()).hasSize((int) split.chars().distinct().count());
      assertUsable(plan, now, area);
      for (var island : plan.islands()) {
        assertThat(island.cards()).allMatch(card -> island.body().contains(plan.box(card)));
        assertThat(frame(plan, now).lines())
            .flatMap(line -> line.route().points())
            .allMatch(point -> point.y() >= island.body().y(), split);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "aaa, 20",
    "aaaa, 19",
    "aaaaa, 18",
    "aab, 19",
    "aabbb, 17",
    "aaaaaaa, 14",
    "aaabbbb, 13"
  })
  void theWindowHasLargeCardsAndRoomForTwoMessagesOnEachLink(String split, double minEm) {
    var now = Splits.world(split).snapshot();
    var plan = plan(now, WINDOW);
    var em = plan.metrics().em();

    assertThat(em).isGreaterThanOrEqualTo(minEm);
    assertThat(frame(plan, now).lines())
        .filteredOn(line -> !line.isCut())
        .allSatisfy(line -> assertThat(line.route().length()).isGreaterThan(10 * em));
  }

  @Test
  void theArcsOfOneCardDoNotCross() {
    var now = GraphWorld.mesh(5).snapshot();
    var lines = frame(plan(now, WINDOW), now).lines();

    for (var node : now.nodes().keySet()) {
      var own = lines.stream().filter(line -> ends(line.pair()).contains(node)).toList();
      for (var line : own) {
        assertThat(own)
            .filteredOn(other -> !other.equals(line))
            .noneMatch(other -> line.route().legs().stream().anyMatch(other.route()::crosses));
      }
    }
  }

  @Test
  void aCutsMarkCoversNoCardAndHitsItsOwnLink() {
    for (var pair : List.of(new Link("n1", "n2"), new Link("n2", "n4"), new Link("n1", "n5"))) {
      var now = GraphWorld.mesh(5).severBoth(pair.from(), pair.to()).snapshot();
      var plan = plan(now, WINDOW);
      var frame = frame(plan, now);

      assertThat(frame.marks().values())
          .singleElement()
          .matches(mark -> WINDOW.contains(mark) && mark.overlapArea(plan.boxes().values()) == 0)
          .satisfies(mark ->
              assertThat(LinkHits.at(frame, mark.center()).map(LinkLine::pair)).contains(pair));
    }
  }

  @Test
  void aLowAreaTakesWideCardsAndAPartitionKeepsThem() {
    var low = new Box(0, 0, 1366, 340);

    assertThat(plan(Splits.world("aaa").snapshot(), low).metrics().isWide()).isTrue();
    assertThat(plan(Splits.world("aab").snapshot(), low).metrics().isWide()).isTrue();
    assertThat(plan(Splits.world("aaaaa").snapshot(), low).metrics().isWide()).isFalse();
  }

  @Test
  void aPhoneShowsFourCardsInTwoRows() {
    var plan = plan(GraphWorld.mesh(4).snapshot(), new Box(0, 0, 420, 420));

    assertThat(plan.box("n3").y()).isGreaterThan(plan.box("n1").bottom());
    assertThat(plan.metrics().em()).isGreaterThan(11);
  }

  private static int maxCards(Box area) {
    return area.width() < 900 ? 4 : area.width() < 1280 ? 5 : 7;
  }

  private static void assertUsable(CardPlan plan, ClusterSnapshot now, Box area) {
    var cards = List.copyOf(plan.boxes().values());
    var frame = frame(plan, now);
    var what = plan.boxes() + " in " + area;

    assertThat(plan.metrics().isOpened()).isTrue();
    assertThat(Clearance.areApart(cards, 4)).as(what).isTrue();
    assertThat(Stream.concat(cards.stream(), plan.badges().stream()))
        .as(what)
        .allMatch(area.grown(1e-6)::contains);
    assertThat(plan.requestLabels()).as(what).allMatch(it -> it.bottom() <= area.bottom() + 1e-6);
    for (var line : frame.lines()) {
      assertThat(line.route().points()).as(what).allMatch(area::contains);
      assertThat(plan.boxes().keySet())
          .as("%s passes behind a card: %s", line.pair(), what)
          .allMatch(
              card -> ends(line.pair()).contains(card) || !line.route().crosses(plan.box(card)));
      assertThat(frame.gap().contains(line.pair()) || canBeClicked(line, frame, plan))
          .as("%s can be clicked: %s", line.pair(), what)
          .isTrue();
    }
  }

  /// Whether there is a place at which a click hits the link even if it is off by 4 pixels.
  private static boolean canBeClicked(LinkLine line, LinkFrame frame, CardPlan plan) {
    return IntStream.range(1, 20)
        .mapToObj(step -> Box.around(line.route().at(step / 20.0), 8, 8))
        .filter(aim -> aim.overlapArea(plan.boxes().values()) == 0)
        .anyMatch(aim -> aim.corners().stream().allMatch(at -> isNearest(line, frame, at)));
  }

  private static boolean isNearest(LinkLine line, LinkFrame frame, Point at) {
    return LinkHits.at(frame, at).filter(line::equals).isPresent();
  }

  private static List<String> ends(Link pair) {
    return List.of(pair.from(), pair.to());
  }

  private static CardPlan plan(ClusterSnapshot now, Box area) {
    var usual =
        ClusterLayout.plan(
            area.width(), area.height(), now.nodes().keySet(), now, Map.of(), TEXT, true);
    var plan =
        Arrangement.of(now, usual, 0)
            .apply(usual, area.width(), area.height(), now, Map.of(), TEXT);
    return new LinkRouter().route(plan, now, area);
  }

  private static LinkFrame frame(CardPlan plan, ClusterSnapshot now) {
    return LinkFrames.of(now, LinkFrames.pairs(now, plan), plan, LinkFrames.Emphasis.NONE);
  }
}
