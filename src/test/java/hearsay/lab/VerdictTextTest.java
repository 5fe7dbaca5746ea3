package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.crdt.ActorId;
import hearsay.crdt.CounterRule;
import hearsay.crdt.PnCounter;
import hearsay.crdt.Tally;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.verdict.Verdict;
import hearsay.protocol.Message;
import hearsay.protocol.PeerAddress;
import hearsay.protocol.Summary;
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
        new Verdict.CutOff(List.of(new Link("n1", "n4")), List.of("B lacks 1 of A")),
        WRONG,
        STUCK,
        new Verdict.HeldOnlyByCrashed(Map.of("n2", new Tally(3, 0))),
        new Verdict.LostWithCrash(Map.of("n2", new Tally(3, 0))),
        new Verdict.NobodyRuns());
  }

  @Test
  void whatWasAcknowledgedIsOfThisProcessAloneAlsoOnceAForeignNodeHasLeft() {
    var ada = "127.0.0.1:7001";
    var story = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1);
    assertThat(VerdictPanel.judge(story.snapshot()).detail()).endsWith("1 acknowledged");

    var address = new PeerAddress("127.0.0.1", 7001);
    story.happens(
        new JournalEvent.NodeStarted(ada, address, new ActorId(ada, 0), PnCounter.empty(), true));
    var summary = Summary.of(new ActorId("ada", 1), PnCounter.empty());
    story.lose(story.send(ada, "n1", new Message.Digest(summary)));
    story.happens(new JournalEvent.NodeRemoved(ada));

    assertThat(story.snapshot().nodes()).hasSize(2);
    assertThat(VerdictPanel.judge(story.snapshot()).detail()).endsWith("1 acknowledged here");
  }

  @Test
  void isNotGreenWhereAForeignNodeDiffers() {
    var text = text(new Verdict.Converged(3, number(4))).noting("127.0.0.1:7001 says 11");

    assertThat(text.tone()).isEqualTo(VerdictText.Tone.NEUTRAL);
    assertThat(text.spoken())
        .isEqualTo("Converged on 4 here, all 3 say so · 127.0.0.1:7001 says 11");
  }

  @Test
  void convergedIsGoodAndACheck() {
    var text = text(new Verdict.Converged(5, number(4)));

    assertThat(text.tone()).isEqualTo(VerdictText.Tone.GOOD);
    assertThat(text.shape()).isEqualTo(VerdictText.Shape.CHECK);
    assertThat(text.spoken()).isEqualTo("Converged on 4, all 5 say so");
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
    assertThat(text.words()).isEqualTo("Agree, but wrong: all say 9, 10 acknowledged");
    assertThat(text.detail()).isEqualTo("lost: +1 of n4");
  }

  @Test
  void sameVersionWithDifferentCountersIsStuck() {
    var text = text(STUCK);

    assertThat(text.shape()).isEqualTo(VerdictText.Shape.NOT_EQUAL);
    assertThat(text.tone()).isEqualTo(VerdictText.Tone.WRONG);
    assertThat(text.words()).isEqualTo("Stuck: same version, different counter");
    assertThat(text.detail()).isEqualTo("at v4 they say 2 and 4");
  }

  @Test
  void cutOffNamesTheLinksToHealAndCountsTheRest() {
    var links = Stream.of("n4", "n5", "n6", "n7", "n8").map(node -> new Link("n1", node)).toList();

    var text = text(new Verdict.CutOff(links, List.of("B lacks 1 of A")));

    assertThat(text.words()).isEqualTo("Cut off: heal n1–n4, n1–n5, n1–n6, n1–n7 and 1 more");
    assertThat(text.detail()).isEqualTo("7 acknowledged · B lacks 1 of A");
    assertThat(text.heal()).isEqualTo(links);
  }

  @Test
  void cutOffWithNoLinkToHealSaysThatThereIsNoWay() {
    var text = text(new Verdict.CutOff(List.of(), List.of("B lacks 1 of A")));

    assertThat(text.words()).isEqualTo("Cut off: no way leads from side to side");
    assertThat(text.heal()).isEmpty();
  }

  @Test
  void agreementOnTheRightValueByChanceNamesWhatWasLost() {
    var lost = Map.of("n1", new Tally(1, 0), "n2", new Tally(0, 1));

    var text = text(new Verdict.AgreeButWrong(number(9), number(9), lost));

    assertThat(text.words())
        .isEqualTo("Agree, but wrong: all say 9 by chance, lost n1: +1, n2: −1");
    assertThat(text.detail()).isEqualTo("7 acknowledged");
  }

  @Test
  void lossesTooManyToBeNamedAreNotNamed() {
    var text = text(new Verdict.AgreeButWrong(number(9), number(10), Map.of()));

    assertThat(text.spoken()).isEqualTo("Agree, but wrong: all say 9, 10 acknowledged");
  }

  @Test
  void spreadingCountsWhoHasHeard() {
    assertThat(text(new Verdict.Spreading(0, 5)).words())
        .isEqualTo("Spreading: nobody has heard all yet");
    assertThat(text(new Verdict.Spreading(1, 5)).words()).isEqualTo("Spreading: 1 of 5 has heard");
    assertThat(text(new Verdict.Spreading(3, 5)).words()).isEqualTo("Spreading: 3 of 5 have heard");
  }

  @Test
  void operationsOfACrashedNodeAreSigned() {
    var text = text(new Verdict.HeldOnlyByCrashed(Map.of("n2", new Tally(3, 1))));

    assertThat(text.words()).isEqualTo("Held only by crashed n2: +3 −1");
    assertThat(text.detail()).isEqualTo("its log holds it: restart n2");
  }

  @Test
  void ofManyLossesAFewAreNamedAndTheRestCounted() {
    var lost = new TreeMap<String, Tally>(NodeNames.ORDER);
    IntStream.rangeClosed(2, 20).forEach(node -> lost.put("n" + node, new Tally(1, 0)));

    var text = VerdictText.of(new Verdict.Spreading(1, 20), number(20), number(0), lost, true);

    assertThat(text.detail()).endsWith("+1 of n5, +1 of n6 and 14 more");
    assertThat(new Verdict.LostWithCrash(lost).words()).contains("n6: +1 and 14 more");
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

    assertThat(text.detail()).isEqualTo("7,000 acknowledged · lost: +1 of n2");
  }

  @Test
  void whoAgreesAfterACutDoesTheSum() {
    var story = Story.of(CounterRule.PN, "n1", "n2").cut("n1", "n2").click("n1", 2).click("n2", 1);
    story.heal("n1", "n2").heal("n2", "n1");

    assertThat(agreed(story).detail()).doesNotContain("met");

    story.tell("n1", "n2").tell("n2", "n1");

    assertThat(agreed(story).spoken()).isEqualTo("Converged on 3, A’s +2 and B’s +1 met");
  }

  @ParameterizedTest
  @EnumSource
  void whoHasJustStartedIsJoiningAndNotCutOff(CounterRule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).tell("n1", "n2").start("n3");

    assertThat(text(story.verdict()).joining(story.snapshot().joining()).spoken())
        .isEqualTo("Spreading: 2 of 3 have heard, n3 is joining · 7 acknowledged");
    assertThat(story.tell("n1", "n3").snapshot().joining()).isEmpty();
  }

  @Test
  void theSumBeginsWithWhatCountedBeforeTheCut() {
    var story = Story.of(CounterRule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");
    story.cut("n1", "n2").click("n1", 1).click("n2", 2);
    story.heal("n1", "n2").heal("n2", "n1").tell("n1", "n2").tell("n2", "n1");

    assertThat(agreed(story).spoken()).isEqualTo("Converged on 4, 1 → 4: A’s +1 and B’s +2 met");
  }

  @Test
  void clicksThatCancelOutAreNotCalledNone() {
    var text = VerdictText.of(new Verdict.Spreading(1, 5), number(3), number(3), Map.of(), true);

    assertThat(text.detail()).isEqualTo("3 − 3 = 0 acknowledged");
  }

  private static VerdictText agreed(Story story) {
    return text(story.verdict()).after(story.snapshot().reunion(), story.verdict());
  }

  private static VerdictText text(Verdict verdict) {
    return VerdictText.of(verdict, number(7), number(0), Map.of(), true);
  }

  private static BigInteger number(long value) {
    return BigInteger.valueOf(value);
  }

  @ParameterizedTest
  @CsvSource({
    "1, a restart won’t help: only a version above 2 is adopted",
    "2, a restart won’t help: only a version above 2 is adopted",
    "3, its log holds it: restart n1"
  })
  void underPart0ARestartIsAdvisedOnlyIfTheLogHoldsAHigherVersion(int clicks, String detail) {
    var story = Story.logged(CounterRule.PART0, "n1", "n2").click("n2", 1).click("n2", -1);
    for (var i = 0; i < clicks; i++) {
      story.click("n1", 1);
    }

    assertThat(VerdictPanel.judge(story.crash("n1").snapshot()).detail()).isEqualTo(detail);
  }
}
