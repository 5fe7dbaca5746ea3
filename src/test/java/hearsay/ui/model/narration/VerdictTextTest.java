package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.Recovery;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.counter.Convergence;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class VerdictTextTest {
  private static final Verdict WRONG =
      new Verdict.AgreeButWrong(number(9), number(10), Map.of("n4", new Tally(1, 0)));
  private static final Verdict STUCK = new Verdict.Stuck(number(4), List.of(number(2), number(4)));

  static Stream<Verdict> allButConverged() {
    return Stream.of(
        new Verdict.Spreading(1, 5),
        new Verdict.Partitioned(
            List.of(new Link("n1", "n4")), List.of(VERDICT.text("group.lacks", "B", 1, "A"))),
        WRONG,
        STUCK,
        new Verdict.HeldOnlyByCrashed(Map.of("n2", new Tally(3, 0))),
        new Verdict.LostWithCrash(Map.of("n2", new Tally(3, 0))),
        new Verdict.NoneRunning());
  }

  @Test
  void whatWasAcknowledgedIsOfThisProcessAloneAlsoOnceAForeignNodeHasLeft() {
    var ada = "127.0.0.1:7001";
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().detail())
        .endsWith(LAB.text("verdict.total", 1));

    var address = new PeerAddress("127.0.0.1", 7001);
    story.happens(
        new JournalEvent.NodeStarted(ada, address, new ActorId(ada, 0), PnCounter.empty(), true));
    var summary = StateDigest.of(new ActorId("ada", 1), PnCounter.empty());
    story.lose(story.send(ada, "n1", new Message.Digest(summary)));
    story.happens(new JournalEvent.NodeRemoved(ada));

    assertThat(story.snapshot().nodes()).hasSize(2);
    assertThat(Convergence.of(story.snapshot(), Recovery.NONE).wording().detail())
        .endsWith(LAB.text("verdict.total.here", 1));
  }

  @Test
  void isNotGreenWhereAForeignNodeDiffers() {
    var text =
        text(new Verdict.Converged(3, number(4)))
            .withDissent(VERDICT.text("says", "127.0.0.1:7001", 11));

    assertThat(text.tone()).isEqualTo(VerdictText.Tone.NEUTRAL);
    assertThat(text.spoken())
        .isEqualTo(
            LAB.text("verdict.here", VERDICT.text("converged", 4))
                + ", "
                + LAB.text("verdict.agreed", 3)
                + " · "
                + VERDICT.text("says", "127.0.0.1:7001", 11));
  }

  @Test
  void convergedIsGoodAndACheck() {
    var text = text(new Verdict.Converged(5, number(4)));

    assertThat(text.tone()).isEqualTo(VerdictText.Tone.GOOD);
    assertThat(text.shape()).isEqualTo(VerdictText.Shape.CHECK);
    assertThat(text.spoken())
        .isEqualTo(VERDICT.text("converged", 4) + ", " + LAB.text("verdict.agreed", 5));
  }

  @ParameterizedTest
  @MethodSource("allButConverged")
  void nothingElseLooksLikeSuccess(Verdict verdict) {
    var text = text(verdict);

    assertThat(text.tone()).isNotEqualTo(VerdictText.Tone.GOOD);
    assertThat(text.shape()).isNotEqualTo(VerdictText.Shape.CHECK);
  }

  @Test
  void agreementOnAWrongValueSaysSoAndWhoLost() {
    var text = text(WRONG);

    assertThat(text.shape()).isEqualTo(VerdictText.Shape.CROSS);
    assertThat(text.tone()).isEqualTo(VerdictText.Tone.WRONG);
    assertThat(text.text()).isEqualTo(VERDICT.text("wrong", 9, 10));
    assertThat(text.detail())
        .isEqualTo(LAB.text("verdict.lost", LAB.text("verdict.lost.of", "+1", "n4")));
  }

  @Test
  void sameVersionWithDifferentCountersIsStuck() {
    var text = text(STUCK);

    assertThat(text.shape()).isEqualTo(VerdictText.Shape.NOT_EQUAL);
    assertThat(text.tone()).isEqualTo(VerdictText.Tone.WRONG);
    assertThat(text.text()).isEqualTo(VERDICT.text("stuck"));
    assertThat(text.detail())
        .isEqualTo(LAB.text("verdict.stuck", 4, EVENT.text("list.and", "2", "4")));
  }

  @Test
  void cutOffNamesTheLinksToHealAndCountsTheRest() {
    var links = Stream.of("n4", "n5", "n6", "n7", "n8").map(node -> new Link("n1", node)).toList();

    var text =
        text(new Verdict.Partitioned(links, List.of(VERDICT.text("group.lacks", "B", 1, "A"))));

    assertThat(text.text())
        .isEqualTo(VERDICT.text("cut", EVENT.text("list.more", "n1–n4, n1–n5, n1–n6, n1–n7", 1)));
    assertThat(text.detail())
        .isEqualTo(LAB.text("verdict.total", 7) + " · " + VERDICT.text("group.lacks", "B", 1, "A"));
    assertThat(text.heal()).isEqualTo(links);
  }

  @Test
  void cutOffWithNoLinkToHealSaysThatThereIsNoWay() {
    var text =
        text(new Verdict.Partitioned(List.of(), List.of(VERDICT.text("group.lacks", "B", 1, "A"))));

    assertThat(text.text()).isEqualTo(VERDICT.text("cut.nothing_open"));
    assertThat(text.heal()).isEmpty();
  }

  @Test
  void agreementOnTheRightValueByChanceNamesWhatWasLost() {
    var lost = Map.of("n1", new Tally(1, 0), "n2", new Tally(0, 1));

    var text = text(new Verdict.AgreeButWrong(number(9), number(9), lost));

    assertThat(text.text()).isEqualTo(VERDICT.text("wrong.by_chance", 9, "n1: +1, n2: −1"));
    assertThat(text.detail()).isEqualTo(LAB.text("verdict.total", 7));
  }

  @Test
  void lossesTooManyToBeNamedAreNotNamed() {
    var text = text(new Verdict.AgreeButWrong(number(9), number(10), Map.of()));

    assertThat(text.spoken()).isEqualTo(VERDICT.text("wrong.value", 9, 10));
  }

  @Test
  void spreadingCountsWhoHasHeard() {
    assertThat(text(new Verdict.Spreading(0, 5)).text()).isEqualTo(VERDICT.text("spreading.none"));
    assertThat(text(new Verdict.Spreading(1, 5)).text()).isEqualTo(VERDICT.text("spreading", 1, 5));
    assertThat(text(new Verdict.Spreading(3, 5)).text()).isEqualTo(VERDICT.text("spreading", 3, 5));
  }

  @Test
  void operationsOfACrashedNodeAreSigned() {
    var text = text(new Verdict.HeldOnlyByCrashed(Map.of("n2", new Tally(3, 1))));

    assertThat(text.text()).isEqualTo(VERDICT.text("held", "n2: +3 −1"));
    assertThat(text.detail()).isEqualTo(LAB.text("verdict.restart", "n2", 1));
  }

  @Test
  void ofManyLossesAFewAreNamedAndTheRestCounted() {
    var lost = new TreeMap<String, Tally>(NodeNames.ORDER);
    IntStream.rangeClosed(2, 20).forEach(node -> lost.put("n" + node, new Tally(1, 0)));

    var text = VerdictText.of(new Verdict.Spreading(1, 20), number(20), number(0), lost, true);

    assertThat(text.detail())
        .endsWith(
            EVENT.text(
                "list.more",
                LAB.text("verdict.lost.of", "+1", "n5")
                    + ", "
                    + LAB.text("verdict.lost.of", "+1", "n6"),
                14));
    assertThat(new Verdict.LostWithCrash(lost).text())
        .contains(EVENT.text("list.more", "n6: +1", 14));
  }

  @Test
  void lossesAreNamedWhileTheStatesDiffer() {
    var text =
        VerdictText.of(
            new Verdict.Spreading(1, 5),
            number(7_000),
            number(0),
            Map.of("n2", new Tally(1, 0)),
            true);

    assertThat(text.detail())
        .isEqualTo(
            LAB.text("verdict.total", "7,000")
                + " · "
                + LAB.text("verdict.lost", LAB.text("verdict.lost.of", "+1", "n2")));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whoHasJustStartedIsJoiningAndNotCutOff(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).tell("n1", "n2").start("n3");

    assertThat(text(story.verdict()).withJoining(story.snapshot().neverConnected()).spoken())
        .isEqualTo(
            VERDICT.text("spreading", 2, 3)
                + ", "
                + LAB.text("verdict.joining", 1, "n3")
                + " · "
                + LAB.text("verdict.total", 7));
    assertThat(story.tell("n1", "n3").snapshot().neverConnected()).isEmpty();
  }

  @Test
  void clicksThatCancelOutAreNotCalledNone() {
    var text = VerdictText.of(new Verdict.Spreading(1, 5), number(3), number(3), Map.of(), true);

    assertThat(text.detail()).isEqualTo(LAB.text("verdict.total", "3 − 3 = 0"));
  }

  private static VerdictText text(Verdict verdict) {
    return VerdictText.of(verdict, number(7), number(0), Map.of(), true);
  }

  private static BigInteger number(long value) {
    return BigInteger.valueOf(value);
  }

  @ParameterizedTest
  @CsvSource({"1, verdict.outranked, 2", "2, verdict.outranked, 2", "3, verdict.restart, n1"})
  void underPart0ARestartIsAdvisedOnlyIfTheLogHoldsAHigherVersion(
      int clicks, String key, String argument) {
    var story = Story.logged(Rule.VERSIONED, "n1", "n2").click("n2", 1).click("n2", -1);
    for (var i = 0; i < clicks; i++) {
      story.click("n1", 1);
    }

    assertThat(Convergence.of(story.crash("n1").snapshot(), Recovery.NONE).wording().detail())
        .isEqualTo(LAB.text(key, argument, 1));
  }
}
