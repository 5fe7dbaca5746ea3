package hearsay.ui.inspector;

import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.spread.FrameHistory;
import hearsay.story.Stories;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationInspectionTest {
  private static final Texts TEXTS = Texts.of(OperationSections.class);

  @Test
  void nodeListsItsVectorItsBufferAndWhatTheOtherNodeHasDelivered() throws Exception {
    var journal = play("n1+1>m1 m1>n2 n2-1>m2 m2>n3");
    var n3 = journal.latest().node("n3").orElseThrow();

    var node =
        NodeInspection.of(context(journal), n3, NodeHistory.of(journal, "n3", journal.end()), "n1");

    assertThat(rows(node, TEXTS.get("buffer")))
        .containsExactly(
            TEXTS.get("buffer.vector") + "|(0, 0, 0)",
            TEXTS.get("buffer.columns") + "|(n1, n2, n3)",
            "m2 −1|(1, 1, 0) · " + TEXTS.get("buffer.needs", "m1"));
    assertThat(rows(node, TEXTS.get("compare", "n3", "n1")))
        .containsExactly("n3|(0, 0, 0)", "n1|" + TEXTS.get("buffer.only", "(1, 0, 0)", "m1", "n3"));
  }

  @Test
  void messageListsTheOperationsThatItsArrivalDeliveredInOrder() throws Exception {
    var journal = play("n1+1>m1 n1+2>m2 n1+3>m3 m3>n3 m2>n3 m1>n3");

    assertThat(rows(messages(journal).getFirst(), TEXTS.get("carried.did", "n3")))
        .containsExactly(
            "m1 +1|(1, 0, 0) · " + TEXTS.get("value.delivered"),
            "m2 +2|(2, 0, 0) · " + TEXTS.get("value.released"),
            "m3 +3|(3, 0, 0) · " + TEXTS.get("value.released"));
  }

  @Test
  void bufferedOperationIsNotRedundantButItsDuplicateIs() throws Exception {
    var once = SummaryInspection.of(context(play("n1+1>m1 n1+2>m2 m2>n3")));
    var twice = SummaryInspection.of(context(play("n1+1>m1 n1+2>m2 m2>n3 m2>n3")));

    assertThat(rows(once, TEXTS.get("traffic"))).contains(TEXTS.get("traffic.redundant") + "|0");
    assertThat(rows(twice, TEXTS.get("traffic"))).contains(TEXTS.get("traffic.redundant") + "|1");
  }

  @ParameterizedTest
  @CsvSource({"causal, value.discarded", "resent, buffer.nothing"})
  @Tag("long")
  void everyEventAndMessageOfARecordingCanBeInspected(String name, String key) throws Exception {
    var sample = Path.of("src/test/resources/hearsay/released/format-10", name + ".hearsay");
    var journal = RecordingFile.read(sample, _ -> {}).journal();
    var context = context(journal);

    var all = messages(journal);
    for (var position = journal.begin(); position < journal.end(); position++) {
      all.add(EventInspection.of(context, position, ZoneOffset.UTC));
    }

    assertThat(all.toString())
        .contains(TEXTS.get(key))
        .doesNotContain("StampedOperation", "Handling");
  }

  private static Journal play(String story) throws Exception {
    return Stories.record(Rule.OPERATIONS_CAUSAL, story).journal();
  }

  private static List<Inspection> messages(Journal journal) {
    var messages = new ArrayList<Inspection>();
    for (var entry : journal.read(journal.begin(), Integer.MAX_VALUE)) {
      if (entry.event() instanceof JournalEvent.FrameSent sent) {
        var frame = new Selection.Frame(sent.frame(), sent.link(), entry.position());
        var history = FrameHistory.of(journal, entry.position(), journal.end());
        messages.add(MessageInspection.of(context(journal), frame, history));
      }
    }
    return messages;
  }

  private static InspectionContext context(Journal journal) {
    var snapshot = journal.latest();
    var moment = new ShownMoment(snapshot, snapshot, List.of(), true, false, snapshot.atNanos(), 0);
    var startTimes = new StartTimeIndex();
    startTimes.update(journal);
    return new InspectionContext(moment, new JournalTimes(journal), startTimes, true, false);
  }
}
