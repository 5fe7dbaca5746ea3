package hearsay.ui.graph.inside;

import static hearsay.base.text.Wording.CARD_STATE;
import static hearsay.base.text.Wording.OPENED_CARD;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.peer.PeerState;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.description.Description;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.verdict.Lag;
import hearsay.story.Stories;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.inside.NodePanels.Time;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodePanelsTest {
  private static final long SECOND = 1_000_000_000L;

  private final NodePanels panels = new NodePanels();

  private static Journal record(String story) throws Exception {
    return Stories.record(Rule.PN, story).journal();
  }

  private static Story withPeersOfN1(String... names) {
    var story = Story.of(Rule.PN, names);
    for (var peer : List.of(names).subList(1, names.length)) {
      story.happens(new JournalEvent.PeerChanged("n1", peer, PeerState.ACTIVE, Detail.NONE));
    }
    return story;
  }

  private static Time replayAt(long nanos) {
    return new Time(OptionalLong.empty(), nanos);
  }

  private static Time at(long clusterNanos) {
    return new Time(OptionalLong.of(clusterNanos), Time.OVER);
  }

  private NodePanel panel(Journal journal, String node, Time time, Concealed... concealed) {
    return panels.of(journal, journal.latest(), node, time, Set.of(concealed));
  }

  private NodeDisk disk(Journal journal, Time time, Concealed... concealed) {
    return requireNonNull(panel(journal, "n1", time, concealed).disk());
  }

  private CardModel card(Journal journal, String node, Time time) {
    var now = journal.latest();
    var marks = CardMarks.NONE.withReplays(Map.of(node, panels.replayed(journal, now, node, time)));
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    return requireNonNull(
        CardModels.of(now, now.groups(), CardPlan.EMPTY.collapsed(), ui, Highlights.NONE, 0)
            .get(node));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pn", "versioned"})
  void aReplayStepsThroughTheLoggedValuesAndOnlyThenCatchesUp(String rule) throws Exception {
    var journal =
        record(
            "rule "
                + rule
                + "; nodes 2; log on; manual off; n1+1; n1+1; n1-1; crash n1; n2+7;"
                + " restart n1");
    var times = panels.replayTimes(journal, journal.latest(), "n1");

    assertThat(times.stream().map(it -> card(journal, "n1", replayAt(it)).value()))
        .containsExactly("0", "1", "2", "1", "8");
    assertThat(times.subList(0, 4).stream().map(it -> disk(journal, replayAt(it)).marked()))
        .containsExactly(0, 1, 2, 3);
    assertThat(panel(journal, "n1", replayAt(0)).peers()).isEmpty();
    assertThat(disk(journal, replayAt(times.getLast())).status())
        .isEqualTo(OPENED_CARD.text("log.replayed", 4));
  }

  @Test
  void aLongLogIsReplayedInFewStepsThatIncludeItsOlderRecords() throws Exception {
    var journal = record("nodes 1; log on; " + "n1+1; ".repeat(10) + "crash n1; restart n1");

    assertThat(card(journal, "n1", replayAt(0)).value()).isEqualTo("5");
    assertThat(disk(journal, replayAt(0)).status())
        .isEqualTo(OPENED_CARD.text("log.replaying", 6, 11));
  }

  @Test
  void aCrashEmptiesTheMemoryAndLeavesTheLog() throws Exception {
    var journal = record("rule versioned; nodes 2; log on; n1+1; crash n1");
    var panel = panel(journal, "n1", Time.AT_REST);
    var card = card(journal, "n1", Time.AT_REST);

    assertThat(panel.peers()).isEmpty();
    assertThat(panel.timer()).isEqualTo(NodeTimer.NONE);
    assertThat(disk(journal, Time.AT_REST).cells()).hasSize(2);
    assertThat(card.opened().accessibleText()).endsWith(CARD_STATE.text("emptied"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void anUpdateFromAPeerIsSaidToBeLoggedLaterUntilItIs(Rule rule) {
    var story = Story.logged(rule, "n1", "n2");
    for (int updates = 0; updates < 10; updates++) {
      story.click("n2", 1).tell("n2", "n1");
      assertThat(disk(story.spread(1), Time.AT_REST).note())
          .isEqualTo(OPENED_CARD.text("log.due").lines().toList());

      story.logged("n1");
      assertThat(disk(story.spread(1), Time.AT_REST).note()).isEmpty();
    }
  }

  @Test
  void aRestartFromAnOlderCopyShowsNoValueOfTheLostFile() {
    var journal =
        Story.logged(Rule.VERSIONED, "n1")
            .click("n1", 1)
            .logged("n1")
            .crash("n1")
            .recover("n1", new VersionedCounter(7, 7))
            .happens(new JournalEvent.LogRecovered("n1", 2, Detail.NONE))
            .spread(1);

    assertThat(panels.replayTimes(journal, journal.latest(), "n1")).isEmpty();
    assertThat(card(journal, "n1", replayAt(0)).value()).isEqualTo("7");
  }

  @Test
  void aTornLogIsReplayedUpToItsDamage() {
    var story = Story.logged(Rule.VERSIONED, "n1").click("n1", 1).logged("n1");
    var journal =
        story
            .click("n1", 1)
            .logged("n1")
            .crash("n1")
            .recover("n1", new VersionedCounter(1, 1))
            .happens(new JournalEvent.LogRecovered("n1", 2, Detail.of("log.cut_short")))
            .spread(1);

    assertThat(disk(journal, replayAt(0)).cells()).hasSize(2);
    assertThat(disk(journal, Time.AT_REST).status()).isEqualTo(OPENED_CARD.text("log.damaged", 2));
  }

  @Test
  void aDeletedLogHasNoCells() {
    var gone = Detail.of("card.log.gone");
    var story = Story.logged(Rule.PN, "n1").click("n1", 1).logged("n1").crash("n1");

    var disk = disk(story.happens(new JournalEvent.Warned("n1", gone)).spread(1), Time.AT_REST);

    assertThat(disk.cells()).isEmpty();
    assertThat(disk.note()).containsExactly(gone.text());
  }

  @Test
  void aRecordAppearsWhenItIsDurableAndIsMarkedBriefly() {
    var story = Story.logged(Rule.PN, "n1").click("n1", 1);
    assertThat(disk(story.spread(1), at(SECOND)).cells()).hasSize(1);

    var journal = story.logged("n1").spread(1);

    var fresh = disk(journal, at(SECOND));
    assertThat(fresh.cells().get(fresh.marked()).isSnapshot()).isFalse();
    assertThat(disk(journal, at(3 * SECOND)).marked()).isEqualTo(-1);
  }

  @Test
  void withoutALogTheDiskCountsTheUpdatesThatOnlyItsNodeHas() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).click("n1", -1);

    assertThat(disk(story.spread(1), Time.AT_REST).note()).contains(OPENED_CARD.text("cost", 2));
    assertThat(disk(story.spread(1), Time.AT_REST, Concealed.CONCLUSIONS).note()).isEmpty();
    assertThat(disk(story.tell("n1", "n2").spread(1), Time.AT_REST).note())
        .contains(OPENED_CARD.text("cost.none", "n1"));
  }

  @Test
  void concealedStatesLeaveNoRecordsToRead() {
    var journal = Story.logged(Rule.PN, "n1").click("n1", 1).logged("n1").spread(1);

    assertThat(disk(journal, Time.AT_REST, Concealed.STATE).cells()).isEmpty();
  }

  @Test
  void aPeerIsGreyOnlyIfTheNodeItselfSuspectsIt() {
    var journal =
        withPeersOfN1("n1", "n2", "n3", "n4", "n5")
            .happens(new JournalEvent.PeerChanged("n1", "n2", PeerState.SUSPECT, Detail.NONE))
            .happens(new JournalEvent.PeerChanged("n1", "n5", PeerState.GONE, Detail.NONE))
            .crash("n3")
            .cut("n1", "n4")
            .spread(1);

    assertThat(panel(journal, "n1", Time.AT_REST).peers())
        .extracting(NodePanel.Peer::isSuspected)
        .containsExactly(true, false, false, true);
  }

  @Test
  void aLinkedNodeIsNoPeerUntilTheNodeHasLearnedOfIt() {
    var journal =
        Story.of(Rule.PN, "n1", "n2", "n3")
            .happens(new JournalEvent.PeerChanged("n1", "n3", PeerState.ACTIVE, Detail.NONE))
            .spread(1);

    assertThat(panel(journal, "n1", Time.AT_REST).peers())
        .extracting(NodePanel.Peer::name)
        .containsExactly("n3");
  }

  @ParameterizedTest
  @CsvSource({
    "crash n2, n2 n3",
    "crash n2; restart n2, n2 n3",
    "crash n1; restart n1, n2 n3",
    "leave n3, n2",
    "join, n2 n3 n4"
  })
  void theTableFollowsTheNodesMembership(String steps, String peers) throws Exception {
    assertThat(panel(record("nodes 3; " + steps), "n1", Time.AT_REST).peers())
        .extracting(NodePanel.Peer::name)
        .containsExactly(peers.split(" "));
  }

  @Test
  void theMemoryDoesNotTellWhatOtherNodesHaveDone() throws Exception {
    var before = memoryOfN1(record("nodes 3; n1+1"));

    assertThat(before.state().orElseThrow().cells()).hasSize(3);
    assertThat(memoryOfN1(record("nodes 3; n1+1; n2+1")).rows().getFirst().cells())
        .allMatch(cell -> cell.marks().isEmpty());
    assertThat(memoryOfN1(record("nodes 3; n1+1; n2+1>m1; m1>n1; crash n2; restart n2")).rows())
        .flatExtracting(Description.Row::cells)
        .extracting(Description.Cell::label)
        .containsExactly("n1", "n2", "n3");
  }

  private static CardContent memoryOfN1(Journal journal) {
    var now = journal.latest();
    var marks = CardMarks.NONE.withLag(Lag.of(now)).withReplays(Map.of("n1", List.of()));
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    var cards =
        CardModels.of(now, now.groups(), CardPlan.EMPTY.collapsed(), ui, Highlights.NONE, 0);
    return requireNonNull(cards.get("n1")).opened().content();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED", "OPERATIONS_CAUSAL"})
  void aNodeThatHasLostUpdatesIsNotCalledSafe(Rule rule) throws Exception {
    var crash = "nodes 2; n1+2; crash n1";

    assertThat(note(rule, crash)).containsExactly(OPENED_CARD.text("cost.paid"));
    assertThat(note(rule, crash + "; restart n1")).isEmpty();
    assertThat(note(rule, crash + "; restart n1; n1+1")).contains(OPENED_CARD.text("cost", 1));
  }

  private List<String> note(Rule rule, String story) throws Exception {
    return disk(Stories.record(rule, story).journal(), Time.AT_REST).note();
  }

  @Test
  void peersThatDoNotFitAreCounted() {
    var names = IntStream.rangeClosed(1, 21).mapToObj(i -> "n" + i).toArray(String[]::new);
    var svg = new SvgSurface(120, 70, "");

    panel(withPeersOfN1(names).spread(1), "n1", Time.AT_REST)
        .paint(svg, new Box(0, 0, 120, 70), Palette.of(false));

    assertThat(svg.document()).contains(">n4<", ">+17<").doesNotContain(">n5<");
  }

  @Test
  void aCardNamesAllSixPeersOfASevenNodeCluster() {
    var svg = new SvgSurface(168, 98, "");

    panel(withPeersOfN1("n1", "n2", "n3", "n4", "n5", "n6", "n7").spread(1), "n1", Time.AT_REST)
        .paint(svg, new Box(0, 0, 168, 98), Palette.of(false));

    assertThat(svg.document()).contains(">n2<", ">n7<");
  }

  @Test
  void aTimerWithLittleRoomDropsWordsInsteadOfShrinking() {
    var svg = new SvgSurface(255, 74, "");
    var whole = OPENED_CARD.text("timer.running");

    panel(withPeersOfN1("n1", "n2", "n3", "n4").spread(1), "n1", Time.AT_REST)
        .paint(svg, new Box(0, 0, 255, 74), Palette.of(false));

    assertThat(svg.document()).contains(">" + whole.substring(whole.lastIndexOf(' ') + 1) + "<");
  }

  @Test
  void aWaitingNewcomerSaysThatItHasNoPeers() throws Exception {
    var journal = record("nodes 2; manual off; crash discovery; join");
    var newcomer = panel(journal, "n3", Time.AT_REST);

    assertThat(newcomer.peers()).isEmpty();
    assertThat(newcomer.peersNote()).isEqualTo(OPENED_CARD.text("peers.awaited"));
    assertThat(newcomer.timer().isRunning()).isFalse();
    assertThat(panel(journal, "n1", Time.AT_REST).peers()).hasSize(1);
    assertThat(card(journal, "n3", Time.AT_REST).line())
        .isEqualTo(CARD_STATE.text("peers.awaited"));
  }

  @Test
  void theTimerCountsTheSecondsThatTheViewerWaits() {
    var story =
        withPeersOfN1("n1", "n2")
            .happens(new JournalEvent.PaceChanged(SECOND, 0.1))
            .happens(new JournalEvent.RoundStarted("n1", List.of("n2"), SECOND));
    var journal = story.spread(1);
    var early = panel(journal, "n1", at(SECOND / 4));

    assertThat(early.timer().text()).isEqualTo(OPENED_CARD.text("timer.next", 8));
    assertThat(NodePanels.at(early, journal.latest(), "n1", 3 * SECOND / 4))
        .isEqualTo(panel(journal, "n1", at(3 * SECOND / 4)))
        .matches(later -> later.timer().left() < early.timer().left());
    assertThat(panel(journal, "n1", Time.AT_REST).timer())
        .isEqualTo(new NodeTimer(OPENED_CARD.text("timer.running"), 1, true));
    assertThat(panel(story.happens(new JournalEvent.Paused()).spread(1), "n1", at(0)).timer())
        .isEqualTo(new NodeTimer(OPENED_CARD.text("timer.paused"), 1, false));
  }

  @Test
  void theTimerIsHeldInManualMode() throws Exception {
    assertThat(panel(record("nodes 2; n1+1"), "n1", at(0)).timer())
        .isEqualTo(new NodeTimer(OPENED_CARD.text("timer.manual"), 0, false));
  }

  @Test
  void aRuleWithoutAntiEntropyHasNoTimer() throws Exception {
    var rule = Rule.BUILT_IN.stream().filter(it -> !it.hasAntiEntropy()).findFirst().orElseThrow();
    var journal = Stories.record(rule, "nodes 2; n1+1").journal();

    assertThat(panel(journal, "n1", at(0)).timer()).isEqualTo(NodeTimer.NONE);
  }

  @Test
  void whatWasReadBeforeChangesNoPanel() throws Exception {
    var journal =
        record("nodes 2; log on; n1+1; crash n1; restart n1; n1+1; n1+1; crash n1; restart n1");

    for (long position = journal.end(); position > 0; position--) {
      var now = journal.snapshotAt(position);
      for (var time : now.node("n1").isEmpty() ? List.<Time>of() : List.of(replayAt(0), at(0))) {
        assertThat(panels.of(journal, now, "n1", time, Set.of()))
            .isEqualTo(new NodePanels().of(journal, now, "n1", time, Set.of()));
      }
    }
  }
}
