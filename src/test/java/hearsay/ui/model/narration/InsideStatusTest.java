package hearsay.ui.model.narration;

import static hearsay.ui.model.narration.InsideClaimChecker.INSIDE;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.spread.Exchange;
import hearsay.run.StoryRecorder;
import hearsay.story.Cue;
import hearsay.story.Story;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.NewcomerClaim;
import hearsay.ui.model.narration.claim.NewcomerClaim.Obstacle;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.narration.inside.InsideClaim;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What the message bar says about exchanges, crashes, restarts and newcomers.
class InsideStatusTest {
  private static final String LOST_PUSH =
      "rule versioned; nodes 3; log on; n1+1>m1; m1>n2; drop m1 to n3";
  private static final String WITHOUT_SERVER = "nodes 2; manual off; n1+1; crash discovery; join";

  private static Journal play(String text) throws Exception {
    var story = Story.parse(text);
    var base = ClusterSettings.of(1).withHost(new MemoryHost());
    return StoryRecorder.record(story, story.rule() == null ? base : base.withRule(story.rule()))
        .journal();
  }

  private static Status after(String text, Audience audience) throws Exception {
    var journal = play(text);
    return InsideClaimChecker.jump(journal, journal.latest(), audience);
  }

  private static Status after(String text) throws Exception {
    return after(text, INSIDE);
  }

  private static Exchange exchange(Status status) {
    assertThat(status.headline()).isInstanceOf(InsideClaim.Messages.class);
    return ((InsideClaim.Messages) status.headline()).exchange();
  }

  private static List<MessageKind> kinds(Status status) {
    return exchange(status).legs().stream().map(it -> it.message().kind()).toList();
  }

  private static List<Claim> parts(Status status) {
    return ((InsideClaim.Sentences) status.line().orElseThrow()).parts();
  }

  @Test
  void pullIsToldFromItsTimerToTheDecision() throws Exception {
    var asked = after(LOST_PUSH + "; round at n3");
    var answered = after(LOST_PUSH + "; round at n3; m2>n1");
    var decided = after(LOST_PUSH + "; round at n3; m2>n1; m3>n3");

    assertThat(kinds(asked)).containsExactly(MessageKind.PULL);
    assertThat(parts(asked))
        .containsExactly(
            new InsideClaim.Reason(Exchange.Cause.TIMER, "n3"),
            new ManualClaim.Waits("m2", List.of("n1", "n2")));
    assertThat(kinds(answered)).containsExactly(MessageKind.PULL, MessageKind.PUSH);
    assertThat(parts(answered)).noneMatch(InsideClaim.Takes.class::isInstance);
    assertThat(decided.headline().text()).isEqualTo(answered.headline().text());
    assertThat(parts(decided))
        .singleElement()
        .isInstanceOfSatisfying(
            InsideClaim.Takes.class, it -> assertThat(it.received()).isEqualTo(BigInteger.ONE));
  }

  @Test
  void secondAnswerChangesNothing() throws Exception {
    var status = after(LOST_PUSH + "; round at n3; m2>n1; m3>n3; m2>n2; m4>n3");

    assertThat(exchange(status).first().link().to()).isEqualTo("n2");
    assertThat(parts(status))
        .singleElement()
        .isInstanceOfSatisfying(
            InsideClaim.Unchanged.class,
            it -> assertThat(it.why()).isEqualTo(InsideClaim.Unchanged.Why.SAME_VERSION));
  }

  @Test
  void exchangeStaysInTheBarWhileTheNextMessageIsBeingDelivered() throws Exception {
    var journal = play(LOST_PUSH + "; round at n3; m2>n1; m3>n3");

    assertThat(JournalPages.forward(journal, 0, journal.end()))
        .filteredOn(it ->
            it.event() instanceof JournalEvent.Moved(var move) && move instanceof Step.Deliver)
        .map(it -> InsideClaimChecker.jump(journal, journal.snapshotAt(it.position() + 1), INSIDE))
        .hasSize(3)
        .allMatch(it -> it.headline() instanceof InsideClaim.Messages);
  }

  @Test
  void lostPushIsCalledLost() throws Exception {
    assertThat(parts(after(LOST_PUSH))).singleElement().isInstanceOf(InsideClaim.Lost.class);
  }

  @Test
  void digestThatDiffersIsFollowedThroughAllThreeMessages() throws Exception {
    var status = after("nodes 2; n1+1>m1; drop m1 to n2; round at n1; m2>n2; m3>n1; m4>n2");

    assertThat(kinds(status))
        .containsExactly(MessageKind.DIGEST, MessageKind.REQUEST, MessageKind.STATE);
    assertThat(parts(status))
        .hasExactlyElementsOfTypes(InsideClaim.Returned.class, CounterClaim.Arrival.class);
  }

  @Test
  void otherStagesAndOpenQuestionsAreToldNoExchange() throws Exception {
    var story = LOST_PUSH + "; round at n3; m2>n1; m3>n3";
    var asked = new Audience(false, Set.of(Concealed.STATUS), Optional.empty());

    assertThat(ClaimChecker.claims(after(story, Audience.VIEWER)))
        .noneMatch(InsideClaim.class::isInstance);
    assertThat(ClaimChecker.claims(after(story, asked.at(Cue.Stage.INSIDE))))
        .noneMatch(InsideClaim.class::isInstance);
  }

  @Test
  void partitionAndLostUpdateKeepTheHeadline() throws Exception {
    assertThat(after("rule versioned; nodes 3; isolate n3; n1+1>m1; m1>n2").text().kind())
        .isEqualTo(Kind.PARTITIONED);
    assertThat(after("rule versioned; nodes 2; n1+1>m1; n2+1>m2; m1>n2; m2>n1").text().kind())
        .isEqualTo(Kind.WRONG_RESULT);
  }

  @Test
  void crashEmptiesTheMemoryAndRestartReplaysTheLog() throws Exception {
    var story = "rule versioned; nodes 2; log on; n1+1>m1; m1>n2; n1+1>m2; m2>n2; crash n1";
    var crashed = after(story);
    var restarted = after(story + "; n2+1; restart n1");

    assertThat(crashed.headline()).isEqualTo(new InsideClaim.Crashed(List.of("n1")));
    assertThat(crashed.line()).contains(new InsideClaim.Remains(1, true));
    // The log begins with a snapshot, which the card shows as a record too.
    assertThat(restarted.headline()).isEqualTo(new InsideClaim.Restarted("n1", OptionalLong.of(3)));
    assertThat(restarted.line())
        .contains(
            new InsideClaim.AfterReplay(
                new InsideClaim.Standing("n1", BigInteger.TWO, true, false)));
    assertThat(after(story.replace("log on; ", "")).line())
        .contains(new InsideClaim.Remains(1, false));
  }

  @ParameterizedTest
  @EnumSource(names = {"GRAPH", "INSIDE"})
  void newcomerSaysThatTheServerIsStoppedAndThenThatItHasItsPeers(Cue.Stage stage)
      throws Exception {
    var alone = after(WITHOUT_SERVER, Audience.VIEWER.at(stage));
    var journal = play(WITHOUT_SERVER + "; restart discovery");
    var claims = new ArrayList<Claim>();
    for (long position = 1; position <= journal.end(); position++) {
      var status =
          InsideClaimChecker.jump(journal, journal.snapshotAt(position), Audience.VIEWER.at(stage));
      ClaimChecker.claims(status).forEach(claims::add);
    }

    assertThat(alone.headline())
        .isEqualTo(new NewcomerClaim.Alone(List.of("n3"), Obstacle.SERVER_STOPPED));
    assertThat(alone.needsDiscovery()).isTrue();
    assertThat(alone.heal()).isEmpty();
    assertThat(claims)
        .noneMatch(it -> it.kind() == Kind.PARTITIONED)
        .containsSubsequence(
            alone.headline(),
            new NewcomerClaim.Alone(List.of("n3"), Obstacle.REGISTERING),
            new NewcomerClaim.Introduced("n3", stage == Cue.Stage.GRAPH));
    assertThat(InsideClaimChecker.checkAll(journal)).contains(NewcomerClaim.Introduced.class);
  }

  /// Runs five nodes at the window's pace, and returns the status of each quarter of a second.
  private static List<Status> watch(Rule rule, int seconds, int clickAtSecond) throws Exception {
    var host = new MemoryHost();
    var settings = ClusterSettings.of(5).withRule(rule).withHopNanos(Pace.LECTURE_HOP_NANOS);
    var statuses = new ArrayList<Status>();
    try (var cluster = Cluster.start(settings.withHost(host))) {
      for (int quarter = 0; quarter < 4 * seconds; quarter++) {
        if (quarter == 4 * clickAtSecond) {
          var _ = cluster.operate("n4", Operation.of(1), cluster.nextClockMillis());
        }
        host.scheduler().sleep(Duration.ofMillis(250));
        var now = cluster.journal().latest();
        var moment = new ShownMoment(now, now, List.of(), true, true, cluster.nowNanos(), 0);
        statuses.add(new StatusFollower(cluster::journal).onFrame(moment, INSIDE));
      }
    }
    return statuses;
  }

  @Test
  @Tag("long")
  void idleNodesAlwaysHaveOneWholeRoundInTheBar() throws Exception {
    for (var rule : List.of(Rule.PN, Rule.VERSIONED)) {
      var statuses = watch(rule, 150, -1);
      var runs = new ArrayList<List<Exchange>>();
      for (var status : statuses) {
        if (status.headline() instanceof InsideClaim.Messages(var told, _, _)) {
          if (runs.isEmpty() || !runs.getLast().getFirst().has(told.first().frame())) {
            runs.add(new ArrayList<>());
          }
          runs.getLast().add(told);
        }
      }

      assertThat(statuses.subList(4 * 15, statuses.size()))
          .allMatch(it -> it.line().orElseThrow() instanceof InsideClaim);
      assertThat(runs).hasSizeGreaterThan(3);
      assertThat(runs.subList(0, runs.size() - 1))
          .allSatisfy(run -> {
            assertThat(run.getFirst().legs()).as("from its start").hasSize(1);
            assertThat(run.getLast().legs()).as("to its answer").hasSize(2);
            assertThat(run).filteredOn(it -> !it.isOpen()).hasSizeGreaterThan(4 * 3);
          });
    }
  }

  @Test
  void clickCutsARoutineExchangeShortAndIsToldToItsEnd() throws Exception {
    var statuses = watch(Rule.VERSIONED, 7, 2);

    assertThat(exchange(statuses.get(7)).isPull()).isTrue();
    assertThat(statuses.subList(8, statuses.size()))
        .map(InsideStatusTest::exchange)
        .allMatch(it -> it.cause() == Exchange.Cause.UPDATE && it.first().link().to().equals("n1"));
    assertThat(parts(statuses.getLast())).singleElement().isInstanceOf(InsideClaim.Takes.class);
  }

  @Test
  void anErasedDiskIsNewsAndLeavesNothingToReplay() throws Exception {
    var story = "nodes 2; log on; n2+4 n2>n1; crash n2; n1+1; erase n2";

    var erased = after(story);
    var restarted = after(story + "; restart n2");

    assertThat(erased.headline())
        .isEqualTo(new ClusterClaim.Down(List.of("n2"), ClusterClaim.Down.Cause.ERASURE));
    assertThat(erased.line()).contains(new InsideClaim.Remains(1, false));
    assertThat(restarted.headline()).isEqualTo(new InsideClaim.Restarted("n2", OptionalLong.of(0)));
    assertThat(restarted.line())
        .contains(new InsideClaim.Standing("n2", BigInteger.ZERO, true, false));
  }
}
