package hearsay.ui.model.history;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import hearsay.base.text.Texts;
import hearsay.cluster.process.TinyEngine;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Now and then, without any toolkit: the test pulses.
class TimelineTest {
  private PulsedLab lab;
  private Timeline timeline;
  private final List<ShownMoment> shown = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1));
    timeline = lab.model().timeline();
    lab.model().pulses().add(shown::add);
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void aMomentOfThePastStandsStillWhileTheClusterRunsOn() {
    var moment = timeline.positionProperty().get();
    timeline.seek(moment);
    lab.model().cluster().operate("n2", 1);

    lab.until(() -> timeline.endProperty().get() > moment);

    assertThat(lab.now()).isEqualTo(timeline.journal().snapshotAt(moment));
    assertThat(lab.now().position()).isEqualTo(moment);
    assertThat(last().isLive()).isFalse();
  }

  @Test
  void whatStandsStillIsNotFoldedAgain() {
    timeline.seek(10);
    lab.pulse();
    var first = lab.now();

    lab.pulse();

    assertThat(lab.now()).isSameAs(first);
    assertThat(last().isJump()).isFalse();
    assertThat(last().fresh()).isEmpty();
  }

  @Test
  void ofManySeeksInOnePulseTheLastCounts() {
    var before = shown.size();
    for (long to = 1; to <= 30; to++) {
      timeline.seek(to);
    }
    lab.pulse();

    assertThat(shown).hasSize(before + 1);
    assertThat(last().snapshot().position()).isEqualTo(30);
    assertThat(last().isJump()).isTrue();
  }

  @Test
  void aSeekBeyondWhatIsKeptShowsTheNearest() {
    timeline.seek(Long.MAX_VALUE);
    lab.pulse();
    assertThat(lab.now().position()).isGreaterThan(0);

    timeline.seek(-5);
    lab.pulse();
    assertThat(lab.now().position()).isZero();
  }

  @Test
  void backToLiveShowsNowAsAJump() {
    timeline.seek(5);
    lab.pulse();

    timeline.backToLive();
    lab.pulse();

    assertThat(last().isLive()).isTrue();
    assertThat(last().isJump()).isTrue();
    assertThat(lab.value("n3")).isEqualTo(1);
  }

  @Test
  void commandsThatAreNoStepsAreOffInThePastAndSayWhy() {
    timeline.seek(5);
    lab.pulse();

    lab.model().pace().togglePause();
    lab.pulse();

    assertThat(lab.caption().text()).isEqualTo(LAB.text("gate.past"));
    assertThat(timeline.journal().latest().isPaused()).isFalse();
  }

  @Test
  void whyACommandWasOffIsSaidNoLongerOnceItIsOn() {
    timeline.seek(0);
    lab.pulse();
    lab.model().operations().operate("n1", 1);
    assertThat(lab.caption().text())
        .isEqualTo(lab.model().gate().obstacleProperty().get())
        .isNotEmpty();

    timeline.backToLive();
    lab.pulse();

    assertThat(lab.caption()).isEqualTo(Caption.NONE);
  }

  @Test
  void whatWasArmedBeforeStaysArmedInThePast() {
    lab.model().operations().arm("n2", 1);
    timeline.seek(5);
    lab.pulse();

    timeline.backToLive();
    lab.pulse();

    assertThat(lab.model().operations().armed()).containsExactly(entry("n2", Operation.of(1)));
  }

  @Test
  @Tag("long")
  void aMomentThatIsForgottenGivesWayToTheBeginningOfWhatIsKept() {
    timeline.seek(5);
    lab.pulse();
    while (timeline.journal().begin() <= 5) {
      lab.model().cluster().operate("n1", 1);
    }

    lab.pulse();

    assertThat(timeline.isLive()).isFalse();
    assertThat(lab.now().position()).isEqualTo(timeline.beginProperty().get()).isGreaterThan(5);
    assertThat(lab.caption().text()).matches(LAB.pattern("time.forgotten", ANY));
  }

  @Test
  void aMomentThatIsForgottenInTheMiddleOfAPulseGivesWayToo() {
    var journal = forgetful();
    lab.model().modes().view(Run.of(journal));
    timeline.seek(5);
    duringNextPulse(journal);

    lab.pulse();

    assertThat(lab.now().position()).isEqualTo(timeline.beginProperty().get()).isGreaterThan(5);
    assertThat(lab.caption().text()).matches(LAB.pattern("time.forgotten", ANY));
  }

  @Test
  void playingNeverFoldsAcrossWhatWasForgottenInTheMiddleOfAPulse() {
    var journal = forgetful();
    lab.model().modes().view(Run.of(journal));
    timeline.seek(5);
    lab.pulse();
    timeline.speedProperty().set(1e9);
    timeline.play();
    duringNextPulse(journal);

    lab.pulse();
    lab.pulse();

    assertThat(lab.now()).isEqualTo(journal.base());
    assertThat(timeline.playingProperty().get()).isFalse();
  }

  private static Journal forgetful() {
    var journal = new Journal(() -> 0, 1);
    IntStream.range(0, 10).forEach(_ -> journal.append(new JournalEvent.Resumed()));
    return journal;
  }

  /// The journal forgets when the pulse has just asked where it begins.
  private void duringNextPulse(Journal journal) {
    journal.append(new JournalEvent.Resumed());
    timeline
        .endProperty()
        .addListener((_, _, _) -> {
          while (journal.begin() == 0) {
            journal.append(new JournalEvent.Resumed());
          }
        });
  }

  @Test
  void arrowKeysScrubFromOneChangeOfANodeToTheNext() {
    lab.until(() -> lab.value("n2") == 1);
    var updated = new ArrayList<Long>();

    for (var isForward : List.of(false, false, false, false, true)) {
      timeline.nudge(isForward);
      lab.pulse();
      updated.add(lab.value("n1") + lab.value("n2") + lab.value("n3"));
    }

    assertThat(updated).endsWith(0L, 1L).containsSequence(2L, 1L, 0L);
  }

  @Test
  void thePastIsPlayedToItsEndAndEveryEntryIsShownOnce() {
    lab.model().pace().togglePause();
    lab.until(() -> lab.now().isPaused());
    timeline.seek(0);
    lab.pulse();
    timeline.speedProperty().set(100_000);
    shown.clear();

    timeline.play();
    lab.until(() -> !timeline.playingProperty().get());

    var positions =
        shown.stream()
            .flatMap(showing -> showing.fresh().stream())
            .map(entry -> entry.position())
            .toList();
    assertThat(positions).startsWith(0L).isSorted().doesNotHaveDuplicates();
    assertThat(lab.now().position()).isEqualTo(timeline.journal().end());
    assertThat(positions).hasSize((int) timeline.journal().end());
    assertThat(shown)
        .allSatisfy(showing ->
            assertThat(showing.clusterNanos())
                .isGreaterThanOrEqualTo(showing.snapshot().atNanos()));
  }

  @Test
  void bookmarksAreInOrderAndCanBeRenamedAndRemoved() {
    timeline.seek(20);
    lab.pulse();
    timeline.bookmarkModel().put(timeline.positionProperty().get(), "later");
    timeline.bookmarkModel().put(7, "earlier");
    timeline.bookmarkModel().put(20, "renamed");

    assertThat(timeline.bookmarks())
        .containsExactly(new Bookmark(7, "earlier"), new Bookmark(20, "renamed"));

    timeline.bookmarkModel().remove(new Bookmark(7, "earlier"));
    assertThat(timeline.bookmarks()).containsExactly(new Bookmark(20, "renamed"));
  }

  @Test
  void anEmptyAnswerNamesNothing() {
    timeline.bookmarkModel().beginEdit(9);
    timeline.bookmarkModel().finishEdit("  ");
    assertThat(timeline.bookmarks()).isEmpty();

    timeline.bookmarkModel().beginEdit(9);
    timeline.bookmarkModel().finishEdit("nine");
    assertThat(timeline.bookmarks()).containsExactly(new Bookmark(9, "nine"));
    assertThat(timeline.bookmarkModel().editingProperty().get()).isNegative();
  }

  @Test
  void aFreshClusterEndsThePastAndSaysNothingElseIsShown() {
    timeline.seek(5);
    timeline.bookmarkModel().put(timeline.positionProperty().get(), "five");
    lab.pulse();

    lab.model().choice().startOver();
    lab.until(() -> lab.caption().text().matches(LAB.pattern("choice.fresh", ANY, 0)));

    assertThat(timeline.isLive()).isTrue();
    assertThat(timeline.bookmarks()).isEmpty();
    assertThat(lab.value("n1")).isZero();
  }

  @Test
  @Tag("long")
  void anotherEngineSaysThatItCannotContinueFromThePast(@TempDir Path directory)
      throws IOException {
    lab.model().engine().begin(TinyEngine.in(directory), ClusterSettings.of(2));
    lab.until(() -> !lab.model().engine().text().isEmpty());
    lab.model().operations().operate("n1", 1);
    lab.model().steps().back();
    lab.until(() -> !timeline.isLive());

    lab.model().operations().operate("n2", 1);

    var name = lab.model().engine().abilitiesProperty().get().name();
    assertThat(lab.caption().text())
        .isEqualTo(Texts.of(RunController.class).get("continue.engine", name));
  }

  @Test
  void whoIsNotSeenIsLeftAloneAndThenTakesTheFirstPulseForAJump() {
    var isSeen = new boolean[1];
    var heard = new ArrayList<ShownMoment>();
    lab.model().pulses().add(() -> isSeen[0], heard::add);
    lab.pulse();
    assertThat(heard).isEmpty();

    isSeen[0] = true;
    lab.pulse();
    lab.pulse();

    assertThat(heard).extracting(ShownMoment::isJump).containsExactly(true, false);
  }

  @Test
  void aSelectedNodeIsTheSelectionAndTheOtherWayRound() {
    lab.model().selection().selectedNodeProperty().set("n2");
    assertThat(lab.model().selection().selectionProperty().get())
        .isEqualTo(new Selection.Node("n2"));

    lab.model().selection().selectionProperty().set(new Selection.Event(3));
    assertThat(lab.model().selection().selectedNodeProperty().get()).isEmpty();
    assertThat(lab.model().selection().selectionProperty().get()).isEqualTo(new Selection.Event(3));
  }

  private ShownMoment last() {
    return shown.getLast();
  }

  @Test
  void whatIsSaidOfNowIsNotSaidOverThePast() {
    lab.model().captions().showText("n1 crashed");

    timeline.seek(5);

    assertThat(lab.caption()).isEqualTo(Caption.NONE);
  }

  @Test
  void aQuestionIsAnsweredWithNoByWhoGoesOnOrClosesWhatItIsAbout() {
    var question = lab.model().gate().confirmation().questionProperty();
    lab.model().operations().operate("n1", 1);
    lab.until(() -> !lab.now().operations().acknowledged().isEmpty());
    Prompts.ask(lab.model(), () -> {});
    assertThat(question.get()).isNotEmpty();

    lab.model().operations().arm("n2", 1);
    assertThat(question.get()).isEmpty();

    lab.model().modes().view(Run.of(forgetful()));
    Prompts.ask(lab.model(), () -> {});
    lab.model().recordings().close();
    assertThat(question.get()).isEmpty();
  }
}
