package hearsay.ui.spacetime.layout;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.SPACETIME;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.causality.EventDistance;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.DiagramLoad;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeasureLayoutTest {
  @ParameterizedTest
  @CsvSource({"0, 1, 0", "3, 5, 1", "10, 60, 49"})
  void theLabelCountsTheMessagesSentBetweenTwoEvents(int firstSend, int lastSend, int between) {
    var load = new DiagramLoad(5, 100_000, 1);
    load.goOn(500, 500_000_000L);
    var journal = load.journal();
    var index = DiagramReader.readAll(journal, journal.end());
    var sends =
        journal.read(0, (int) journal.end()).stream()
            .filter(entry -> entry.event() instanceof JournalEvent.FrameSent)
            .map(JournalEntry::position)
            .toList();
    var distance =
        new EventDistance(
            sends.get(firstSend), sends.get(lastSend), "n1", "n2", OptionalInt.empty());
    var last = index.end() - 1;
    var request =
        new LayoutRequest(
            1_000,
            400,
            12,
            new Viewport(Axis.ORDER, 0, journal.end(), false),
            FrameFilter.ALL,
            LaneOptions.DEFAULT,
            index.end(),
            index.nanos(last),
            index.wallMillis(last),
            index.wallMillis(0),
            false,
            Selection.NONE,
            SelectionState.Highlight.NONE,
            new Measure.Between(distance),
            List.of(),
            Labelling.NONE);

    var labels = DiagramLayout.frame(index, request).bracket().labels();

    assertThat(labels.getFirst()).matches(SPACETIME.pattern("between.apart", ANY, between));
  }
}
