package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.merge.Recovery;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.counter.Convergence;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WhyTextTest {
  private final Journal journal = new Journal(() -> 0);

  @Test
  void whereNobodyRunsNobodyHoldsAnything() {
    journal.append(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 1, 1, false));

    assertThat(why().lines()).containsExactly(LAB.text("why.nobody"));
  }

  @Test
  void whereAllIsWellAllHoldEverything() {
    start(3);

    assertThat(why().lines()).containsExactly(LAB.text("why.all"));
  }

  @Test
  void whatAllHoldBeyondWhatWasAcknowledgedIsExplained() {
    var past = PnCounter.empty().plus(new ActorId("n0", 1), 153, 0);
    var story = Story.logged(Rule.PN, "n1").crash("n1").recover("n1", past);
    story.entries().forEach(entry -> journal.append(entry.event()));

    assertThat(why().lines().getLast()).startsWith(LAB.text("why.beyond", 153));
  }

  @Test
  void whoLacksWhatIsSaidInOneLineHoweverManyTheyAre() {
    start(20);
    var actor = new ActorId("n1", 1);
    var after = PnCounter.empty().plus(actor, 1, 0);
    journal.append(new JournalEvent.OperationsApplied("n1", 1, 0, PnCounter.empty(), after));

    assertThat(why().lines())
        .containsExactly(
            LAB.text(
                "why.unheard",
                LAB.text(
                    "why.since",
                    VERDICT.text(
                        "lacks", EVENT.text("list.more", "n2, n3, n4, n5, n6", 14), 2, "+1", "n1"),
                    "0:00",
                    1)));
  }

  @Test
  void whereACrashedNodeLiesBetweenTheSidesItIsNamed() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3");
    var line =
        Set.of(
            new Link("n1", "n2"), new Link("n2", "n1"), new Link("n2", "n3"), new Link("n3", "n2"));
    story.happens(new JournalEvent.TopologyChanged("line", line));
    story.crash("n2").click("n1", 2).entries().forEach(entry -> journal.append(entry.event()));

    assertThat(why().lines())
        .containsExactly(
            LAB.text(
                "why.unheard",
                LAB.text("why.since", VERDICT.text("lacks", "n3", 1, "+2", "n1"), "0:00", 2)),
            LAB.text("why.down", "n2"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void afterManyClicksItIsSaidFirstHowManyNodesLackSomething(Rule rule) {
    var nodes = IntStream.rangeClosed(1, 20).mapToObj(i -> "n" + i).toList();
    var story = Story.of(rule, nodes.toArray(String[]::new));
    nodes.forEach(node -> story.click(node, 1));
    nodes.subList(1, 20).forEach(node -> story.tell(node, "n1"));
    if (rule == Rule.VERSIONED) { // the tied states must meet
      nodes.forEach(a -> nodes.stream().filter(b -> !b.equals(a)).forEach(b -> story.tell(a, b)));
    }

    var why = WhyText.of(story.snapshot(), new JournalTimes(story.spread(1)), 0);

    var lacking = rule == Rule.PN ? 19 : 20;
    assertThat(why.lines())
        .filteredOn(
            line -> !line.equals(LAB.text("why.stuck")) && !line.endsWith(LAB.text("why.tied", "")))
        .first()
        .isEqualTo(LAB.text("why.many", lacking, 20));
    assertThat(why.lines())
        .filteredOn(line -> line.contains(LAB.text("verdict.lost.of", " +1", "n")))
        .hasSize(2);
  }

  @Test
  void partZeroIsNotBlamedForWhatACrashTook() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").tell("n2", "n1").click("n2", 1).crash("n2");
    story.entries().forEach(entry -> journal.append(entry.event()));

    assertThat(why().lines())
        .containsExactly(
            LAB.text("why.gone"),
            LAB.text("why.since", LAB.text("why.lost", "+1", "n2"), "0:00", 1));
  }

  @Test
  void norIsItOnceTheCrashedIsBackAndOthersHaveCountedOn() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n2", 1).crash("n2").start("n2");
    story.click("n1", 1).tell("n1", "n2").entries().forEach(entry -> journal.append(entry.event()));

    assertThat(why().lines()).startsWith(LAB.text("why.gone"));
  }

  @Test
  void whyPartZeroIsStuckIsSaidFirst() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).tell("n1", "n2");
    story.click("n1", 1).click("n2", -1).tell("n1", "n2").tell("n2", "n1");
    story.entries().forEach(entry -> journal.append(entry.event()));

    assertThat(why().lines().getFirst()).contains(LAB.text("why.stuck"));
  }

  @Test
  void whatNobodyHoldsHasNoHolderToMeet() {
    start(2, InjectedBug.SUMS);
    var mine = PnCounter.empty().plus(new ActorId("n1", 1), 1, 0);
    journal.append(new JournalEvent.OperationsApplied("n1", 1, 0, PnCounter.empty(), mine));
    journal.append(new JournalEvent.OperationsApplied("n2", 1, 0, PnCounter.empty(), mine));

    assertThat(why().lines()).last().isEqualTo(LAB.text("why.lost", "+1", "n2"));
  }

  @Test
  void theLawThatIsBrokenOnPurposeStandsFirst() {
    start(2, InjectedBug.SUMS);
    var actor = new ActorId("n1", 1);
    var after = PnCounter.empty().plus(actor, 1, 0);
    journal.append(new JournalEvent.OperationsApplied("n1", 1, 0, PnCounter.empty(), after));

    assertThat(why().lines())
        .hasSize(2)
        .first()
        .isEqualTo(InjectedBugText.invariant(InjectedBug.SUMS));
  }

  @Test
  void whoCountsTooMuchIsNamed() {
    start(3, InjectedBug.ADDITION);
    var actor = new ActorId("n1", 1);
    var once = PnCounter.empty().plus(actor, 1, 0);
    journal.append(new JournalEvent.OperationsApplied("n1", 1, 0, PnCounter.empty(), once));
    for (var node : List.of("n2", "n3")) {
      var thrice = once.plus(actor, 2, 0);
      journal.append(new JournalEvent.OperationsApplied(node, 0, 0, PnCounter.empty(), thrice));
    }

    assertThat(why().lines()).contains(VERDICT.text("exceeds", "n2, n3", 2, "+2", "n1"));
  }

  private void start(int nodes) {
    start(nodes, InjectedBug.NONE);
  }

  private void start(int nodes, InjectedBug mistake) {
    journal.append(
        new JournalEvent.ClusterStarted(Rule.PN, "mesh", 1, 1, false, mistake, null, null, null));
    IntStream.rangeClosed(1, nodes)
        .forEach(i ->
            journal.append(
                new JournalEvent.NodeStarted(
                    "n" + i,
                    new PeerAddress("127.0.0.1", 20_000 + i),
                    new ActorId("n" + i, 1),
                    PnCounter.empty(),
                    false)));
  }

  private WhyText why() {
    ClusterSnapshot snapshot = journal.latest();
    return WhyText.of(snapshot, new JournalTimes(journal), 0);
  }

  @Test
  void whatIsLostToAnOldCopyOfALogIsNotBlamedOnAnEmptyNode() {
    var story = Story.logged(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");
    story.crash("n1").recover("n1", PnCounter.empty()).click("n1", 1);

    var why = WhyText.of(story.snapshot(), new JournalTimes(story.spread(1)), 0);

    assertThat(why.lines()).anyMatch(line -> line.contains(LAB.text("why.set_back")));
  }

  private static List<String> lines(Story story) {
    return WhyText.of(story.snapshot(), new JournalTimes(story.spread(1)), 0).lines();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whoLacksAsManyOfANodeNeedNotLackTheSame(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).tell("n1", "n2").cut("n1", "n2");

    story.click("n1", 2).crash("n1").start("n1").click("n1", 1);

    assertThat(lines(story))
        .map(line ->
            line.replaceFirst(
                LAB.pattern("why.since", "", ANY, 1) + "|" + LAB.pattern("why.since", "", ANY, 2),
                ""))
        .startsWith(
            VERDICT.text("lacks", "n1", 1, "+1", "n1"),
            VERDICT.text("lacks", "n2", 1, "+1", "n1"),
            LAB.text("why.lost", "+2", "n1"));
    assertThat(lines(story).getLast())
        .isEqualTo(LAB.text(rule == Rule.PN ? "why.heal" : "why.heal.only", "n1–n2"));
  }

  @Test
  void amnesiaIsBlamedOnlyForWhatHidesBelowThePeersMemory() {
    var story = Story.of(Rule.PN, "n1", "n2").happens(new JournalEvent.AmnesiaChanged(true));

    story
        .click("n1", 2)
        .crash("n1")
        .recover("n1", PnCounter.empty())
        .click("n1", 1)
        .tell("n1", "n2");
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("lost", "n1: +2"));
    assertThat(lines(story).getLast()).endsWith(LAB.text("why.crash"));

    story.crash("n1").recover("n1", PnCounter.empty()).click("n1", 1);
    assertThat(story.verdict().text())
        .isEqualTo(VERDICT.text("also_lost", VERDICT.text("amnesia", "n1: +1"), "n1: +2"));
    assertThat(lines(story.cut("n1", "n2").click("n2", 1)))
        .anyMatch(line -> line.contains(LAB.text("why.amnesia")));
  }

  @ParameterizedTest
  @EnumSource(
      value = InjectedBug.class,
      names = {"SILENCE", "ADDITION"})
  void aRuleThatDropsNothingIsNotBlamedForACrash(InjectedBug mistake) {
    var story = Story.mistaken(mistake, "n1", "n2").click("n1", 1).crash("n1");

    assertThat(story.verdict()).isInstanceOf(Verdict.LostWithCrash.class);
    assertThat(lines(story)).doesNotContain(InjectedBugText.invariant(mistake));
  }

  @Test
  void whatOnlyALogHoldsIsNotLost() {
    var story = Story.logged(Rule.PN, "n1", "n2").click("n2", 1).crash("n2");

    assertThat(lines(story)).singleElement().asString().matches(LAB.pattern("why.unheld", ANY));
  }

  @Test
  void nobodyLacksWhatAdditionMadeUp() {
    var story = Story.mistaken(InjectedBug.ADDITION, "n1", "n2").click("n1", 1);

    var twice = PnCounter.of(story.node("n1").actor(), new Tally(2, 0));
    story.deliver(story.send("n1", "n2", new Message.State(twice)));

    assertThat(story.verdict()).isInstanceOf(Verdict.Overcounted.class);
    assertThat(lines(story)).noneMatch(WhyTextTest::isLack);
  }

  @Test
  void aClickIsNotDatedByAForgottenOneOfTheSameNumber() {
    var story = Story.of(Rule.PN, "n1", "n2").happens(new JournalEvent.AmnesiaChanged(true));

    story.click("n1", 1).crash("n1").recover("n1", PnCounter.empty()).click("n1", 1);

    assertThat(lines(story).getFirst())
        .startsWith(VERDICT.text("lacks", "n2", 1, "+1", "n1") + ";");
  }

  @Test
  void part0IsNotBlamedAloneWhereACrashHadItsPart() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).click("n2", 2).tell("n2", "n1");
    assertThat(lines(story)).noneMatch(line -> line.contains(LAB.text("why.crash.perhaps")));

    story.click("n1", 3).tell("n1", "n2").click("n1", 3).crash("n1").start("n1").tell("n2", "n1");

    assertThat(lines(story))
        .anyMatch(line -> line.equals(LAB.text("why.part0")))
        .anyMatch(line -> line.contains(LAB.text("why.crash.perhaps")));
  }

  @Test
  void nodesThatPassNothingOnAreNotSaidToHaveSides() {
    var story =
        Story.of(Rule.PN)
            .happens(
                new JournalEvent.ClusterStarted(
                    Rule.PN, "mesh", 0, 1, true, InjectedBug.SILENCE, null, null, null));
    story
        .start("n1")
        .start("n2")
        .start("n3")
        .happens(new JournalEvent.TopologyChanged("mesh", Story.mesh("n1", "n2", "n3")));

    story.click("n1", 1).tell("n1", "n2").crash("n1");

    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().text())
        .endsWith(LAB.text("verdict.silent"));
    assertThat(lines(story).getLast()).startsWith(LAB.text("why.down.silent", "n1"));
  }

  @ParameterizedTest
  @EnumSource(names = {"SUMS", "CLOCK"})
  void whereTheMergeLosesTooACrashIsOnlyAPossibleCause(InjectedBug mistake) {
    var story = Story.mistaken(mistake, "n1", "n2").click("n1", 1).crash("n1");

    assertThat(lines(story).getLast()).contains(LAB.text("why.crash.perhaps"));
  }

  @Test
  void whatIsPartlyInALogIsSaidToBePartlyLost() {
    var story = Story.logged(Rule.PN, "n1", "n2").click("n1", 1).crash("n1");

    story.start("n1").click("n1", 2).crash("n1");

    assertThat(lines(story).getFirst())
        .startsWith(VERDICT.text("lacks", "n2", 1, "+3", "n1"))
        .matches(LAB.pattern("why.unheld.lost", ANY, "+1"));
  }

  private static boolean isLack(String line) {
    return line.matches(VERDICT.pattern("lacks", ANY, 1, ANY, ANY))
        || line.matches(VERDICT.pattern("lacks", ANY, 2, ANY, ANY));
  }
}
