package hearsay.journal.verdict;

import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationSet;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartZeroVerdictTest {
  private static final Tally ONE_UP = new Tally(1, 0);

  private static Story part0(String... nodes) {
    return Story.of(Rule.VERSIONED, nodes);
  }

  private static BigInteger number(long value) {
    return BigInteger.valueOf(value);
  }

  @Test
  void ofTwoCountedAtOnceNobodyHasHeardBoth() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1);
    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(1, 3));

    story.click("n2", 1);

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(0, 3));
  }

  @Test
  void operationsOneAfterTheOtherConverge() {
    var story = part0("n1", "n2").click("n1", 1).tell("n1", "n2").click("n2", 1).tell("n2", "n1");

    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(2, number(2)));
  }

  @Test
  void aHigherVersionSpreads() {
    var story = part0("n1", "n2", "n3").click("n1", 1).tell("n1", "n2");

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(2, 3));
  }

  @Test
  void ofTwoConcurrentIncrementsOneIsLostAndNamed() {
    var story =
        part0("n1", "n2", "n3").click("n1", 1).click("n2", 1).click("n2", 1).tell("n2", "n1");

    assertThat(story.node("n1").lost()).isEqualTo(ONE_UP);

    story.tell("n2", "n3");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.AgreeButWrong(number(2), number(3), Map.of("n1", ONE_UP)));
    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("wrong", 2, 3));
  }

  @Test
  void ofTwoConcurrentIncrementsWithTheSameOutcomeTheOneThatFewerAdoptedIsLost() {
    var story = part0("n1", "n2", "n3").click("n1", 1).click("n2", 1).tell("n2", "n3");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.AgreeButWrong(number(1), number(2), Map.of("n1", ONE_UP)));
  }

  /// n1 writes its +1 on top of v1, adopts n2's v2 meanwhile, and crashes before it writes again.
  @Test
  void aClickThatWasWrittenWhileAPeersStateCameCountsOnceTheLogBringsItBack() {
    var story = Story.logged(Rule.VERSIONED, "n1", "n2").click("n2", 1).tell("n2", "n1");
    story.click("n2", -1).tell("n2", "n1").crash("n1").crash("n2");

    story.recover("n1", new VersionedCounter(2, 2));

    assertThat(story.snapshot().operations().value()).isEqualTo(number(1));
    assertThat(story.snapshot().operations().lineages().heldBy("n1")).hasToString("{0, 2}");
    assertThat(story.verdict())
        .isEqualTo(new Verdict.HeldOnlyByCrashed(Map.of("n2", new Tally(0, 1))));
  }

  @Test
  void whatALogHoldsIsNamedBesideWhatIsLost() {
    var story = Story.logged(Rule.VERSIONED, "n1", "n2").click("n1", 1).click("n2", 1);

    story.click("n1", 1).crash("n1");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.HeldOnlyByCrashed(Map.of("n1", ONE_UP), Map.of("n2", ONE_UP)));
  }

  @Test
  void ofTwoConcurrentIncrementsThatAsManyHoldTheLaterIsLost() {
    var story = part0("n1", "n2", "n3", "n4").click("n1", 1).click("n2", 1);
    story.tell("n2", "n3").tell("n1", "n4");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.AgreeButWrong(number(1), number(2), Map.of("n2", ONE_UP)));
    assertThat(story.node("n2").lost()).isEqualTo(ONE_UP);

    story.click("n2", 1).tell("n2", "n1").tell("n2", "n3").tell("n2", "n4");

    assertThat(story.verdict())
        .as("the badge stays where it is")
        .isEqualTo(new Verdict.AgreeButWrong(number(2), number(3), Map.of("n2", ONE_UP)));
  }

  @Test
  void lossesThatCancelOutAreStillLosses() {
    var story = part0("n1", "n2").click("n2", 3).tell("n2", "n1").click("n1", 1).click("n1", -1);
    story.click("n2", 2).click("n2", -2).tell("n2", "n1");

    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("wrong.by_chance", 3, "n1: +1 −1"));
  }

  @Test
  void anIncrementAndADecrementThatCollideAreStuckForGood() {
    var story =
        part0("n1", "n2")
            .click("n1", 5)
            .tell("n1", "n2")
            .click("n1", 1)
            .click("n2", -1)
            .tell("n1", "n2")
            .tell("n2", "n1");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.Stuck(number(6), List.of(number(4), number(6))));
  }

  @Test
  void aCollisionUnderAHigherVersionIsNotStuck() {
    var story =
        part0("n1", "n2", "n3")
            .click("n1", 2)
            .tell("n1", "n2")
            .tell("n1", "n3")
            .click("n1", 1)
            .click("n2", -1)
            .click("n3", 2);

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(1, 3));
  }

  @Test
  void aCollisionWithAHigherVersionOnItsWayIsNotStuckYet() {
    var story = part0("n1", "n2", "n3").click("n1", 2).tell("n1", "n2").tell("n1", "n3");
    story.click("n3", 2);
    story.send("n3", "n1");
    story.crash("n3").click("n1", 1).click("n2", -1);

    assertThat(story.verdict()).isEqualTo(new Verdict.Spreading(0, 2));
  }

  @Test
  void halvesThatDifferAreCutOffWhateverTheirVersions() {
    var story = part0("n1", "n2").cut("n1", "n2").click("n1", 2).click("n2", 1);

    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.Partitioned(
                List.of(new Link("n1", "n2")),
                List.of(
                    VERDICT.text("group.lacks", "A", 1, "B"),
                    VERDICT.text("group.lacks", "B", 2, "A"))));
  }

  @Test
  void ofEqualClicksOnBothSidesOfACutNoneIsLostBeforeTheHeal() {
    var story = part0("n1", "n2").cut("n1", "n2").click("n1", 1).click("n2", 1);

    assertThat(story.verdict().text()).isEqualTo(VERDICT.text("cut", "n1–n2"));
    assertThat(story.snapshot().operations().lineages().lostByNode()).isEmpty();

    story.heal("n1", "n2").heal("n2", "n1");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.AgreeButWrong(number(1), number(2), Map.of("n2", ONE_UP)));
    assertThat(story.click("n2", 1).tell("n2", "n1").node("n2").lost()).isEqualTo(ONE_UP);
  }

  @Test
  void theSameVersionOnBothSidesOfACutIsCutOffAndStuckOnceHealed() {
    var story =
        part0("n1", "n2")
            .click("n1", 3)
            .tell("n1", "n2")
            .cut("n1", "n2")
            .click("n1", 1)
            .click("n2", -1);

    assertThat(story.verdict()).isInstanceOf(Verdict.Partitioned.class);

    story.heal("n1", "n2").heal("n2", "n1");

    assertThat(story.verdict()).isInstanceOf(Verdict.Stuck.class);
  }

  @Test
  void anOperationHeldByNobodyIsNotLostWhileAFrameMayBringItBack() {
    var story = part0("n1", "n2", "n3").click("n3", 1).click("n3", 1).click("n1", 1);
    var withOperation = story.send("n1", "n2");
    story.tell("n3", "n1");

    assertThat(story.node("n1").lost()).as("carried to n2").isEqualTo(Tally.ZERO);

    story.lose(withOperation);

    assertThat(story.node("n1").lost()).isEqualTo(ONE_UP);
  }

  @Test
  void anOperationThatComesBackWithAnAdoptedFrameIsNotLost() {
    var story = part0("n1", "n2", "n3").click("n3", 1).click("n3", 1).click("n1", 1);
    var withOperation = story.send("n1", "n2");
    story.tell("n3", "n1").deliver(withOperation);

    assertThat(story.node("n1").lost()).isEqualTo(Tally.ZERO);
    assertThat(story.snapshot().operations().lineages().heldBy("n2"))
        .isEqualTo(OperationSet.range(2, 3));
  }

  @Test
  void aFrameThatNobodyWouldAdoptSavesNothing() {
    var story = part0("n1", "n2", "n3").click("n3", 2).tell("n3", "n2").click("n1", 1);
    story.send("n1", "n2");
    story.tell("n3", "n1");

    assertThat(story.node("n1").lost()).isEqualTo(ONE_UP);
  }

  @Test
  void aFrameHoldsWhatItsStateHeldAndNotWhatTheSenderHasMeanwhile() {
    var story = part0("n1", "n2").click("n1", 1);
    var first = new Message.Push(new VersionedCounter(1, 1));
    story.click("n1", 1);
    story.deliver(story.send("n1", "n2", first));

    assertThat(story.snapshot().operations().lineages().heldBy("n2"))
        .isEqualTo(OperationSet.range(0, 1));
  }

  @Test
  void aFrameThatOvertakesTheReportOfItsOperationStillHoldsIt() {
    var story = part0("n1", "n2", "n3");
    var before = story.apply("n1", 1);
    story.tell("n1", "n2").tell("n2", "n3").reported("n1", 1, before);

    var lineages = story.snapshot().operations().lineages();

    assertThat(lineages.heldBy("n3")).isEqualTo(OperationSet.range(0, 1));
    assertThat(story.verdict()).isEqualTo(new Verdict.Converged(3, number(1)));
  }

  @Test
  void aDuplicateIsAFlightOfItsOwn() {
    var story = part0("n1", "n2").click("n1", 1);
    var frame = story.send("n1", "n2");
    var copy = new FrameKey(frame.connection(), frame.ordinal(), 1);
    var link = new Link("n1", "n2");
    story.happens(new JournalEvent.FrameHeld(copy, link, MessageKind.PUSH, 99_000_000L));
    story.deliver(frame);

    assertThat(story.snapshot().flights()).containsOnlyKeys(copy);
    assertThat(story.snapshot().flights().get(copy).dueNanos()).isEqualTo(99_000_000L);
  }

  @Test
  void whatOnlyACrashedNodeHeldWithoutALogIsLost() {
    var story = part0("n1", "n2").click("n2", 1).crash("n2");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.AgreeButWrong(number(0), number(1), Map.of("n2", ONE_UP)));
    assertThat(story.node("n2").lost()).isEqualTo(ONE_UP);
  }

  @Test
  void beyondTheNumbersOnlyTotalsTell() {
    var story = part0("n1", "n2").click("n1", Lineages.MAX_OPERATIONS + 1).tell("n1", "n2");

    assertThat(story.verdict())
        .isEqualTo(new Verdict.Converged(2, number(Lineages.MAX_OPERATIONS + 1L)));

    story.click("n1", 1).click("n2", 2).tell("n2", "n1");

    assertThat(story.verdict())
        .isEqualTo(
            new Verdict.AgreeButWrong(
                number(Lineages.MAX_OPERATIONS + 3L),
                number(Lineages.MAX_OPERATIONS + 4L),
                Map.of()));
  }

  @Test
  void allOperationsGoneByAForeignNodesFrameIsNeverGreen() {
    var foreign = "127.0.0.1:9000";
    var story = part0("n1", "n2");
    var actor = new ActorId("stranger", 1);
    story.happens(
        new JournalEvent.NodeStarted(
            foreign, new PeerAddress("127.0.0.1", 9000), actor, VersionedCounter.ZERO, true));
    for (int i = 0; i < 10; i++) {
      story.click("n1", 1);
    }
    story.tell("n1", "n2");
    var push = new Message.Push(new VersionedCounter(1_000, 0));

    story.deliver(story.send(foreign, "n1", push)).deliver(story.send(foreign, "n2", push));

    assertThat(story.verdict()).isEqualTo(new Verdict.AgreeWithExternal(number(0), number(10)));
  }
}
