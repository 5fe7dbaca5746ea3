package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static hearsay.ui.model.narration.ArrivalNarrator.READING_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.claim.PartitionStatus;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.counter.MergeText;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergeNarrationTest {
  private Story story = Story.of(Rule.PN, "n1", "n2");
  private final StatusFollower line = new StatusFollower(() -> story.spread(1));
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;

  @Test
  void aChangeStaysReadableBeforeARedundantMessageAndTheSummaryFollow() {
    story.click("n1", 1).tell("n1", "n2").click("n1", 2).tell("n1", "n2");
    var change = arrival("merge.changed", "max(1, 3) = 3");
    assertThat(frameAt(0)).isEqualTo(change);

    story.tell("n1", "n2");
    assertThat(frameAt(READING_NANOS - 1)).isEqualTo(change);
    assertThat(frameAt(READING_NANOS)).isEqualTo(arrival("merge.redundant", "max(3, 3) = 3"));
    assertThat(frameAt(2 * READING_NANOS)).startsWith(LAB.text("story.told", "n1", "n2", 0));
  }

  @Test
  void steppingShowsAnOvertakenMessageAtOnce() {
    var late = story.happens(new JournalEvent.Paused()).click("n1", 1).send("n1", "n2");
    story.click("n1", 2).tell("n1", "n2");
    frameAt(0);
    story.deliver(late);

    assertThat(frameAt(1)).isEqualTo(arrival("merge.redundant", "max(3, 1) = 3"));
  }

  @Test
  void seekingShowsTheLatestDelivery() {
    var now = story.click("n1", 2).tell("n1", "n2").snapshot();
    line.onFrame(new ShownMoment(shown, now, story.entries(), true, false, now.atNanos(), 0));

    assertThat(line.textProperty().get().text())
        .isEqualTo(arrival("merge.changed", "max(0, 2) = 2"));
  }

  @Test
  void rewindingShowsTheDeliveryThatWasShownLive() {
    story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1).click("n3", 2).tell("n1", "n2");
    frameAt(0);
    story.tell("n3", "n1");
    var live = frameAt(0);
    var now = story.snapshot();

    line.onFrame(new ShownMoment(now, now, story.entries(), true, false, now.atNanos(), 0));

    assertThat(line.textProperty().get().text())
        .isEqualTo(live)
        .isEqualTo(arrival("merge.changed", "max(0, 1) = 1"));
  }

  @Test
  void decrementsHaveTheirOwnMaximum() {
    story.click("n1", 5).tell("n1", "n2").click("n1", -2).tell("n1", "n2");

    assertThat(frameAt(0))
        .isEqualTo(
            LAB.text("merge.changed", "n2", LAB.text("merge.decrements", "n1", "max(0, 2) = 2")));
  }

  @Test
  void theVersionedPairIsOverwritten() {
    story = Story.of(Rule.VERSIONED, "n1", "n2");
    story.click("n2", 1).click("n1", 1).click("n1", -1).tell("n1", "n2");

    assertThat(frameAt(0))
        .isEqualTo(
            LAB.text(
                "merge.overwrite",
                "n2",
                LAB.text("merge.pair", 1, 1),
                LAB.text("merge.pair", 2, 0)));
  }

  @Test
  void aBrokenMergeIsNotDescribedAsAMaximum() {
    story = Story.mistaken(InjectedBug.ADDITION, "n1", "n2").click("n1", 1).tell("n1", "n2");

    assertThat(frameAt(0)).isNotEqualTo(arrival("merge.changed", "max(0, 1) = 1"));
  }

  @ParameterizedTest
  @CsvSource({"5, 2, 5 + 2 = 7", "5, -2, 5 − 2 = 3", "-5, 2, −5 + 2 = −3"})
  void theSumIsTheHeadlineFromAgreementUntilTheNextUpdate(int first, int second, String sum) {
    story.cut("n1", "n2").click("n1", first).click("n2", second);
    heal().tell("n1", "n2");
    assertThat(MergeText.headline(story.snapshot())).isEmpty();

    story.tell("n2", "n1");
    assertThat(headline()).isEqualTo(LAB.text("merge.complete", LAB.text("merge.sum", sum)));
    assertThat(MergeText.headline(story.click("n1", 1).tell("n1", "n2").snapshot())).isEmpty();
  }

  @Test
  void theHeadlineDoesNotDenyLossesThatCancelOut() {
    story.cut("n1", "n2").click("n2", 1).click("n2", -1).crash("n2").start("n2");
    story.click("n1", 5).click("n2", 2);
    heal().tell("n1", "n2").tell("n2", "n1");

    assertThat(MergeText.headline(story.snapshot())).contains(LAB.text("merge.sum", "5 + 2 = 7"));
  }

  @Test
  void aVersionedHealShowsTheOverwriteAndThenTheLoss() {
    story = Story.of(Rule.VERSIONED, "n1", "n2").cut("n1", "n2").click("n1", 3).click("n2", 1);
    heal().tell("n1", "n2");

    assertThat(frameAt(0)).contains(LAB.text("merge.pair", 1, 1));
    assertThat(frameAt(READING_NANOS)).isEqualTo(LAB.text("merge.won", 3));
  }

  @Test
  void manyEntriesAreCounted() {
    IntStream.range(0, 8)
        .forEach(_ -> story.click("n2", 2).tell("n2", "n1").crash("n2").start("n2"));
    story.cut("n1", "n2").click("n1", 1);
    heal().tell("n1", "n2");

    assertThat(headline()).isEqualTo(LAB.text("merge.complete", LAB.text("merge.many", 9, 17)));
  }

  @Test
  void aPartitionIsReportedBeforeTheSidesDiverge() {
    var status = Convergence.of(story.partition(Set.of("n1"), Set.of("n2")).snapshot()).wording();

    assertThat(status.tone()).isEqualTo(VerdictText.Tone.APART);
    assertThat(status.text()).isEqualTo(PartitionStatus.of(story.snapshot()));
  }

  private String headline() {
    return StatusFollower.at(story.spread(1), story.snapshot().position()).headline().text();
  }

  private Story heal() {
    return story.heal("n1", "n2").heal("n2", "n1");
  }

  private static String arrival(String key, String arithmetic) {
    return LAB.text(key, "n2", LAB.text("merge.increments", "n1", arithmetic));
  }

  /// Shows a frame at a time after the last delivery that changed a replica.
  private String frameAt(long laterNanos) {
    var nanos =
        laterNanos
            + story.entries().reversed().stream()
                .filter(
                    it ->
                        it.event() instanceof JournalEvent.FrameDelivered d
                            && !d.before().equals(d.after()))
                .findFirst()
                .orElseThrow()
                .atNanos();
    var fresh = story.entries().stream().skip(shown.position()).toList();
    line.onFrame(new ShownMoment(shown, story.snapshot(), fresh, false, true, nanos, nanos));
    shown = story.snapshot();
    return line.textProperty().get().text();
  }
}
