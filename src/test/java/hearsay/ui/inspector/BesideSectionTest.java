package hearsay.ui.inspector;

import static hearsay.base.text.Wording.INSPECTOR;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Row;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BesideSectionTest {
  @Test
  void onlyWhatDiffersIsToldNodeByNodeThoughAnotherRunHasOtherActors() {
    var here = Story.of(Rule.PN, "n1", "n2", "n3").applied("n1", 3).applied("n2", 1);
    var there = Story.of(Rule.PN, "n1", "n2", "n4").applied("n1", 1).applied("n2", 1);

    assertThat(told(here.snapshot(), there.snapshot()))
        .containsExactly(
            "|Now|At 0:42|",
            "n1|"
                + INSPECTOR.text("beside.says", 3, 3)
                + "|"
                + INSPECTOR.text("beside.says", 1, 1)
                + "|"
                + INSPECTOR.text("beside.there", "+2"),
            "n3|" + INSPECTOR.text("beside.says", 0, 0) + "|–|",
            "n4|–|" + INSPECTOR.text("beside.says", 0, 0) + "|",
            INSPECTOR.text("beside.others", 1));
  }

  @Test
  void nobodyLacksWhatTheOtherSideCountedTwice() {
    var here = Story.of(Rule.PN, "n1").applied("n1", 1);
    var there = Story.of(Rule.PN);
    there.happens(
        new JournalEvent.ClusterStarted(
            Rule.PN, "mesh", 0, 1, false, InjectedBug.ADDITION, null, null, null));

    assertThat(told(here.snapshot(), there.start("n1").applied("n1", 2).snapshot()))
        .contains(
            "n1|"
                + INSPECTOR.text("beside.says", 1, 1)
                + "|"
                + INSPECTOR.text("beside.says", 2, 2)
                + "|");
  }

  @Test
  void ofEqualOnesThatIsSaid() {
    var story = Story.of(Rule.PN, "n1", "n2").applied("n1", 3);

    assertThat(told(story.snapshot(), story.snapshot()))
        .containsExactly(INSPECTOR.text("beside.same"));
  }

  private static List<String> told(ClusterSnapshot here, ClusterSnapshot there) {
    return ComparisonSection.of(here, there, "Now", "At 0:42").rows().stream()
        .map(row ->
            switch (row) {
              case Row.Text words -> words.text();
              case Row.Cells cells ->
                  cells.cells().stream().map(Cell::text).collect(Collectors.joining("|"));
              case Row.Field _, Row.Bytes _ -> "";
            })
        .toList();
  }
}
