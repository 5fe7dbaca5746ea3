package hearsay.ui.model.selection;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Answers;
import hearsay.journal.Journal;
import hearsay.journal.causality.Causality;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.spread.Rumour;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Lights, without any toolkit.
class InsightTest {
  private PulsedLab lab;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1));
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  private SelectionState insight() {
    return lab.model().selection();
  }

  private Rumour rumour() {
    return ((SelectionState.Highlight.Trace) insight().highlightProperty().get()).rumour();
  }

  private Causality causality() {
    return ((SelectionState.Highlight.Cone) insight().highlightProperty().get()).causality();
  }

  /// Cuts n3 off, clicks n1 and waits until n2 knows.
  ///
  /// @return position of the operation
  private long operateBesideTheCut() {
    lab.model().links().cut(Set.of(new Link("n1", "n3"), new Link("n2", "n3")));
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n2") == 1);
    var journal = lab.model().timeline().journal();
    return journal.read(0, Integer.MAX_VALUE).stream()
        .filter(entry -> entry.event() instanceof JournalEvent.OperationsApplied)
        .findFirst()
        .orElseThrow()
        .position();
  }

  @Test
  void aTracedRumourGrowsAsItSpreads() {
    insight().trace(operateBesideTheCut());
    assertThat(rumour().receipts()).containsOnlyKeys("n1", "n2");

    lab.model().links().healAll();

    lab.until(() -> rumour().receipts().containsKey("n3"));
    var journal = lab.model().timeline().journal();
    assertThat(rumour())
        .isEqualTo(Answers.rumour(journal, rumour().position(), journal.end()).orElseThrow());
  }

  @Test
  void whatFollowsFromAnEventGrowsToo() {
    insight().showCausality(operateBesideTheCut());
    assertThat(causality().futureFrom()).doesNotContainKey("n3");

    lab.model().links().healAll();

    lab.until(() -> causality().futureFrom().containsKey("n3"));
    assertThat(causality())
        .isEqualTo(Answers.causality(lab.model().timeline().journal(), causality().position()));
  }

  @Test
  void aLightThatIsOffStaysOff() {
    insight().trace(operateBesideTheCut());

    insight().clearHighlight();
    lab.model().links().healAll();
    lab.until(() -> lab.value("n3") == 1);

    assertThat(insight().highlightProperty().get()).isEqualTo(SelectionState.Highlight.NONE);
  }

  @Test
  void inAnotherJournalNothingIsSelectedOrLit() {
    var position = operateBesideTheCut();
    insight().trace(position);
    insight().selectionProperty().set(new Selection.Event(position));

    lab.model().recordings().show(new Recording(recorded(), List.of(), Map.of(), 0), "another");
    lab.pulse();

    assertThat(insight().highlightProperty().get()).isEqualTo(SelectionState.Highlight.NONE);
    assertThat(insight().selectionProperty().get()).isEqualTo(Selection.NONE);
  }

  private Journal recorded() {
    var journal = lab.model().timeline().journal();
    return Journal.recorded(journal.base(), journal.read(journal.begin(), Integer.MAX_VALUE));
  }
}
