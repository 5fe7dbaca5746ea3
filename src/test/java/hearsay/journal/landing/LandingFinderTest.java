package hearsay.journal.landing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.story.Stories;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LandingFinderTest {
  private static final Set<String> LEFT = Set.of("n1", "n2", "n3");
  private static final Set<String> RIGHT = Set.of("n4", "n5");

  private static Landings last(Journal journal, boolean tellsRoutine) {
    var now = journal.latest();
    return new LandingFinder().at(journal, now, now.atNanos(), tellsRoutine);
  }

  private static Landings last(Story story) {
    return last(story.spread(1), false);
  }

  /// The distinct messages that are ever expected to tie, and those that did.
  private static void assertOneTieEachWay(LiveRun run, Set<String> side) {
    var expected =
        run.moments(false).stream()
            .flatMap(it -> it.landings().moving().stream())
            .filter(it -> it.outcome() == Outcome.TIED)
            .map(Landing::frame)
            .collect(Collectors.toSet());
    var tied = run.landings(false).ended().stream().filter(it -> it.outcome() == Outcome.TIED);

    assertThat(tied.toList())
        .satisfies(all -> assertThat(all).map(Landing::frame).hasSameElementsAs(expected))
        .map(it -> side.contains(it.link().from()))
        .containsExactlyInAnyOrder(true, false);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void afterAHealOneMessageInEachDirectionShowsTheTie(int amount) throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.VERSIONED, 5))) {
      run.click("n1", 1).hops(3).take(new Step.Split(List.of(LEFT, RIGHT)));
      run.click("n1", 1).click("n4", amount).hops(3);
      run.take(new Step.Heal(Set.of())).hops(20);

      assertOneTieEachWay(run, LEFT);
    }
  }

  @Test
  void concurrentUpdatesTieOnceInEachDirection() throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.VERSIONED, 5))) {
      var both = Map.<String, Operation>of("n1", Operation.of(1), "n2", Operation.of(1));
      run.hops(3).take(new Step.Together(both, null)).hops(20);

      assertOneTieEachWay(run, Set.of("n1"));
    }
  }

  @Test
  void aHealWithoutUpdatesOnBothSidesIsNoTieAndRoutineTrafficNeverLands() throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.VERSIONED, 5))) {
      run.click("n1", 1).hops(3).take(new Step.Split(List.of(LEFT, RIGHT))).hops(3);
      long heal = run.journal().end();
      run.take(new Step.Heal(Set.of())).hops(20);

      assertThat(run.moments(false))
          .filteredOn(it -> it.entry().position() >= heal)
          .anyMatch(it -> !it.now().flights().isEmpty())
          .allMatch(it -> it.landings().moving().isEmpty() && it.landings().ended().isEmpty());
    }
  }

  @Test
  void aReplacedUpdateIsNamedBeforeAndAfterTheLanding() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n2", 1).click("n1", 2);
    var frame = story.send("n1", "n2");

    assertThat(last(story).moving()).map(Landing::replaced).containsExactly(new Tally(1, 0));
    assertThat(last(story.deliver(frame)).ended())
        .map(Landing::replaced)
        .containsExactly(new Tally(1, 0));
  }

  @Test
  void onlyTheFirstOfTwoEqualMessagesLandsUntilItIsLost() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1);
    var push = story.send("n1", "n2");
    var pull = story.send("n1", "n2", new Message.Pull(new VersionedCounter(1, 1)));
    assertThat(last(story).moving()).map(Landing::frame).containsExactly(push);

    var landings = last(story.lose(push));

    assertThat(landings.moving()).map(Landing::frame).containsExactly(pull);
    assertThat(landings.ended())
        .map(Landing::frame, Landing::outcome)
        .containsExactly(tuple(push, Outcome.LOST));
  }

  @Test
  void aLateMessageStaysALandingAndItsBounceLeavesTheChangeInPlace() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    var late = story.send("n1", "n2");
    story.click("n1", 1).tell("n1", "n2");
    assertThat(last(story).moving())
        .map(Landing::frame, Landing::outcome)
        .containsExactly(tuple(late, Outcome.BOUNCED));

    assertThat(last(story.deliver(late)).ended())
        .map(Landing::outcome)
        .containsExactly(Outcome.TAKEN);
  }

  @Test
  void aDuplicateOfNewsLandsAndIsToldAfterItsOriginal() throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.PN, 2))) {
      var twice = new LinkFaults(false, 0, 0, 0, 1, 0);
      var link = Set.of(new Link("n1", "n2"));
      run.hops(3).take(new Step.SetFaults(List.of(new Step.SetFaults.Group(link, twice))));

      assertThat(run.click("n1", 1).hops(0.5).landings(false).moving())
          .map(Landing::outcome)
          .containsExactly(Outcome.TAKEN, Outcome.BOUNCED);
      assertThat(run.hops(1).landings(false).told()).map(Landing::outcome).contains(Outcome.TAKEN);
      assertThat(run.hops(3).landings(false).told())
          .map(Landing::outcome)
          .contains(Outcome.BOUNCED);
    }
  }

  @Test
  void atZeroDelayEachSlotKeepsItsComparisonUntilTheNextStep() throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.PN, 3).withHopNanos(0))) {
      var both = Map.<String, Operation>of("n1", Operation.of(1), "n2", Operation.of(1));

      assertThat(run.hops(1).take(new Step.Together(both, null)).hops(5).landings(false).ended())
          .map(it -> it.link().to())
          .containsExactlyInAnyOrder("n1", "n2", "n3", "n3");
      assertThat(run.take(new Step.Amnesia(false)).landings(false).ended()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+1>m1; m1>n2                         | n2 TAKEN
          n1+1>m1; m1>n2; m1>n3                  | n2 TAKEN, n3 TAKEN
          n1+1>m1; m1>n2; m1>n2                  | n2 BOUNCED
          n1+1>m1; m1>n2; drop m1 to n3          | n2 TAKEN, n3 LOST
          n1+1>m1; m1>n2; n1+1                   | ''
          n1+1; n1>n2; n2>n3                     | n3 TAKEN
          n1+1; n1<->n2                          | n2 TAKEN, n1 BOUNCED
          n1+1>m1; n2+1>m2; m1>n2; m2>n1         | n2 TIED, n1 TIED
          n1+1>m1; n1+1>m2; m2>n2; m1>n2         | n2 BOUNCED
          """)
  void inManualModeWhatAStepHasMovedStays(String story, String expected) throws Exception {
    var journal = Stories.record(Rule.VERSIONED, "nodes 3; " + story).journal();

    assertThat(
            last(journal, false).ended().stream()
                .map(it -> it.link().to() + " " + it.outcome())
                .collect(Collectors.joining(", ")))
        .isEqualTo(expected);
  }

  @Test
  void nothingStaysForACrashedOrRemovedReceiver() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4").click("n1", 1);
    story.tell("n1", "n2").tell("n1", "n3").tell("n1", "n4").crash("n2").remove("n3");

    assertThat(last(story).ended()).map(it -> it.link().to()).containsExactly("n4");
  }

  @Test
  void aRecordingWithoutStepsIsDividedByItsClicks() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");

    assertThat(last(story.click("n1", 1)).ended()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ofOneSendTheFirstPeersMessageIsToldFromItsSendUntilItIsRead(boolean isInside)
      throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.VERSIONED, 5))) {
      var sent = run.hops(2).click("n4", 1).hops(0.1).landings(isInside).told().orElseThrow();
      assertThat(sent.link()).isEqualTo(new Link("n4", "n1"));

      for (int i = 0; i < 6; i++) {
        assertThat(run.hops(0.5).landings(isInside).isTold(sent.frame())).isTrue();
      }
      assertThat(run.hops(2).landings(isInside).isTold(sent.frame())).isFalse();
    }
  }

  @Test
  void aQuestionToSeveralPeersHasThemAllAsReceiversButNewsOnlyItsOwn() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n2", 1);
    var pull = new Message.Pull(new VersionedCounter(0, 0));
    story.send("n1", "n3", pull);
    var question = story.send("n1", "n2", pull);
    story.send("n2", "n3");
    var news = story.send("n2", "n1");
    var now = story.snapshot();

    assertThat(Landings.receivers(now.flights().get(question), now)).containsExactly("n2", "n3");
    assertThat(Landings.receivers(now.flights().get(news), now)).containsExactly("n1");
  }

  @Test
  void everyQuestionWhoseAnswerMayRepairANodeIsShown() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2");
    var pull = new Message.Pull(new VersionedCounter(0, 0));
    story.happens(new JournalEvent.Stepped(new Step.Round("n3"), story.entries().size()));
    var first = story.send("n3", "n1", pull);
    var second = story.send("n3", "n2", pull);

    assertThat(last(story.spread(1), true).moving())
        .map(Landing::frame)
        .containsExactlyInAnyOrder(first, second);
  }

  @Test
  void ofOneRoundTheQuestionToANodeWithNewsIsTold() throws Exception {
    var journal = Stories.record(Rule.VERSIONED, "n3+1>m1; drop m1 to n1; round at n1").journal();

    assertThat(last(journal, true).exchange().orElseThrow().first().link())
        .isEqualTo(new Link("n1", "n3"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  @Tag("long")
  void theMessageThatRepairsANodeIsToldAndNoBounceThere(Rule rule) throws Exception {
    try (var run = new LiveRun(LiveRun.settings(rule, 3))) {
      run.click("n1", 1).hops(2);
      for (var node : List.of("n4", "n5", "n6", "n2")) {
        if (node.equals("n2")) {
          run.take(new Step.Crash(node)).hops(1);
        }
        long begin = run.journal().end();
        run.take(node.equals("n2") ? new Step.Restart(node) : new Step.Join(1)).hops(9);

        for (var isInside : List.of(false, true)) {
          assertRepairIsTold(run, node, begin, isInside);
        }
      }
    }
  }

  private static void assertRepairIsTold(LiveRun run, String node, long begin, boolean isInside) {
    var caughtUp =
        run.moments(isInside).stream()
            .filter(it -> it.entry().position() > begin)
            .dropWhile(it ->
                !(it.entry().event() instanceof JournalEvent.FrameDelivered delivery
                    && delivery.link().to().equals(node)
                    && !delivery.before().equals(delivery.after())))
            .toList();
    var repair = caughtUp.getFirst();
    long readNanos =
        repair.entry().atNanos() + (long) (Landings.READING_NANOS * repair.now().clockRate());

    assertThat(caughtUp)
        .filteredOn(it -> it.entry().atNanos() < readNanos)
        .allMatch(it -> repair.entry().equals(it.landings().told().orElseThrow().end()));
    assertThat(caughtUp)
        .filteredOn(it -> it.entry().atNanos() < 2 * readNanos - repair.entry().atNanos())
        .flatMap(it -> it.landings().told().stream().toList())
        .noneMatch(it -> it.link().to().equals(node) && it.outcome() != Outcome.TAKEN);
  }

  @Test
  @Tag("long")
  void inACrowdOneMessageIsToldAndOnlyThatOneStays() throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.PN, Replicas.MAX_BAR_NODES + 1))) {
      var moving = run.click("n1", 1).hops(0.5).landings(false);
      var landed = run.hops(1).landings(false);

      assertThat(landed.ended()).map(Landing::frame).containsExactly(moving.told().get().frame());
    }
  }

  @Test
  @Tag("long")
  void followingTheJournalInEitherDirectionGivesWhatAJumpGives() throws Exception {
    try (var run = new LiveRun(LiveRun.settings(Rule.VERSIONED, 5))) {
      var journal = run.journal();
      for (int i = 0; journal.end() < 3 * LandingFinder.BLOCK; i++) {
        run.click("n" + (1 + i % 5), 1).hops(i % 7);
      }
      var follower = new LandingFinder();

      for (long step = 1; step < 200; step++) {
        var now = journal.snapshotAt(100 + step * 131 % (journal.end() - 100));
        assertThat(follower.at(journal, now, now.atNanos(), true))
            .isNotEqualTo(Landings.NONE)
            .isEqualTo(new LandingFinder().at(journal, now, now.atNanos(), true));
      }
    }
  }
}
