package hearsay.ui.model;

import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.LESSON_RECORD;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Journal;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.teach.lesson.record.Rerun;
import hearsay.verify.simulation.Counterexample;
import hearsay.verify.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What stays when the same nodes go on with other gossip.
class ResumedRunTest {
  @Test
  void whoWasChosenAndWhatWasArmedStayUntilAllStartOver() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(2))) {
      var model = lab.model();
      lab.pulse();
      model.selection().selectedNodeProperty().set("n2");
      model.operations().armAll(Operation.of(1));

      resume(lab, 300);

      assertThat(model.selection().selectedNodeProperty().get()).isEqualTo("n2");
      assertThat(model.operations().armed()).hasSize(2);
      model.choice().startOver();
      lab.until(() -> model.operations().armed().isEmpty());
      assertThat(model.selection().selectedNodeProperty().get()).isEmpty();
    }
  }

  @Test
  void aCutCanBeTakenBackAndMadeAgainAfterNewGossip() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(2))) {
      lab.model().links().isolate("n1");
      lab.until(() -> !lab.now().cutLinks().isEmpty());

      resume(lab, 300);
      lab.model().steps().back();
      lab.until(() -> lab.now().cutLinks().isEmpty());

      lab.model().steps().next();
      lab.until(() -> lab.now().cutLinks().size() == 2);
    }
  }

  @Test
  void aForkAndAReenactmentGossipAsTheSavedRunDid(@TempDir Path directory) throws Exception {
    try (var lab = new PulsedLab(ClusterSettings.of(2))) {
      var file = directory.resolve("tuned.hearsay");
      resume(lab, 300);
      RecordingFile.write(file, lab.model().recordings().current(), _ -> {});
      resume(lab, 400);
      var session = RecordingFile.read(file, _ -> {});
      var saved = session.journal();
      lab.model().recordings().show(session, "tuned");

      incrementAt(lab, saved.end(), 1);

      var tuned = new GossipSettings(3, 300, 2);
      assertThat(lab.model().choice().setup().gossip()).isEqualTo(tuned);
      assertThat(Rerun.of(saved).play().journal().latest().environment().gossip()).isEqualTo(tuned);
    }
  }

  @Test
  void aSimulatedRunThatAForkCameFromCanBeBroughtBack() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1))) {
      var schedule = Counterexample.ofVersioned().orElseThrow().schedule();
      var run = Journal.recorded(ClusterSnapshot.EMPTY, Simulation.demonstrate(schedule));
      lab.model().recordings().showEnd(() -> LAB.text("rule.versioned"), run, List.of());
      lab.until(() -> lab.model().timeline().isRecording());

      incrementAt(lab, lab.model().timeline().run().steps().getFirst().begin(), 1);
      assertThat(lab.model().timeline().isLive()).isTrue();
      lab.model().steps().back();
      lab.pulse();

      assertThat(lab.model().recordings().recordingProperty().get())
          .isEqualTo(LAB.text("rule.versioned"));
    }
  }

  @Test
  void aContinuedRunCanBecomeALessonButOneWithABugSaysWhyNot() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1))) {
      resume(lab, 300);
      assertThat(lab.model().recordings().canSaveAsLesson()).isTrue();

      lab.model().choice().askFor(InjectedBug.ADDITION);
      lab.pulse();

      assertThat(lab.model().recordings().canSaveAsLesson()).isFalse();
      assertThat(lab.caption().text()).contains(LESSON_RECORD.text("record.broken"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anUpdateInThePastTakesThePlaceOfTheLaterOnes(boolean isLogged) throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(2).withLog(isLogged))) {
      lab.model().operations().operate("n1", 1);
      lab.until(() -> lab.value("n2") == 1);
      var moment = lab.now();
      lab.model().operations().operate("n1", 3);
      lab.until(() -> lab.value("n2") == 4);

      incrementAt(lab, moment.position(), 2);

      lab.until(() -> Verdict.of(lab.now()).text().equals(VERDICT.text("converged", 3)));
    }
  }

  private static void incrementAt(PulsedLab lab, long position, int amount) {
    var old = lab.model().cluster();
    lab.model().timeline().seek(position);
    lab.pulse();
    lab.model().operations().operate("n1", amount);
    lab.pulse();
    assertThat(lab.model().cluster()).as(lab.caption().text()).isNotSameAs(old);
  }

  private static void resume(PulsedLab lab, int intervalMillis) {
    var wanted = new GossipSettings(3, intervalMillis, 2);
    lab.model().choice().gossip().changeTree(_ -> wanted);
    lab.until(() -> lab.model().choice().setup().gossip().equals(wanted));
    lab.pulse();
  }
}
