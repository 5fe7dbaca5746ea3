package hearsay.ui.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScrubberMarksTest {
  private static final Link LINK = new Link("n1", "n2");

  private final List<JournalEntry> entries = new ArrayList<>();
  private final ScrubberMarks marks = new ScrubberMarks();

  @Test
  void aCutThatIsHealedIsABandAndOneThatIsNotLasts() {
    story(
        at(0, new JournalEvent.ClusterStarted(Rule.PN, "line", 0, 1, false)),
        at(0, new JournalEvent.TopologyChanged("line", Set.of(LINK, LINK.reversed()))),
        at(1_000, cut(LINK)),
        at(1_000, cut(LINK.reversed())),
        at(2_000, heal(LINK)),
        at(3_000, heal(LINK.reversed())),
        at(5_000, cut(LINK)));

    assertThat(marks.bands())
        .containsExactly(
            new ScrubberMarks.Band(false, 1_000, 3_000),
            new ScrubberMarks.Band(false, 5_000, Long.MAX_VALUE));
    assertThat(marks.marks())
        .extracting(ScrubberMarks.Mark::kind)
        .containsExactly(
            ScrubberMarks.Kind.CUT,
            ScrubberMarks.Kind.HEAL,
            ScrubberMarks.Kind.HEAL,
            ScrubberMarks.Kind.CUT);
  }

  @Test
  void aCutEndsWithTheNodeThatItLedTo() {
    story(at(1_000, cut(LINK)), at(2_000, new JournalEvent.NodeRemoved(LINK.to())));

    assertThat(marks.bands()).containsExactly(new ScrubberMarks.Band(false, 1_000, 2_000));
  }

  @Test
  void aPauseIsABandOfItsOwn() {
    story(
        at(0, new JournalEvent.ClusterStarted(Rule.PN, "line", 0, 1, false)),
        at(1_000, new JournalEvent.Paused()),
        at(4_000, new JournalEvent.Resumed()));

    assertThat(marks.bands()).containsExactly(new ScrubberMarks.Band(true, 1_000, 4_000));
  }

  @Test
  void crashesAreMarkedOneByOneUnlessAtOnce() {
    story(
        at(0, new JournalEvent.NodeCrashed("n1")),
        at(10, new JournalEvent.NodeCrashed("n2")),
        at(500, new JournalEvent.NodeCrashed("n3")));

    assertThat(marks.marks())
        .containsExactly(
            new ScrubberMarks.Mark(ScrubberMarks.Kind.CRASH, 0, 0),
            new ScrubberMarks.Mark(ScrubberMarks.Kind.CRASH, 500, 2));
  }

  @Test
  void aCutWhoseHealingWasForgottenUnseenIsOver() {
    var journal = new Journal(() -> 0, 1);
    journal.append(new JournalEvent.TopologyChanged("line", Set.of(LINK, LINK.reversed())));
    journal.append(cut(LINK));
    marks.read(journal);
    assertThat(marks.bands()).hasSize(1);

    journal.append(heal(LINK));
    IntStream.range(0, 10_000).forEach(any -> journal.append(new JournalEvent.Resumed()));
    marks.read(journal);

    assertThat(marks.bands()).isEmpty();
  }

  private JournalEntry at(long wallMillis, JournalEvent event) {
    var entry = new JournalEntry(entries.size(), wallMillis * 1_000_000, wallMillis, event);
    entries.add(entry);
    return entry;
  }

  private void story(JournalEntry... told) {
    assertThat(told).hasSize(entries.size());
    marks.read(Journal.recorded(ClusterSnapshot.EMPTY, entries));
  }

  private static JournalEvent cut(Link link) {
    return new JournalEvent.LinkFaultsChanged(link, LinkFaults.SEVERED);
  }

  private static JournalEvent heal(Link link) {
    return new JournalEvent.LinkFaultsChanged(link, LinkFaults.NONE);
  }
}
