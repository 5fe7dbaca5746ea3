package hearsay.ui.model;

import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.LESSON_RECORD;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.file.SessionFile;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import hearsay.teach.lesson.record.Rerun;
import hearsay.ui.model.session.RecentRuns;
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
      model.operations().armAll(1);

      resume(lab, 300);

      assertThat(model.selection().selectedNodeProperty().get()).isEqualTo("n2");
      assertThat(model.operations().armed()).hasSize(2);
      model.choice().startOver();
      lab.until(() -> model.operations().armed().isEmpty());
      assertThat(model.selection().selectedNodeProperty().get()).isEmpty();
    }
  }

  @Test
  void anEarlierRunThatWasLookedAtCanBeBroughtBackAgain() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1))) {
      var sessions = lab.model().sessions();
      lab.model().operations().operate("n1", 1);
      lab.until(() -> lab.value("n1") == 1);
      resume(lab, 300);
      resume(lab, 400);
      var earlier = sessions.recentRuns().others().getFirst();

      sessions.restore(earlier);
      lab.until(() -> lab.model().timeline().isRecording());
      sessions.close();

      assertThat(sessions.recentRuns().others())
          .map(RecentRuns.Item::text)
          .containsExactly(earlier.text());
    }
  }

  @Test
  void aCutCanBeTakenBackAndMadeAgainAfterNewGossip() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(2))) {
      lab.model().links().isolate("n1");
      lab.until(() -> !lab.now().cutLinks().isEmpty());

      resume(lab, 300);
      lab.model().links().undo();
      lab.until(() -> lab.now().cutLinks().isEmpty());

      resume(lab, 400);
      lab.model().links().redo();
      lab.until(() -> lab.now().cutLinks().size() == 2);
    }
  }

  @Test
  void aForkAndAReenactmentGossipAsTheSavedRunDid(@TempDir Path directory) throws Exception {
    try (var lab = new PulsedLab(ClusterSettings.of(2))) {
      var file = directory.resolve("tuned.hearsay");
      resume(lab, 300);
      SessionFile.write(file, lab.model().sessions().current(), _ -> {});
      resume(lab, 400);
      var saved = SessionFile.read(file, _ -> {}).journal();

      fork(lab, saved.latest());

      var tuned = new GossipSettings(3, 300, 2);
      assertThat(lab.model().choice().gossipProperty().get()).isEqualTo(tuned);
      assertThat(Rerun.of(saved).play().journal().latest().environment().gossip()).isEqualTo(tuned);
    }
  }

  @Test
  void aSimulatedRunThatAForkCameFromCanBeBroughtBack() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1))) {
      var schedule = Counterexample.ofVersioned().orElseThrow().schedule();
      var run = Journal.recorded(ClusterSnapshot.EMPTY, Simulation.demonstrate(schedule));
      lab.model().sessions().showEnd(() -> LAB.text("rule.versioned"), run, List.of());
      lab.until(() -> lab.model().timeline().isRecording());

      fork(lab, lab.model().timeline().journal().latest());

      assertThat(lab.model().sessions().recentRuns().others())
          .map(RecentRuns.Item::text)
          .containsExactly(LAB.text("rule.versioned"));
    }
  }

  @Test
  void thatAForkMakesNoLessonIsSaidBeforeAFileIsNamed() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1))) {
      assertThat(lab.model().sessions().canSaveAsLesson()).isTrue();

      resume(lab, 300);

      assertThat(lab.model().sessions().canSaveAsLesson()).isFalse();
      assertThat(lab.caption().text()).contains(LESSON_RECORD.text("record.forked"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whoHeardWhatAForkLeftBehindSwallowsNoneOfItsClicks(boolean isLogged) throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(2).withLog(isLogged))) {
      lab.model().operations().operate("n1", 1);
      lab.until(() -> lab.value("n2") == 1);
      var moment = lab.now();
      lab.model().operations().operate("n1", 3);
      lab.until(() -> lab.value("n2") == 4);
      var heard = PnOperations.stored(lab.now());

      fork(lab, moment);
      lab.model().operations().operate("n1", 2);

      lab.until(() -> Verdict.of(lab.now()).text().equals(VERDICT.text("converged", 3)));
      assertThat(PnOperations.stored(lab.now()).merge(heard).value()).isEqualTo(6);
    }
  }

  private static void fork(PulsedLab lab, ClusterSnapshot moment) {
    var old = lab.model().cluster();
    lab.model().choice().askForFork(moment, "then");
    lab.model().gate().confirmation().confirm();
    lab.until(() -> lab.model().cluster() != old && !lab.model().isBusy());
  }

  private static void resume(PulsedLab lab, int intervalMillis) {
    var wanted = new GossipSettings(3, intervalMillis, 2);
    lab.model().choice().gossip(wanted);
    lab.until(() -> lab.model().choice().gossipProperty().get().equals(wanted));
    lab.pulse();
  }
}
