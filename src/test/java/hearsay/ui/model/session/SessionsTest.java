package hearsay.ui.model.session;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Bookmark;
import hearsay.journal.Story;
import hearsay.journal.event.Topology;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.SessionFile;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ShownSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Files of sessions, without any toolkit.
class SessionsTest {
  private static final ClusterSettings SETTINGS =
      new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1);

  @TempDir private Path directory;
  private PulsedLab lab;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(SETTINGS);
    // A recording begins where all nodes are linked.
    lab.until(
        () ->
            lab.now().links().values().stream().filter(at -> !at.sockets().isEmpty()).count() == 6);
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void whatIsSavedOpensAsARecordingWithItsNamesAndPlacesAndTheClusterRunsOn() {
    lab.model().timeline().bookmarkModel().put(9, "nine");
    lab.model().positions().put("n2", new double[] {0.25, 0.75});
    var file = save();
    lab.model().positions().put("n2", new double[] {0.5, 0.5});
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 2);

    open(file);

    assertThat(lab.model().timeline().isRecording()).isTrue();
    assertThat(lab.model().timeline().bookmarks()).containsExactly(new Bookmark(9, "nine"));
    assertThat(lab.model().positions().get("n2")).containsExactly(0.25, 0.75);
    assertThat(lab.value("n3")).isEqualTo(0);
    assertThat(lab.model().timeline().isStoppedAtStart()).isTrue();
    lab.model().timeline().backToLive();
    lab.pulse();
    assertThat(lab.value("n3")).isEqualTo(1);
    assertThat(lab.model().appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);
    lab.model().operations().operate("n1", 1);
    assertThat(lab.caption().text()).isEqualTo(LAB.text("gate.recording"));

    lab.model().sessions().close();
    lab.until(() -> lab.model().timeline().isLive());
    assertThat(lab.value("n3")).isEqualTo(2);
    assertThat(lab.model().positions().get("n2")).containsExactly(0.5, 0.5);
    assertThat(lab.model().timeline().bookmarks()).containsExactly(new Bookmark(9, "nine"));
  }

  @Test
  void theBarTellsOfTheRecordingThatIsShownAndNotOfTheClusterBehindIt() {
    var file = save();
    lab.model().choice().shape().setTopology(Topology.RING);
    lab.model().choice().shape().setNodes(6);
    lab.model().pace().setHopNanos(PaceScale.LIVELY_NANOS);
    var running = new ShownSetup(Rule.PN, InjectedBug.NONE, "ring", 6, false, "");
    lab.until(() -> lab.model().setupProperty().get().equals(running));

    open(file);
    lab.pulse();

    assertThat(lab.model().setupProperty().get())
        .isEqualTo(new ShownSetup(Rule.PN, InjectedBug.NONE, "mesh", 3, false, ""));
    assertThat(lab.model().pace().textProperty().get()).isEqualTo(LAB.text("pace.real"));
    assertThat(lab.model().pace().positionProperty().get()).isZero();
    assertThat(lab.model().pace().hopNanos()).isEqualTo(PaceScale.LIVELY_NANOS);
    lab.model().sessions().close();
    lab.until(() -> lab.model().setupProperty().get().equals(running));
    assertThat(lab.model().pace().textProperty().get()).isEqualTo(LAB.text("pace.hop", "0.15"));
    assertThat(lab.model().pace().positionProperty().get())
        .isEqualTo(PaceScale.position(PaceScale.LIVELY_NANOS));
  }

  @Test
  void aForkWithACrashedNodeOffersTheRunThatItEnded() {
    lab.model().cluster().crash("n2");
    lab.until(() -> lab.lifecycle("n2") == NodeSnapshot.Lifecycle.CRASHED);
    var before = lab.model().cluster();

    lab.model().choice().askForFork(lab.now(), "0:01");
    lab.model().gate().confirmation().confirm();
    lab.until(() -> !lab.model().cluster().equals(before));

    assertThat(lab.caption().action()).isEqualTo(new Caption.RestoreRun());
  }

  @Test
  void whoStartsOverTwiceGetsBackTheRunInWhichSomethingWasDone() {
    for (int click = 0; click < 2; click++) {
      var before = lab.model().cluster();
      lab.model().choice().startOver();
      lab.until(() -> !lab.model().cluster().equals(before));
    }

    lab.model().sessions().restore();
    lab.until(() -> lab.model().timeline().isRecording());

    assertThat(lab.value("n3")).isEqualTo(1);
  }

  @Test
  void whoStartsOverWhileTheLastRunIsShownLosesNeitherOfTheTwo() {
    var sessions = lab.model().sessions();
    startOver();
    lab.model().operations().operate("n1", 5);
    lab.until(() -> lab.value("n3") == 5);
    sessions.restore();
    lab.until(() -> lab.value("n3") == 1);

    startOver();
    lab.model().captionActions().run(lab.caption().action());
    lab.until(() -> lab.value("n3") == 1);

    sessions.restore();
    lab.until(() -> lab.value("n3") == 5);
  }

  @Test
  void notesOnARecordingThatIsClosedComeBackUntilTheyAreSaved() {
    var sessions = lab.model().sessions();
    var names = lab.model().timeline().bookmarkModel();
    sessions.show(sessions.current(), "talk");
    sessions.close();
    assertThat(sessions.recentRuns().others()).as("nothing was written").isEmpty();

    sessions.show(sessions.current(), "talk");
    names.put(9, "nine");
    sessions.close();
    assertThat(names.all()).isEmpty();
    lab.model().captionActions().run(lab.caption().action());
    lab.until(() -> names.at(9).isPresent());

    var saved = new ArrayList<Path>();
    sessions.save(directory.resolve("talk"), saved::add);
    lab.until(() -> !saved.isEmpty());
    sessions.close();
    assertThat(sessions.recentRuns().others()).isEmpty();
  }

  @Test
  void runsWithNotesOutlastLaterRunsAndAreAskedAboutAtTheEnd() {
    var sessions = lab.model().sessions();
    var names = lab.model().timeline().bookmarkModel();
    assertThat(lab.model().run().mayQuit(() -> {})).isTrue();
    for (var note : List.of("first", "second")) {
      names.put(1, note);
      startOver();
    }
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    startOver();

    assertThat(sessions.recentRuns().others())
        .map(RecentRuns.Item::text)
        .map(words -> words.replaceFirst(LAB.text("session.earlier", "\\d.*") + " · ", ""))
        .containsExactly("“second”", "“first”");
    assertThat(lab.model().run().mayQuit(() -> {})).isFalse();
    assertThat(lab.model().run().mayQuit(() -> {})).as("by a double click").isFalse();
  }

  @Test
  void whoSavesTheNotesIsNoLongerAskedAboutThem() {
    var question = lab.model().gate().confirmation().questionProperty();
    var names = lab.model().timeline().bookmarkModel();
    names.beginEdit(1);
    assertThat(lab.model().run().mayQuit(() -> {})).as("while it is written").isFalse();
    names.finishEdit("one");

    lab.model().sessions().save(directory.resolve("noted"), file -> {});

    lab.until(() -> question.get().isEmpty());
    assertThat(lab.model().run().mayQuit(() -> {})).isTrue();
  }

  @Test
  void aNoticeWarnsBeforeTheOldestNotesGo() {
    var sessions = lab.model().sessions();
    for (var kept = 0; kept < RecentRuns.MAX_OTHERS; kept++) {
      assertThat(lab.model().notices().shown()).isEmpty();
      sessions.show(sessions.current(), "talk " + kept);
      lab.model().timeline().bookmarkModel().put(1, "note " + kept);
      sessions.close();
    }

    assertThat(lab.model().notices().shown()).hasSize(1);
  }

  @Test
  void notesWrittenOnTheLastRunStayWithIt() {
    var sessions = lab.model().sessions();
    var names = lab.model().timeline().bookmarkModel();
    startOver();
    sessions.restore();
    lab.until(() -> lab.model().timeline().isRecording());
    names.put(9, "nine");
    sessions.close();

    sessions.restore();

    lab.until(() -> names.at(9).isPresent());
    assertThat(sessions.recentRuns().others()).isEmpty();
  }

  private void startOver() {
    var before = lab.model().cluster();
    lab.model().choice().startOver();
    lab.until(() -> !lab.model().cluster().equals(before) && lab.value("n3") == 0);
  }

  @Test
  void aRunThatWasStartedOverCanBeBroughtBackAsARecording() {
    lab.model().timeline().bookmarkModel().put(9, "nine");
    assertThat(lab.model().sessions().hasLastRun()).isFalse();

    lab.model().choice().startOver();
    lab.until(() -> lab.value("n3") == 0);
    assertThat(lab.caption().action()).isEqualTo(new Caption.RestoreRun());
    lab.model().captionActions().run(lab.caption().action());
    lab.until(() -> lab.model().timeline().isRecording());
    assertThat(lab.model().sessions().recordingProperty().get())
        .isEqualTo(LAB.text("session.last"));

    assertThat(lab.value("n3")).isEqualTo(1);
    assertThat(lab.lifecycle("n3")).isEqualTo(NodeSnapshot.Lifecycle.RUNNING);
    assertThat(lab.model().timeline().bookmarks()).containsExactly(new Bookmark(9, "nine"));
    lab.model().sessions().close();
    lab.until(() -> lab.value("n3") == 0);
  }

  @Test
  void aBrokenFileIsToldAndWhatWasShownStays() throws IOException {
    var broken = directory.resolve("broken.hearsay");
    Files.writeString(broken, "no session\n");

    lab.model().sessions().open(broken);
    lab.until(() -> !lab.model().notices().shown().isEmpty());

    var notice = lab.model().notices().shown().getFirst();
    assertThat(notice.text()).startsWith(LAB.text("session.unopened", "broken.hearsay") + ": ");
    assertThat(lab.model().timeline().isLive()).isTrue();
    assertThat(lab.model().sessions().progressProperty().get()).isEmpty();
  }

  @Test
  void aMissingFileIsToldByName() {
    lab.model().sessions().open(directory.resolve("gone.hearsay"));

    lab.until(() -> !lab.model().notices().shown().isEmpty());

    assertThat(lab.model().notices().shown().getFirst().text()).contains("gone.hearsay");
  }

  @Test
  void whatWasDoneBecomesALesson() throws IOException {
    var file = directory.resolve("mine.yaml");

    lab.model().sessions().saveAsLesson(file);
    lab.until(() -> lab.model().sessions().progressProperty().get().isEmpty());

    assertThat(lab.model().notices().shown()).isEmpty();
    assertThat(lab.caption().text()).startsWith(LAB.text("session.lesson.saved", "mine.yaml"));
    assertThat(Files.readString(file)).contains("solution:", "- add 1 at n1");
  }

  @Test
  void theJournalIsExportedAsText() {
    var file = directory.resolve("values");

    lab.model().sessions().export(TextFormat.CSV, file);
    lab.until(() -> lab.caption().text().startsWith(LAB.text("session.exported", "values.csv")));

    assertThat(directory.resolve("values.csv")).isNotEmptyFile();
  }

  @Test
  void aRecordingOpensWithoutAClusterAndClosingItStartsOne() throws Exception {
    var session = SessionFile.read(save(), progress -> {});
    try (var model = new LabViewModel(SETTINGS, LabSettings.DEFAULT)) {
      model.sessions().show(session, "lesson");
      model.pulse(1_000_000);

      assertThat(model.timeline().isLive()).isFalse();
      assertThat(model.snapshotProperty().get().nodes()).hasSize(3);
      model.operations().operate("n1", 1);
      model.links().healAll();
      model.nodes().runRound("");

      model.sessions().close();
      var pulses = new long[] {1_000_000};
      await()
          .atMost(Duration.ofSeconds(60))
          .pollInSameThread()
          .until(
              () -> {
                model.pulse(pulses[0] += 1_000_000);
                return model.timeline().isLive();
              });
      assertThat(model.cluster().nodes()).hasSize(3);
    }
  }

  @Test
  void aForkOfARecordingGoesOnFromIt() {
    open(save());
    lab.model().timeline().backToLive();
    lab.model().pace().setHopNanos(1_000_000_000);
    lab.pulse();
    lab.model().choice().askForFork(lab.now(), "0:00");
    lab.model().gate().confirmation().confirm();

    lab.until(
        () ->
            lab.caption()
                .text()
                .equals(LAB.text("choice.forked.pace", "0:00", LAB.text("pace.real"))));

    assertThat(lab.model().sessions().recordingProperty().get()).isEmpty();
    lab.until(() -> lab.value("n1") == 1 && lab.value("n3") == 1);
  }

  private Path save() {
    lab.model().sessions().save(directory.resolve("lesson"), saved -> {});
    lab.until(
        () -> lab.caption().text().matches(LAB.pattern("session.saved", ANY, "lesson.hearsay")));
    assertThat(lab.caption().action())
        .isEqualTo(new Caption.ShowFile(directory.resolve("lesson.hearsay")));
    return directory.resolve("lesson.hearsay");
  }

  private void open(Path file) {
    lab.model().sessions().open(file);
    lab.until(() -> lab.model().timeline().isRecording());
    lab.pulse();
  }

  @Test
  void aFileThatIsOpenedAgainTellsOfNotesThatWereNotSavedInIt() {
    var file = save();
    open(file);
    lab.model().timeline().bookmarkModel().put(9, "nine");
    lab.model().sessions().close();

    open(file);

    lab.until(
        () ->
            lab.model().notices().shown().stream()
                .anyMatch(notice -> notice.text().matches(LAB.pattern("away.again", ANY))));
  }

  @Test
  void aFileThatIsAskedForWhileAnotherIsWrittenWaitsForItsTurn() {
    lab.model().sessions().save(directory.resolve("one"), saved -> {});
    lab.model().sessions().save(directory.resolve("two"), saved -> {});

    lab.until(() -> lab.caption().text().matches(LAB.pattern("session.saved", ANY, "two.hearsay")));
    assertThat(directory.resolve("one.hearsay")).exists();
  }

  @Test
  void aForkOfNodesThatKeptALogKeepsOne() {
    lab.model().choice().askForFork(Story.logged(Rule.PN, "n1", "n2").snapshot(), "0:01");
    lab.model().gate().confirmation().confirm();

    lab.until(() -> lab.model().choice().loggedProperty().get());
  }
}
