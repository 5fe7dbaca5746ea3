package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.LatestUpdates;
import hearsay.journal.spread.Spread;
import hearsay.ui.model.narration.spread.CostText;
import hearsay.ui.model.narration.spread.SpreadNarrator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

public class UpdateSummaryTest {
  public static String told(Story story) {
    var text = SpreadNarrator.of(news(story), story.snapshot());
    return text.text();
  }

  static List<Spread> news(Story story) {
    var news = new LatestUpdates();
    var now = ClusterSnapshot.EMPTY;
    for (var entry : story.entries()) {
      now = ClusterFold.apply(now, entry);
      news.accept(entry, now);
    }
    return news.spreads();
  }

  private static Story five(Rule rule) {
    return Story.of(rule, "n1", "n2", "n3", "n4", "n5");
  }

  @Test
  void beforeTheFirstOperationThereIsNothingToTell() {
    assertThat(told(five(Rule.PN))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whoTellsAllIsSaidToDoSo(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3", "n4").click("n1", 1);
    var first = story.send("n1", "n2");
    var second = story.send("n1", "n3");
    var third = story.send("n1", "n4");

    assertThat(told(story)).isEqualTo(LAB.text("story.tells", "n1", "", 3));
    assertThat(told(story.deliver(first))).isEqualTo(LAB.text("story.tells", "n1", "", 3));
    assertThat(told(story.deliver(second).deliver(third)))
        .isEqualTo(LAB.text("story.told", "n1", "", 3));
  }

  @Test
  void whoComesAfterAllHaveHeardIsNoPartOfTheStory() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");

    assertThat(told(story.crash("n2").start("n2"))).isNotEmpty();
    assertThat(told(story.start("n3"))).isEmpty();
  }

  @Test
  void ofWhoWasRemovedUnheardNothingIsTold() {
    var story = Story.of(Rule.PN, "n1", "n2").cut("n1", "n2").click("n2", 1);

    assertThat(told(story)).startsWith(LAB.text("story.alone", "n2"));
    assertThat(told(story.remove("n2"))).isEmpty();
  }

  @Test
  void whatDiedWithACrashIsNotCalledConcurrentWithALaterClick() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).crash("n1").start("n1");

    story.click("n2", 1).tell("n2", "n1");

    assertThat(told(story)).isEqualTo(LAB.text("story.told", "n2", "n1", 0));
  }

  @Test
  void whoForgotAClickInACrashHasNotCrossedIt() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).tell("n1", "n2");

    story.crash("n2").start("n2").click("n2", 1);

    assertThat(told(story))
        .doesNotContainPattern(LAB.pattern("story.concurrent", ANY))
        .doesNotContain(EVENT.text("list.and", "n1", "n2"));
  }

  @Test
  void whoWasToldStaysInTheStoryWhenItCrashesOrLeaves() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4").click("n1", 1);
    story.tell("n1", "n2").tell("n1", "n3").tell("n1", "n4");
    var cost = CostText.of(news(story), story.snapshot()).text();

    story.crash("n2").remove("n3");

    assertThat(told(story)).isEqualTo(LAB.text("story.told", "n1", "", 3));
    assertThat(CostText.of(news(story), story.snapshot()).text())
        .isEqualTo(cost)
        .matches(LAB.pattern("cost", 4, 1, ANY, 3, ANY, ANY));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void forwardingIsToldOnceItsMessageIsInFlight(Rule rule) {
    var story = five(rule).click("n2", 1);
    var only = story.send("n2", "n1");

    assertThat(told(story)).isEqualTo(LAB.text("story.tells", "n2", "n1", 0));

    story.deliver(only);
    assertThat(told(story)).isEqualTo(LAB.text("story.told", "n2", "n1", 0));

    var next = story.send("n1", "n3");
    assertThat(told(story))
        .isEqualTo(LAB.text("story.told", "n2", "n1", 0) + LAB.text("story.passing.all", 1));

    story.deliver(next);
    story.tell("n1", "n4").tell("n1", "n5").tell("n4", "n3");

    assertThat(told(story))
        .isEqualTo(
            LAB.text("story.passed", "n2", "n1", 1, EVENT.text("list.and", "n3, n4", "n5"), "n1"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void duplicateDeliveriesAreNotNarrated(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2");
    story.tell("n2", "n3").tell("n2", "n1").tell("n3", "n2").tell("n3", "n1");

    assertThat(told(story)).isEqualTo(LAB.text("story.passed", "n1", "n2", 1, "n3", "n2"));
  }

  @Test
  void aLongWayIsToldByItsHops() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4").click("n1", 1);
    story.tell("n1", "n2").tell("n2", "n3").tell("n3", "n4");

    assertThat(told(story))
        .isEqualTo(
            LAB.text("story.reached", "n1", "", 3, 3) + LAB.text("story.reached.more", "n2"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whoCannotHearIsNamed(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").partition(Set.of("n1", "n2"), Set.of("n3"));
    story.click("n1", 1).tell("n1", "n2");

    assertThat(told(story))
        .isEqualTo(LAB.text("story.told", "n1", "n2", 0) + LAB.text("story.deaf", "n3"));
    assertThat(told(story.click("n3", 1)))
        .isEqualTo(LAB.text("story.alone", "n3") + LAB.text("story.alone.more"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whoHasJustStartedIsNotCutOff(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).start("n3").tell("n1", "n2");

    var waiting = rule == Rule.VERSIONED ? "story.waiting.pull" : "story.waiting";
    assertThat(told(story))
        .isEqualTo(LAB.text("story.told", "n1", "n2", 0) + LAB.text(waiting, "n3", 1));
  }

  @Test
  void clicksThatCrossedBothCount() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 5).tell("n1", "n2");
    story.click("n1", 1).click("n2", 1);

    assertThat(told(story))
        .isEqualTo(
            LAB.text("story.concurrent", EVENT.text("list.and", "n1", "n2"))
                + LAB.text("story.concurrent.more", 2));

    story.tell("n1", "n2");

    assertThat(told(story))
        .isEqualTo(
            LAB.text("story.concurrent", EVENT.text("list.and", "n1", "n2"))
                + LAB.text("story.concurrent.more", 2));

    story.tell("n2", "n1");

    assertThat(told(story))
        .isEqualTo(LAB.text("story.count", EVENT.text("list.and", "n1", "n2"), 2) + ": 5 → 7");
  }

  @Test
  void clicksThatCrossedHaveNoSumWhereOtherClicksArePartOfIt() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4").click("n3", 4);
    story.tell("n3", "n4").click("n4", 1).click("n1", 1).click("n2", 1);
    story.tell("n1", "n2").tell("n2", "n1");
    story.click("n1", 1).click("n2", 1);
    story.tell("n1", "n2").tell("n2", "n1").tell("n1", "n3").tell("n1", "n4");

    assertThat(told(story))
        .isEqualTo(LAB.text("story.count", EVENT.text("list.and", "n1", "n2"), 2));

    story.tell("n4", "n1").tell("n4", "n2").tell("n4", "n3");

    assertThat(told(story))
        .isEqualTo(LAB.text("story.count", EVENT.text("list.and", "n1", "n2"), 2));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 12})
  void whoJumpsBehindManyQuickClicksIsToldTheSame(int nodes) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
    var story = Story.of(Rule.PN, names);
    IntStream.range(0, 2 * nodes + 2).forEach(click -> story.click(names[click % nodes], 1));
    var journal = story.spread(1);

    var jumped = LatestUpdates.before(journal, journal.end()).spreads();

    assertThat(jumped).hasSize(nodes);
    assertThat(told(story)).startsWith(SpreadNarrator.of(jumped, journal.latest()).text());
  }

  @Test
  void whoJumpsToAMomentIsToldTheSame() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1).click("n2", 1);
    story.tell("n1", "n3");
    var journal = new Journal(() -> 0);
    story.entries().forEach(entry -> journal.append(entry.event()));

    var news = LatestUpdates.before(journal, journal.end()).spreads();

    assertThat(SpreadNarrator.of(news, journal.latest()))
        .isEqualTo(SpreadNarrator.of(news(story), story.snapshot()));
    assertThat(news).hasSize(2);
  }

  @Test
  void underPartZeroOneOfThemIsLost() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n3", 2).tell("n3", "n1");
    story.click("n2", 1).tell("n1", "n2");

    assertThat(told(story))
        .isEqualTo(LAB.text("story.lost", EVENT.text("list.and", "n2", "n3"), "n2’s +1", 1));
  }

  @ParameterizedTest
  @CsvSource({
    "VERSIONED, 20, story.lost",
    "VERSIONED, 40, story.lost.some",
    "PN, 20, story.count",
    "PN, 40, story.count"
  })
  void ofManyClicksNoListIsReadOutAndNoNumberThatIsNotKnown(Rule rule, int size, String key) {
    var who = size == 20 ? "20 " + LAB.text("nodes") : LAB.text("story.many");
    var words =
        rule == Rule.PN
            ? LAB.text(key, who, size) + ": 0 → " + size
            : LAB.text(key, who, LAB.text("story.clicks", 19), 19);
    var nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    var story = Story.of(rule, nodes.toArray(String[]::new));

    nodes.forEach(node -> story.click(node, 1));
    nodes.subList(1, size).forEach(node -> story.tell(node, "n1"));
    nodes.subList(1, size).forEach(node -> story.tell("n1", node));

    assertThat(told(story)).isEqualTo(words);
  }

  @Test
  void ofManyClicksNotAllAreSaidToCountWhileTheFirstIsUnheard() {
    var nodes = IntStream.rangeClosed(1, 40).mapToObj(i -> "n" + i).toList();
    var story = Story.of(Rule.PN, nodes.toArray(String[]::new));
    nodes.forEach(node -> story.click(node, 1));

    nodes.subList(2, 40).forEach(node -> story.tell(node, "n2"));
    nodes.stream().filter(node -> !node.equals("n2")).forEach(node -> story.tell("n2", node));

    // As the window reads: all that came since its last picture, and only the last clicks are
    // known.
    var now = story.snapshot();
    var news = new LatestUpdates();
    story.entries().forEach(entry -> news.accept(entry, now));
    assertThat(SpreadNarrator.of(news.spreads(), now).text())
        .startsWith(LAB.text("story.concurrent", LAB.text("story.many")));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void anOrdinaryClickAfterAnotherIsNotCompared(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).tell("n1", "n2").click("n2", 1);

    assertThat(told(story.tell("n2", "n1"))).isEqualTo(LAB.text("story.told", "n2", "n1", 0));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatItTookIsSaidOnceNothingOfItFlies(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2").tell("n2", "n3");
    var late = story.send("n1", "n3");

    assertThat(CostText.of(news(story), story.snapshot()).text()).isEmpty();

    story.deliver(late);

    assertThat(CostText.of(news(story), story.snapshot()).text())
        .isEqualTo(LAB.text("cost", 3, 2, "4 ms", 3, "90 B", 33));
  }

  @Test
  void whoHasCrashedIsNotSaidToCountAlone() {
    assertThat(told(five(Rule.PN).click("n1", 1).crash("n1")))
        .isEqualTo(LAB.text("story.lost.one", "n1’s +1"));
  }

  @Test
  void whoForgetsToForwardIsNotSaidToPassItOn() {
    var story = Story.of(Rule.PN);
    story.happens(
        new JournalEvent.ClusterStarted(
            Rule.PN, "mesh", 0, 1, false, InjectedBug.SILENCE, null, null, null));
    story.start("n1").start("n2").start("n3");
    story.happens(new JournalEvent.TopologyChanged("mesh", Story.mesh("n1", "n2", "n3")));

    assertThat(told(story.click("n1", 1).tell("n1", "n2")))
        .isEqualTo(LAB.text("story.keeping", "n1", "n2", 1));
  }

  @Test
  void aClickThatAmnesiaHidesIsTakenForOldNews() {
    var story = Story.of(Rule.PN, "n1", "n2").happens(new JournalEvent.AmnesiaChanged(true));
    story.click("n1", 1).tell("n1", "n2").crash("n1").recover("n1", PnCounter.empty());

    assertThat(told(story.click("n1", 1).tell("n1", "n2")))
        .isEqualTo(LAB.text("story.mistaken", "n1", "n2", 1));
  }

  @Test
  void ofSidesThatWereEqualForAWhileTheOneLosesThatFallsBehind() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").cut("n1", "n2").cut("n1", "n3");
    story.click("n1", 1).click("n3", 1).tell("n3", "n2").click("n1", 1);

    story.heal("n1", "n2").heal("n1", "n3").tell("n1", "n2").tell("n1", "n3");

    assertThat(story.node("n1").lost()).isEqualTo(Tally.ZERO);
    assertThat(story.node("n3").lost()).isEqualTo(new Tally(1, 0));
  }

  @Test
  void aClickThatIsLostIsNotSaidToBeOnItsWay() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").cut("n1", "n2");
    story.click("n2", 1).click("n2", 1).click("n1", 1);

    story.heal("n1", "n2").heal("n2", "n1").tell("n2", "n1");

    assertThat(told(story)).isEqualTo(LAB.text("story.lost.one", "n1’s +1"));
  }

  @Test
  void aClickThatIsRefusedBehindACutOfOneWayIsNotSaidToBeTold() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").sever("n1", "n2");

    story.click("n1", 1).click("n1", 1).click("n2", 1).tell("n2", "n1");

    assertThat(told(story)).isEqualTo(LAB.text("story.refused", "n2’s +1", "n1", 1));
  }

  @Test
  void aClickBehindACutOfOneWayIsNotLostWhileAnotherCouldSaveIt() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").sever("n1", "n2");

    story.click("n1", 1).click("n2", 1).tell("n2", "n1");

    assertThat(told(story)).isEqualTo(LAB.text("story.refused", "n2’s +1", "n1", 1));
  }

  @Test
  void onlyWhoPassedItOnIsSaidToHave() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4").click("n3", 1);

    story.tell("n3", "n2").tell("n3", "n4").tell("n2", "n1");

    assertThat(told(story))
        .isEqualTo(
            LAB.text("story.passed", "n3", EVENT.text("list.and", "n2", "n4"), 1, "n1", "n2"));
  }

  @Test
  void hundredsThatAreFiredTogetherAreToldOfWithoutFollowingEach() {
    var nodes = IntStream.rangeClosed(1, 201).mapToObj(i -> "n" + i).toList();
    var story = Story.of(Rule.PN, Set.of(), nodes.toArray(String[]::new));

    nodes.forEach(node ->
        story
            .happens(new JournalEvent.OperationClicked(node, Operation.of(1), 7))
            .applied(node, 1));

    assertThat(news(story)).isEmpty();
    assertThat(told(story)).isEqualTo(LAB.text("story.concurrent", LAB.text("story.many")));
    assertThat(news(story.click("n1", 1))).hasSize(1);
  }
}
