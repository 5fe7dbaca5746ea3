package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static hearsay.journal.landing.Landings.READING_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.Merges;
import hearsay.journal.merge.Recovery;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.claim.PartitionStatus;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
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
  void aChangeStaysReadableBeforeALateMessageAndTheSummaryFollow() {
    story.click("n1", 1).tell("n1", "n2");
    var late = story.click("n1", 1).send("n1", "n2");
    story.click("n1", 1).tell("n1", "n2");
    var change = arrival("merge.changed", "max(1, 3) = 3");

    assertThat(frameAt(0)).isEqualTo(change);
    story.deliver(late).tell("n1", "n2");
    assertThat(frameAt(READING_NANOS - 1)).isEqualTo(change);
    assertThat(frameAt(READING_NANOS)).isEqualTo(arrival("merge.redundant", "max(3, 2) = 3"));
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
    assertThat(status().headline()).isNotInstanceOf(CounterClaim.Merged.class);

    story.tell("n2", "n1");
    assertThat(headline()).isEqualTo(LAB.text("merge.complete", LAB.text("merge.sum", sum)));
    story.click("n1", 1).tell("n1", "n2");
    assertThat(status().headline()).isNotInstanceOf(CounterClaim.Merged.class);
  }

  @Test
  void theHeadlineDoesNotDenyLossesThatCancelOut() {
    story.cut("n1", "n2").click("n2", 1).click("n2", -1).crash("n2").start("n2");
    story.click("n1", 5).click("n2", 2);
    heal().tell("n1", "n2").tell("n2", "n1");

    assertThat(headline()).doesNotContain(LAB.text("merge.complete", "").strip());
  }

  @Test
  void aVersionedHealShowsTheOverwriteAndThenTheLoss() {
    story = Story.of(Rule.VERSIONED, "n1", "n2").cut("n1", "n2").click("n1", 3).click("n2", 1);
    heal().tell("n1", "n2");

    assertThat(frameAt(0)).contains(LAB.text("merge.pair", 1, 1));
    assertThat(frameAt(READING_NANOS)).isEqualTo(LAB.text("merge.won", 3));
  }

  @Test
  void manyEntriesAreAddedUpAsInTheTable() {
    IntStream.range(0, 8)
        .forEach(_ -> story.click("n2", 2).tell("n2", "n1").crash("n2").start("n2"));
    story.cut("n1", "n2").click("n1", 1);
    heal().tell("n1", "n2");

    assertThat(headline()).isEqualTo(LAB.text("merge.complete", LAB.text("merge.single", 17)));
  }

  @Test
  void aNodeThatCatchesUpWithItsOwnSideAddsNoTerm() {
    story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1).tell("n1", "n3");
    story.partition(Set.of("n1", "n2"), Set.of("n3")).click("n3", 1);
    Merges.merged(Merges.healAll(story));

    assertThat(status().line().orElseThrow().text())
        .isEqualTo(LAB.text("merge.rule", LAB.text("merge.increments", "n3", "max(1, 0) = 1")));
  }

  @Test
  void eachTermOfAHealIsAColumnInWhichTheSidesDiffer() {
    int terms = 0;
    for (int seed = 0; seed < 40; seed++) {
      story = randomHeal(new Random(seed));
      var table = new MergeHistory(story.spread(1)).at(story.snapshot()).table();
      var status = status();
      assertThat(status.headline() instanceof CounterClaim.Merged)
          .as("seed %d", seed)
          .isEqualTo(table.isPresent());
      var said = status.line().orElseThrow().text();
      if (table.isPresent()) {
        var differing = differingColumns(table.get());
        var listed = String.join("; ", differing.stream().limit(2).toList());
        var all =
            differing.size() > 2 ? LAB.text("merge.more", listed, differing.size() - 2) : listed;
        assertThat(said).as("seed %d", seed).isEqualTo(LAB.text("merge.rule", all));
        terms += differing.size();
      } else {
        assertThat(said).as("seed %d", seed).doesNotContain(LAB.text("merge.rule", ""));
      }
    }
    assertThat(terms).isGreaterThan(20);
  }

  /// Spells out the columns from the cells that are drawn.
  private static List<String> differingColumns(MergeTable table) {
    var terms = new ArrayList<String>();
    for (int i = 0; i < table.columns().size(); i++) {
      int index = i;
      var column = table.columns().get(i);
      var cells = table.sides().stream().map(row -> row.cells().get(index).text()).toList();
      var result = table.result().orElseThrow().cells().get(i).text();
      if (Set.copyOf(cells).size() > 1) {
        var key = column.isSubtracted() ? "decrements" : "increments";
        terms.add(
            Texts.of(MergeTable.class)
                .get(key, column.label(), "max(" + String.join(", ", cells) + ") = " + result));
      }
    }
    return terms;
  }

  /// Four nodes share some updates, split and make more. Some have not spread by the heal.
  private static Story randomHeal(Random random) {
    var nodes = new ArrayList<>(List.of("n1", "n2", "n3", "n4"));
    var run = Story.of(Rule.PN, nodes.toArray(String[]::new));
    Collections.shuffle(nodes, random);
    update(run, nodes, random);
    int size = 1 + random.nextInt(3);
    var one = nodes.subList(0, size);
    var other = nodes.subList(size, 4);
    run.partition(Set.copyOf(one), Set.copyOf(other));
    update(run, one, random);
    update(run, other, random);
    return Merges.merged(Merges.healAll(run));
  }

  private static void update(Story run, List<String> side, Random random) {
    for (int left = random.nextInt(3); left > 0; left--) {
      var node = side.get(random.nextInt(side.size()));
      run.click(node, random.nextInt(4) == 0 ? -1 : 1);
      side.stream()
          .filter(it -> !it.equals(node) && random.nextInt(5) > 0)
          .forEach(it -> run.tell(node, it));
    }
  }

  @Test
  void aPartitionIsReportedBeforeTheSidesDiverge() {
    var status =
        Convergence.of(story.partition(Set.of("n1"), Set.of("n2")).snapshot(), Recovery.NONE)
            .wording();

    assertThat(status.tone()).isEqualTo(VerdictText.Tone.APART);
    assertThat(status.text()).isEqualTo(PartitionStatus.of(story.snapshot(), Recovery.NONE));
  }

  private String headline() {
    return status().headline().text();
  }

  private Status status() {
    return StatusFollower.at(story.spread(1), story.snapshot().position(), Optional.empty());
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
                .filter(it ->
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
