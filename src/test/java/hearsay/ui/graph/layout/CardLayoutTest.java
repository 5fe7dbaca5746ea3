package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.settings.DetailLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CardLayoutTest {
  private static final TextSize LECTURE = TextSize.of(DetailLevel.LECTURE, false, 1);
  private static final TextSize DESK = TextSize.of(DetailLevel.EXPLORE, false, 1);
  private static final TextSize PROJECTOR = TextSize.of(DetailLevel.LECTURE, true, 1);

  record Area(double width, double height) {}

  static Stream<Area> areas() {
    return Stream.of(
        new Area(800, 470), new Area(936, 480), new Area(1280, 650), new Area(1920, 930));
  }

  @ParameterizedTest
  @MethodSource("areas")
  @Tag("long")
  void cardsNeverOverlapWhateverTheTopology(Area area) {
    for (var text : List.of(LECTURE, DESK, PROJECTOR)) {
      for (var topology : List.of("mesh", "ring", "line", "star", "grid", "random")) {
        for (var count : new int[] {1, 2, 3, 4, 5, 6, 7, 9, 12, 16, 25, 30, 60, 100, 300}) {
          var plan = plan(area, count, topology, Map.of(), text);

          assertClear(plan, area, "%d nodes, %s, %s, %s".formatted(count, topology, area, text));
        }
      }
    }
  }

  @Test
  void aFewDiscsKeepTheirNamesInHalfOfASmallProjector() {
    var metrics = plan(new Area(400, 260), 7, "mesh", Map.of(), PROJECTOR).metrics();

    assertThat(metrics.size()).isEqualTo(CardSize.TINY);
    assertThat(metrics.fit()).isEqualTo(CardFit.ROOMY);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void cardsNeverOverlapWhereverTheUserDragsThem(long seed) {
    var random = new Random(seed);
    for (var area : areas().toList()) {
      var count = 2 + random.nextInt(40);
      var positions = new HashMap<String, double[]>();
      names(count).stream()
          .filter(name -> random.nextInt(3) == 0)
          .forEach(
              name -> positions.put(name, new double[] {random.nextDouble(), random.nextDouble()}));

      var plan = plan(area, count, "mesh", positions, LECTURE);

      assertClear(plan, area, "seed %d, %d nodes, %s".formatted(seed, count, area));
    }
  }

  @ParameterizedTest
  @CsvSource({"1280,650,38", "1920,930,55"})
  void hundredAndFiftyNodesFillTheAreaAndKeepNamesAndValues(
      double width, double height, double diameter) {
    var plan = plan(new Area(width, height), 150, "mesh", Map.of(), LECTURE);

    assertThat(plan.metrics().width()).isGreaterThanOrEqualTo(diameter);
    assertThat(plan.metrics().em()).isGreaterThanOrEqualTo(10);
    for (var corner : new double[][] {{0, 0}, {1, 0}, {0, 1}, {1, 1}, {0.5, 0.5}}) {
      var at = new Point(corner[0] * width, corner[1] * height);
      assertThat(plan.boxes().values())
          .anyMatch(box -> box.center().distance(at) < 2 * Math.sqrt(width * height / 150));
    }
  }

  @ParameterizedTest
  @MethodSource("areas")
  void fiveNodesAreFullCardsOfALectureAtEverySize(Area area) {
    var metrics = plan(area, 5, "mesh", Map.of(), LECTURE).metrics();

    assertThat(metrics.size()).isEqualTo(CardSize.FULL);
    assertThat(metrics.em()).isGreaterThanOrEqualTo(16);
    // The style sheet draws values at 3 em and + at 2.76 em on the tightest card.
    assertThat(metrics.em() * 3).isGreaterThanOrEqualTo(48);
    assertThat(metrics.em() * 2.76).isGreaterThanOrEqualTo(44);
  }

  @ParameterizedTest
  @CsvSource({"1280,540", "1280,600", "1920,900"})
  void fiveNodesAreFullCardsOnAProjector(double width, double height) {
    var metrics = plan(new Area(width, height), 5, "mesh", Map.of(), PROJECTOR).metrics();

    assertThat(metrics.size()).isEqualTo(CardSize.FULL);
    assertThat(metrics.em()).isGreaterThanOrEqualTo(24);
    // The style sheet draws values at 3 em on a dense card.
    assertThat(metrics.em() * 3).isGreaterThanOrEqualTo(72);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6})
  void aFewNodesKeepTheirPlusBesideALessonOnTheSmallestProjector(int count) {
    var metrics = plan(new Area(528, 375), count, "mesh", Map.of(), PROJECTOR).metrics();

    assertThat(metrics.size()).isNotEqualTo(CardSize.TINY);
    assertThat(metrics.em()).isGreaterThanOrEqualTo(18);
  }

  @Test
  void fiveNodesKeepTheirMinusBesideThePanesOfTheSmallestWindow() {
    var plan = plan(new Area(480, 350), 5, "mesh", Map.of(), DESK);

    assertThat(plan.metrics().size()).isEqualTo(CardSize.FULL);
  }

  @Test
  void valuesOfFiveNodesAreReadFromTheLastRowOfALargeRoom() {
    var metrics = plan(new Area(1920, 800), 5, "mesh", Map.of(), PROJECTOR).metrics();

    // The style sheet draws values at 3.6 em on a roomy card.
    assertThat(metrics.fit()).isEqualTo(CardFit.ROOMY);
    assertThat(metrics.em() * 3.6).isGreaterThanOrEqualTo(96);
  }

  @Test
  void fiveNodesReachTheBottomOfTheArea() {
    var area = new Area(1280, 650);

    var lowest =
        plan(area, 5, "mesh", Map.of(), LECTURE).boxes().values().stream()
            .mapToDouble(Box::bottom)
            .max()
            .orElseThrow();

    assertThat(lowest).isGreaterThan(area.height() - 40);
  }

  @ParameterizedTest
  @MethodSource("areas")
  void fullCardsCoverAtMostThreeTenthsOfTheAreaAndAFewFourTenths(Area area) {
    for (var count = 1; count <= 40; count++) {
      var plan = plan(area, count, "mesh", Map.of(), DESK);

      if (plan.metrics().size() == CardSize.FULL) {
        assertThat(count * plan.metrics().area() / (area.width() * area.height()))
            .as("%d nodes, %s", count, area)
            .isLessThanOrEqualTo(
                count > CardSizes.FEW ? CardSizes.MAX_FULL_COVERAGE : CardSizes.MAX_FEW_COVERAGE);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"5,FULL", "12,FULL", "20,SMALL", "100,TINY"})
  void cardsShrinkAsNodesGetMore(int count, CardSize expected) {
    var plan = plan(new Area(1280, 650), count, "mesh", Map.of(), DESK);

    assertThat(plan.metrics().size()).isEqualTo(expected);
  }

  @Test
  void valuesOfAHundredAndFiftyNodesAreReadBesideThePanesOfADesk() {
    var plan = plan(new Area(935, 330), 150, "mesh", Map.of(), DESK);

    assertThat(plan.metrics().em()).isGreaterThanOrEqualTo(CardMetrics.SMALLEST_VALUE);
  }

  @Test
  void firstNodeOfARingIsOnTopAndTheOthersFollowClockwise() {
    var plan = plan(new Area(1280, 650), 5, "mesh", Map.of(), LECTURE);

    var centers = plan.boxes().values().stream().map(Box::center).toList();
    assertThat(centers.get(0).x()).isCloseTo(640, org.assertj.core.data.Offset.offset(2.0));
    assertThat(centers).allMatch(center -> center.y() >= centers.get(0).y());
    assertThat(centers.get(1).x()).isGreaterThan(640);
    assertThat(centers.get(4).x()).isLessThan(640);
  }

  @Test
  void nodeStandsWhereTheUserPutIt() {
    var positions = Map.of("n3", new double[] {0.5, 0.5});

    var plan = plan(new Area(1280, 650), 5, "mesh", positions, LECTURE);

    assertThat(plan.boxes().get("n3").center().distance(new Point(640, 325))).isLessThan(1.5);
  }

  @ParameterizedTest
  @CsvSource({"30,ring", "150,ring", "1000,ring", "150,line", "1000,line"})
  @Tag("long")
  void neighboursOfARingAndALineLieSideBySide(int count, String topology) {
    var boxes =
        List.copyOf(plan(new Area(1280, 560), count, topology, Map.of(), LECTURE).boxes().values());

    for (var i = 1; i < count; i++) {
      var box = boxes.get(i);
      var toNeighbour = box.center().distance(boxes.get(i - 1).center());
      var toNearest =
          boxes.stream()
              .filter(other -> !other.equals(box))
              .mapToDouble(other -> other.center().distance(box.center()))
              .min()
              .orElseThrow();
      assertThat(toNeighbour).as("n%d", i + 1).isLessThan(3 * toNearest);
    }
  }

  private static CardPlan plan(
      Area area, int count, String topology, Map<String, double[]> positions, TextSize text) {
    return CardLayout.plan(
        area.width(), area.height(), names(count), topology, positions, text, CardForm.COUNTER);
  }

  private static List<String> names(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList();
  }

  private static void assertClear(CardPlan plan, Area area, String what) {
    var boxes = new ArrayList<>(plan.boxes().values());
    for (var i = 0; i < boxes.size(); i++) {
      var box = boxes.get(i);
      assertThat(
              box.x() >= 0
                  && box.y() >= 0
                  && box.right() <= area.width()
                  && box.bottom() <= area.height())
          .as("%s: card %d inside, %s", what, i, box)
          .isTrue();
      assertThat(box.overlapArea(boxes.subList(0, i))).as("%s: card %d", what, i).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"4, 340", "5, 340", "6, 400"})
  @Tag("long")
  void noLinkAmongAFewCardsRunsBehindAnother(int count, int lowest) {
    for (var text : List.of(LECTURE, DESK)) {
      for (var width = 936; width <= 1920; width += 140) {
        for (var height = lowest; height <= 900; height += 20) {
          var cards =
              List.copyOf(
                  plan(new Area(width, height), count, "mesh", Map.of(), text).boxes().values());

          for (var i = 0; i < count; i++) {
            var link = Segment.between(cards.get(i), cards.get((i + 2) % count));
            assertThat(link.crosses(cards.get((i + 1) % count).grown(5)))
                .as("from n%d in %d × %d, %s", i + 1, width, height, text)
                .isFalse();
          }
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"star,4", "star,5", "star,6", "star,7", "line,4", "line,5"})
  void linksOfAStarAndALineHaveRoomForADotBesideThePanes(String topology, int count) {
    var cards =
        List.copyOf(plan(new Area(936, 364), count, topology, Map.of(), DESK).boxes().values());

    for (var i = 1; i < count; i++) {
      var link = Segment.between(cards.get(topology.equals("star") ? 0 : i - 1), cards.get(i));
      assertThat(link.length()).as("to n%d", i + 1).isGreaterThan(55);
    }
  }
}
