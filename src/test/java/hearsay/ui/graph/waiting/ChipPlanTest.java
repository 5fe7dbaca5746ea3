package hearsay.ui.graph.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.flight.Flights;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.settings.DetailLevel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ChipPlanTest {
  private static final TextSize PROJECTOR = TextSize.of(DetailLevel.LECTURE, true, 1);

  static Stream<Rule> rules() {
    return Stream.of(Rule.PN, Rule.VERSIONED, Rule.LWW, Rule.OR_SET);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void twelveMessagesOnFiveNodesAreCompactAndOnTheirLinks(Rule rule) throws IOException {
    var journal = afterSends(5, rule, "n1", "n1", "n3");
    for (var stage : Stages.WHOLE) {
      var room = room(journal.latest(), stage);

      var chips = chips(journal, journal.latest(), room);

      // Carts are so wide that two messages may have to share a place.
      assertThat(chips).as("%s", stage).hasSizeBetween(rule.type().isCounter() ? 12 : 10, 12);
      assertThat(centers(chips)).hasSize(12);
      assertThat(chips).allMatch(it -> it.shown().cells().isEmpty());
      assertThat(chips).as("%s", stage).allMatch(it -> it.link().distance(it.center()) < 1);
      assertNothingCovered(chips, room);
    }
  }

  @Test
  @Tag("long")
  void theActionBarOfEachOfTwelveMessagesCoversNothing() throws IOException {
    var journal = afterSends(5, Rule.PN, "n1", "n1", "n3");
    for (var stage : Stages.WHOLE) {
      var room = room(journal.latest(), stage);
      var chips = chips(journal, journal.latest(), room);
      var taken = new ArrayList<>(room.cards().boxes().values());
      chips.forEach(chip -> taken.add(chip.box()));

      for (var chip : chips) {
        var bar = ActionBar.place(14 * room.em(), 3.2 * room.em(), chip, chips, room);

        assertThat(stage.contains(bar)).isTrue();
        assertThat(bar.overlapArea(taken)).as("%s in %s", chip.description(), stage).isZero();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, PN", "3, PN", "3, VERSIONED", "2, LWW", "3, LWW", "2, OR_SET", "3, OR_SET"})
  void theMessagesOfOneSendAmongFewNodesShowTheirContent(int nodes, Rule rule) throws IOException {
    var journal = afterSends(nodes, rule, "n1");
    for (var stage : Stages.WHOLE) {
      var room = room(journal.latest(), stage);

      var chips = chips(journal, journal.latest(), room);

      assertThat(chips).hasSize(nodes - 1);
      assertThat(chips).as("%s", stage).allMatch(chip -> chip.shown().equals(chip.content()));
      assertThat(
              Flights.inSlowMotion(journal.latest(), room.cards(), ShownMessages.ALL, List.of())
                  .size())
          .isZero();
    }
  }

  /// Every moment is planned from the journal alone, as after a step back or in a recording.
  @ParameterizedTest
  @CsvSource({"2, OR_SET, 1", "3, VERSIONED, 2", "3, LWW, 3", "5, PN, 4", "8, PN, 5", "12, LWW, 6"})
  @Tag("long")
  void noMessageMovesOrIsCoveredWhileOthersComeAndGo(int nodes, Rule rule, long seed)
      throws IOException {
    var journal = afterRandomSteps(nodes, rule, seed);
    var moments = moments(journal);
    for (var stage : Stages.ALL) {
      var room = room(journal.latest(), stage);
      Map<Chip.Id, Point> before = Map.of();
      for (var moment : moments) {
        var chips = chips(journal, moment, room);

        var after = centers(chips);
        assertThat(after).as("seed %d, %s", seed, stage).hasSameSizeAs(moment.waiting());
        assertOldestNearestToReceiver(chips);
        var stayed = new HashMap<>(before);
        stayed.keySet().retainAll(after.keySet());
        assertThat(after.entrySet()).as("seed %d, %s", seed, stage).containsAll(stayed.entrySet());
        if (Stages.WHOLE.contains(stage)) {
          assertNothingCovered(chips, room);
        }
        before = after;
      }
    }
  }

  @Test
  void bothSidesOfAComparisonHaveTheSamePlaces() throws IOException {
    var left = afterRandomSteps(3, Rule.LWW, 7);
    var right = afterRandomSteps(3, Rule.OR_SET, 7);
    var room = room(left.latest(), Stages.HALVES.getFirst());

    assertThat(centers(chips(left, left.latest(), room)))
        .isNotEmpty()
        .isEqualTo(centers(chips(right, right.latest(), room)));
  }

  @Test
  void messagesBeyondTheCapacityOfALinkWaitBehindItsNewest() throws IOException {
    var journal = afterSends(2, Rule.PN, "n1 ".repeat(12).split(" "));

    var chips = chips(journal, journal.latest(), room(journal.latest(), Stages.WHOLE.getFirst()));

    assertThat(chips).hasSizeBetween(2, 11);
    assertThat(chips.getLast().behind()).hasSize(12 - chips.size());
    assertThat(chips.getLast().behind().getLast().id().name()).isEqualTo("m12");
    assertThat(chips.getLast().count()).doesNotContain("+").containsPattern("\\p{L}");
  }

  @Test
  void theFirstOfTwoMessagesLeadsOnEveryLink() throws IOException {
    var journal = afterSends(5, Rule.PN, "n1", "n1");
    for (var height = 490; height <= 570; height += 20) {
      var room = room(journal.latest(), new Box(0, 0, 1366, height));
      var chips = chips(journal, journal.latest(), room);

      assertOldestNearestToReceiver(chips);
      assertThat(chips).as("height %d", height).hasSize(8);
    }
  }

  @ParameterizedTest
  @CsvSource({"890, 510", "1030, 580", "1366, 510"})
  void eachOperationOnAShortLinkShowsItsAmount(int width, int height) throws Exception {
    var journal = afterOperations("n1+12>m1 n1-6>m2 n1+500>m3 m1>n2 m2>n2 m3>n2 m1>n3 m2>n3 m3>n3");
    var moment = moments(journal).get(6);
    var room = room(moment, new Box(0, 0, width, height));

    var chips = chips(journal, moment, room);

    assertThat(chips)
        .map(it ->
            it.title()
                + it.shown().cells().stream()
                    .map(cell -> " " + cell.figure())
                    .collect(Collectors.joining()))
        .containsExactly("m1 +12", "m2 −6", "m3 +500");
    assertNothingCovered(chips, room);
    assertThat(chips(journal, moment, new ChipPlan.Room(room.cards(), room.area(), true)))
        .allMatch(it -> it.title().equals(it.id().name()));
  }

  private static Journal afterOperations(String story) throws Exception {
    return StoryRecorder.record(
            Story.parse(story), ClusterSettings.of(3).withRule(Rule.OPERATIONS_FIFO))
        .journal();
  }

  private static void assertOldestNearestToReceiver(List<Chip> oldestFirst) {
    var byLink = oldestFirst.stream().collect(Collectors.groupingBy(chip -> chip.id().link()));
    byLink.forEach((link, chips) ->
        assertThat(chips)
            .as("%s", link)
            .map(chip -> chip.link().nearestFraction(chip.center()))
            .isSortedAccordingTo(Comparator.reverseOrder()));
  }

  private static void assertNothingCovered(List<Chip> chips, ChipPlan.Room room) {
    var taken = new ArrayList<>(room.cards().boxes().values());
    taken.addAll(room.cards().badges());
    for (var chip : chips) {
      assertThat(room.area().contains(chip.box())).isTrue();
      assertThat(chip.box().overlapArea(taken))
          .as("%s in %s", chip.description(), room.area())
          .isZero();
      taken.add(chip.box());
    }
  }

  @Test
  void namedMessagesShowTheirTypeUnlessItIsHiddenOrTheyWouldCoverEachOther() throws IOException {
    var journal = afterSends(3, Rule.VERSIONED, "n1", "n2", "n3");
    var now = journal.latest();
    var stage = new Box(0, 0, 1366, 500);
    var cards = room(now, stage).cards();
    var narrow = room(now, new Box(0, 0, 520, 300));

    assertThat(chips(journal, now, new ChipPlan.Room(cards, stage, false, true)))
        .extracting(Chip::title)
        .contains("m1 · PUSH v0: 0");
    assertThat(chips(journal, now, new ChipPlan.Room(cards, stage, true, true)))
        .extracting(Chip::title)
        .containsOnly("m1", "m2", "m3");
    assertNothingCovered(
        chips(journal, now, new ChipPlan.Room(narrow.cards(), narrow.area(), false, true)), narrow);
  }

  private static Map<Chip.Id, Point> centers(List<Chip> chips) {
    var centers = new HashMap<Chip.Id, Point>();
    for (var chip : chips) {
      centers.put(chip.id(), chip.center());
      chip.behind().forEach(later -> centers.put(later.id(), later.center()));
    }
    return centers;
  }

  private static List<ClusterSnapshot> moments(Journal journal) {
    return journal.read(0, Integer.MAX_VALUE).stream()
        .filter(entry -> entry.event() instanceof JournalEvent.Moved)
        .map(entry -> journal.snapshotAt(entry.position()))
        .toList();
  }

  private static List<Chip> chips(Journal journal, ClusterSnapshot moment, ChipPlan.Room room) {
    return ChipPlan.of(moment, WaitHistory.of(journal, moment), room);
  }

  private static ChipPlan.Room room(ClusterSnapshot snapshot, Box stage) {
    var cards = ClusterLayout.plan(stage.width(), stage.height(), snapshot, Map.of(), PROJECTOR);
    return new ChipPlan.Room(cards.snapped(), stage, false);
  }

  private static Cluster start(int nodes, Rule rule) throws IOException {
    return Cluster.start(ClusterSettings.of(nodes).withRule(rule).withManual(true));
  }

  private static Journal afterSends(int nodes, Rule rule, String... senders) throws IOException {
    try (var cluster = start(nodes, rule)) {
      Stream.of(senders).forEach(cluster.manual()::send);
      return cluster.journal().recordedUntil(cluster.journal().end());
    }
  }

  private static Journal afterRandomSteps(int nodes, Rule rule, long seed) throws IOException {
    var random = new Random(seed);
    try (var cluster = start(nodes, rule)) {
      for (var step = 0; step < 24; step++) {
        var waiting =
            cluster.journal().latest().waiting().stream()
                .sorted(Comparator.comparing(it -> Chip.Id.of(it).toString()))
                .toList();
        if (waiting.size() < 3 || (step % 3 == 0 && waiting.size() < 20)) {
          cluster.manual().send("n" + (1 + random.nextInt(nodes)));
          continue;
        }
        var frame = waiting.get(random.nextInt(waiting.size())).frame();
        switch (random.nextInt(4)) {
          case 0 -> cluster.manual().drop(frame);
          case 1 -> cluster.manual().duplicate(frame);
          default -> cluster.manual().deliver(frame);
        }
      }
      return cluster.journal().recordedUntil(cluster.journal().end());
    }
  }
}
