package hearsay.ui.model.recording;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Bookmark;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.Topology;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Notice;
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
    lab.until(() ->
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
    lab.model().pace().togglePause();
    assertThat(lab.caption().text()).isEqualTo(LAB.text("gate.past"));

    lab.model().recordings().close();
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
    lab.model().recordings().close();
    lab.until(() -> lab.model().setupProperty().get().equals(running));
    assertThat(lab.model().pace().textProperty().get()).isEqualTo(LAB.text("pace.hop", "0.15"));
    assertThat(lab.model().pace().positionProperty().get())
        .isEqualTo(PaceScale.position(PaceScale.LIVELY_NANOS));
  }

  @Test
  void whoStartsOverTwiceGetsBackTheRunInWhichSomethingWasDone() {
    for (int click = 0; click < 2; click++) {
      var before = lab.model().cluster();
      lab.model().choice().startOver();
      lab.until(() -> !lab.model().cluster().equals(before));
    }

    back();

    assertThat(lab.value("n3")).isEqualTo(1);
  }

  @Test
  void whoStartsOverWhileARecordingIsShownLosesNeitherOfTheTwo() {
    var file = save();
    lab.model().operations().operate("n1", 5);
    lab.until(() -> lab.value("n3") == 6);
    open(file);

    startOver();

    back();
    assertThat(lab.model().timeline().isRecording()).isTrue();
    back();
    assertThat(lab.value("n3")).isEqualTo(6);
  }

  @Test
  void closingARecordingAsksFirstOnlyWhileItHasUnsavedBookmarks() {
    var sessions = lab.model().recordings();
    var timeline = lab.model().timeline();
    var confirmation = lab.model().gate().confirmation();
    timeline.bookmarkModel().put(1, "of the live run, which stays");
    var file = save();
    timeline.bookmarkModel().put(2, "also of the live run");
    open(file);
    sessions.close();
    assertThat(timeline.isLive()).isTrue();

    open(file);
    timeline.bookmarkModel().put(9, "nine");
    sessions.close();
    assertThat(confirmation.questionProperty().get()).contains(LAB.text("unsaved.bookmarks"));
    confirmation.dismiss();
    assertThat(timeline.bookmarkModel().at(9)).isPresent();

    var saved = new ArrayList<Path>();
    sessions.save(directory.resolve("talk"), saved::add);
    lab.until(() -> !saved.isEmpty());
    sessions.close();
    assertThat(timeline.isLive()).isTrue();
  }

  @Test
  void discardClosesARecordingAndDropsItsUnsavedBookmarks() {
    open(save());
    lab.model().timeline().bookmarkModel().put(9, "nine");
    lab.model().recordings().close();

    lab.model().gate().confirmation().chooseAlternative();
    lab.pulse();

    assertThat(lab.model().timeline().isLive()).isTrue();
    assertThat(lab.model().recordings().unsavedBookmarks()).isEmpty();
    assertThat(lab.model().notices().shown()).isEmpty();
  }

  @Test
  void unsavedBookmarksThatBackNoLongerReachesAreOfferedInANotice() {
    lab.model().timeline().bookmarkModel().put(9, "nine");
    var notices = lab.model().notices().shown();
    for (int run = 0; run < 10 && notices.isEmpty(); run++) {
      assertThat(lab.model().recordings().unsavedBookmarks()).isNotEmpty();
      startOver();
      lab.model().links().isolate("n1");
      lab.pulse();
    }

    assertThat(notices).map(Notice::text).containsExactly(LAB.text("session.dropped", "nine"));
    notices.getFirst().action().run();
    lab.pulse();

    assertThat(lab.model().timeline().bookmarks()).containsExactly(new Bookmark(9, "nine"));
    assertThat(lab.model().recordings().unsavedBookmarks()).isNotEmpty();
  }

  @Test
  void startingOverInAnEarlierRunTellsOfTheLaterOnesBookmarks() {
    startOver();
    lab.model().timeline().bookmarkModel().put(1, "later");
    back();

    startOver();

    assertThat(lab.model().notices().shown())
        .map(Notice::text)
        .containsExactly(LAB.text("session.dropped", "later"));
  }

  @Test
  void continuingKeepsTheEarlierBookmarksAndBackRestoresTheLaterOnes() {
    var timeline = lab.model().timeline();
    timeline.bookmarkModel().put(1, "early");
    lab.model().choice().gossip().changeTree(_ -> new GossipSettings(2, 500, 1));
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 2);
    timeline.bookmarkModel().put(lab.now().position(), "late");
    back();

    lab.model().operations().operate("n2", 5);
    lab.until(() -> lab.value("n3") == 6);
    assertThat(timeline.bookmarks()).map(Bookmark::name).containsExactly("early");

    back();
    assertThat(timeline.bookmarks()).map(Bookmark::name).containsExactly("early", "late");
    assertThat(lab.model().notices().shown()).isEmpty();
  }

  @Test
  void runsWithNotesOutlastLaterRunsAndAreAskedAboutAtTheEnd() {
    var names = lab.model().timeline().bookmarkModel();
    assertThat(lab.model().run().mayQuit(() -> {})).isTrue();
    for (var note : List.of("first", "second")) {
      names.put(1, note);
      startOver();
    }
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
    startOver();

    assertThat(lab.model().run().mayQuit(() -> {})).isFalse();
    assertThat(lab.model().run().mayQuit(() -> {})).as("by a double click").isFalse();
    back();
    back();
    for (var note : List.of("second", "first")) {
      back();
      assertThat(names.all()).map(Bookmark::name).containsExactly(note);
    }
  }

  @Test
  void whoSavesTheNotesIsNoLongerAskedAboutThem() {
    var question = lab.model().gate().confirmation().questionProperty();
    var names = lab.model().timeline().bookmarkModel();
    names.beginEdit(1);
    assertThat(lab.model().run().mayQuit(() -> {})).as("while it is written").isFalse();
    names.finishEdit("one");

    lab.model().recordings().save(directory.resolve("noted"), file -> {});

    lab.until(() -> question.get().isEmpty());
    assertThat(lab.model().run().mayQuit(() -> {})).isTrue();
  }

  @Test
  void notesWrittenOnTheLastRunStayWithIt() {
    var names = lab.model().timeline().bookmarkModel();
    startOver();
    back();
    names.put(9, "nine");
    lab.model().steps().next();
    lab.pulse();
    assertThat(names.all()).isEmpty();

    back();

    assertThat(names.at(9)).isPresent();
  }

  private void back() {
    lab.model().steps().back();
    lab.pulse();
  }

  private void startOver() {
    var before = lab.model().cluster();
    lab.model().choice().startOver();
    lab.until(() -> !lab.model().cluster().equals(before) && lab.value("n3") == 0);
  }

  @Test
  void backAfterStartOverShowsTheRunWithItsUnsavedBookmarks() {
    lab.model().timeline().bookmarkModel().put(9, "nine");

    startOver();
    assertThat(lab.model().timeline().bookmarks()).isEmpty();
    assertThat(lab.model().recordings().unsavedBookmarks()).isNotEmpty();
    back();

    assertThat(lab.value("n3")).isEqualTo(1);
    assertThat(lab.lifecycle("n3")).isEqualTo(NodeSnapshot.Lifecycle.RUNNING);
    assertThat(lab.model().timeline().bookmarks()).containsExactly(new Bookmark(9, "nine"));
    lab.model().timeline().backToLive();
    lab.until(() -> lab.value("n3") == 0);
  }

  @Test
  void aBrokenFileIsToldAndWhatWasShownStays() throws IOException {
    var broken = directory.resolve("broken.hearsay");
    Files.writeString(broken, "no session\n");

    lab.model().recordings().open(broken);
    lab.until(() -> !lab.model().notices().shown().isEmpty());

    var notice = lab.model().notices().shown().getFirst();
    assertThat(notice.text()).startsWith(LAB.text("session.unopened", "broken.hearsay") + ": ");
    assertThat(lab.model().timeline().isLive()).isTrue();
    assertThat(lab.model().recordings().progressProperty().get()).isEmpty();
  }

  @Test
  void aMissingFileIsToldByName() {
    lab.model().recordings().open(directory.resolve("gone.hearsay"));

    lab.until(() -> !lab.model().notices().shown().isEmpty());

    assertThat(lab.model().notices().shown().getFirst().text()).contains("gone.hearsay");
  }

  @Test
  void whatWasDoneBecomesALesson() throws IOException {
    var file = directory.resolve("mine.yaml");

    lab.model().recordings().saveAsLesson(file);
    lab.until(() -> lab.model().recordings().progressProperty().get().isEmpty());

    assertThat(lab.model().notices().shown()).isEmpty();
    assertThat(lab.caption().text()).startsWith(LAB.text("session.lesson.saved", "mine.yaml"));
    assertThat(Files.readString(file)).contains("solution:", "- add 1 at n1");
  }

  @Test
  void theJournalIsExportedAsText() {
    var file = directory.resolve("values");

    lab.model().recordings().export(TextFormat.CSV, file);
    lab.until(() -> lab.caption().text().startsWith(LAB.text("session.exported", "values.csv")));

    assertThat(directory.resolve("values.csv")).isNotEmptyFile();
  }

  @Test
  void aRecordingOpensWithoutAClusterAndClosingItStartsOne() throws Exception {
    var session = RecordingFile.read(save(), progress -> {});
    try (var model = new LabViewModel(SETTINGS, LabSettings.DEFAULT)) {
      model.recordings().show(session, "lesson");
      model.pulse(1_000_000);

      assertThat(model.timeline().isLive()).isFalse();
      assertThat(model.snapshotProperty().get().nodes()).hasSize(3);
      model.pace().togglePause();

      model.recordings().close();
      var pulses = new long[] {1_000_000};
      await()
          .atMost(Duration.ofSeconds(60))
          .pollInSameThread()
          .until(() -> {
            model.pulse(pulses[0] += 1_000_000);
            return model.timeline().isLive();
          });
      assertThat(model.cluster().nodes()).hasSize(3);
    }
  }

  @Test
  void anActionInARecordingGoesOnFromItAtTheWindowsDelay() {
    var file = save();
    lab.model().pace().setHopNanos(PaceScale.LIVELY_NANOS);
    open(file);
    lab.model().timeline().backToLive();
    lab.pulse();

    lab.model().operations().operate("n2", 1);

    lab.until(() -> lab.value("n1") == 2 && lab.value("n3") == 2);
    assertThat(lab.model().recordings().recordingProperty().get()).isEmpty();
    assertThat(lab.now().hopNanos()).isEqualTo(PaceScale.LIVELY_NANOS);
  }

  @Test
  void anActionInARecordingStartsTheWindowsFirstCluster() throws Exception {
    var session = RecordingFile.read(save(), progress -> {});
    try (var model = new LabViewModel(ClusterSettings.of(5), LabSettings.DEFAULT)) {
      model.recordings().show(session, "lesson");
      model.timeline().toEnd();
      model.pulse(0);

      model.operations().operate("n2", 1);

      await()
          .pollInSameThread()
          .until(() -> {
            model.pulse(0);
            return !model.isBusy();
          });
      assertThat(model.timeline().isLive()).isTrue();
      assertThat(model.cluster().nodes()).hasSize(3);
      assertThat(model.cluster().journal().latest().operations().value()).isEqualTo(2);
    }
  }

  private Path save() {
    lab.model().recordings().save(directory.resolve("lesson"), saved -> {});
    lab.until(
        () -> lab.caption().text().matches(LAB.pattern("session.saved", ANY, "lesson.hearsay")));
    assertThat(lab.caption().action())
        .isEqualTo(new Caption.ShowFile(directory.resolve("lesson.hearsay")));
    return directory.resolve("lesson.hearsay");
  }

  private void open(Path file) {
    lab.model().recordings().open(file);
    lab.until(() -> lab.model().timeline().isRecording());
    lab.pulse();
  }

  @Test
  void aFileThatIsAskedForWhileAnotherIsWrittenWaitsForItsTurn() {
    lab.model().recordings().save(directory.resolve("one"), saved -> {});
    lab.model().recordings().save(directory.resolve("two"), saved -> {});

    lab.until(() -> lab.caption().text().matches(LAB.pattern("session.saved", ANY, "two.hearsay")));
    assertThat(directory.resolve("one.hearsay")).exists();
  }

  @Test
  void aRecordingOfNodesThatKeptALogContinuesWithOne() throws IOException {
    try (var logged = new PulsedLab(SETTINGS.withLog(true))) {
      lab.model().recordings().show(logged.model().recordings().current(), "logged");
      lab.model().timeline().toEnd();
      lab.pulse();

      lab.model().operations().operate("n1", 1);
      lab.pulse();

      assertThat(lab.model().cluster().settings().isLogged()).isTrue();
    }
  }
}
