package hearsay.lab;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.ClusterSettings;
import hearsay.journal.Bookmark;
import hearsay.journal.trace.StepSize;
import hearsay.journal.verdict.Verdict;
import hearsay.node.Mistake;
import java.io.IOException;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class DemonstrationTest {
  @Test
  void theLeastThatGoesWrongIsShownAsARecordingAndThenDoneToRealNodes() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(5).withMistake(Mistake.SUMS))) {
      lab.model().demonstration().show(Mistake.SUMS);
      lab.until(() -> lab.caption().action() instanceof Caption.DoAgain);

      assertThat(lab.model().sessions().recordingProperty().get()).startsWith("Maximum of sums");
      assertThat(lab.now().nodes()).hasSize(2);
      assertThat(lab.now().environment().mistake()).isEqualTo(Mistake.SUMS);
      assertThat(lab.model().timeline().bookmarks())
          .extracting(Bookmark::name)
          .containsExactly("Here the law breaks");
      var timeline = lab.model().timeline();
      var flagged = timeline.journal().snapshotAt(timeline.bookmarks().getFirst().position());
      assertThat(flagged.operations().value()).as("both clicks lie before it").isEqualTo(2);

      lab.sleep(60_000_000_000L);
      lab.pulse();
      lab.pulse();
      assertThat(lab.caption().action()).as("is still offered").isInstanceOf(Caption.DoAgain.class);

      lab.model().offers().act(lab.caption().action());
      lab.until(() -> lab.model().sessions().recordingProperty().get().startsWith("Real sockets"));

      assertThat(lab.model().sessions().recordingProperty().get()).endsWith("the same end");
      assertThat(Verdict.of(lab.now()).words())
          .isEqualTo("Agree, but wrong: all say 1, 2 acknowledged");
    }
  }

  @Test
  void part0IsShownToLoseOneOfTwoClicksOnTwoNodes() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().demonstration().showPart0();
      lab.until(() -> lab.caption().action() instanceof Caption.DoAgain);

      assertThat(lab.model().sessions().recordingProperty().get()).startsWith("Part 0");
      assertThat(lab.now().nodes()).hasSize(2);
      assertThat(Verdict.of(lab.now()).words())
          .isEqualTo("Agree, but wrong: all say 1, 2 acknowledged");

      lab.model().offers().act(lab.caption().action());
      lab.until(() -> lab.model().sessions().recordingProperty().get().startsWith("Real sockets"));

      assertThat(lab.model().sessions().recordingProperty().get()).endsWith("the same end");
    }
  }

  @Test
  void whatGrowsWithoutEndIsShownWhereItBegan() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().demonstration().show(Mistake.ADDITION);
      lab.until(() -> lab.caption().action() instanceof Caption.DoAgain);
      lab.pulse();

      assertThat(lab.now().running().stream().map(node -> node.state().value().intValueExact()))
          .containsExactlyInAnyOrder(1, 1, 2);
      assertThat(Verdict.of(lab.now()).words()).startsWith("Counted too often");

      lab.model().offers().act(lab.caption().action());
      lab.until(() -> lab.model().sessions().recordingProperty().get().startsWith("Real sockets"));
      lab.pulse();

      assertThat(
              lab.now().running().stream()
                  .map(node -> node.state().value().longValueExact())
                  .max(Long::compare))
          .as("on real sockets, too")
          .contains(2L);
      assertThat(lab.model().timeline().bookmarks().getFirst().name())
          .isEqualTo("Here the law breaks");
    }
  }

  @Test
  void whoNeverAgreesIsShownFromWhenItIsSoNotAfterALongWait() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().demonstration().show(Mistake.SILENCE);
      lab.until(() -> lab.caption().action() instanceof Caption.DoAgain);
      lab.pulse();

      var before = lab.model().timeline().journal().snapshotAt(lab.now().position() - 1);
      assertThat(Verdict.of(lab.now()).words()).startsWith("Differ for good");
      assertThat(Verdict.of(before).words()).doesNotStartWith("Differ for good");
    }
  }

  @Test
  void questionThatWasLeftOpenDoesNotStandOverTheRecording() throws IOException {
    try (var lab = new PulsedLab()) {
      var question = lab.model().gate().confirmation().questionProperty();
      lab.model().gate().confirmation().ask(() -> "Break a law?", () -> "Yes", () -> {});

      lab.model().demonstration().showPart0();

      assertThat(question.get()).isEmpty();
    }
  }

  @Test
  void whatHappensWithinMicrosecondsIsPlayedChangeByChange() throws IOException {
    try (var lab = new PulsedLab()) {
      var timeline = lab.model().timeline();
      lab.model().demonstration().show(Mistake.HASTE);
      lab.until(() -> lab.caption().action() instanceof Caption.DoAgain);
      timeline.stepBack(StepSize.MESSAGE);
      lab.pulse();
      assertThat(lab.now().nodes()).as("no message to step back to").hasSize(1);

      var seen = new ArrayList<String>();
      timeline.play();
      while (timeline.playingProperty().get() && seen.size() < 100) {
        lab.sleep(400_000_000);
        lab.pulse();
        seen.add(lab.now().running().isEmpty() ? "-" : "" + lab.value("n1"));
      }
      lab.model().sessions().close();

      assertThat(String.join("", seen)).matches("0{1,5}1{2,5}-{2,5}0+");
      assertThat(timeline.speedProperty().get()).isEqualTo(1);
    }
  }

  @Test
  void whatOpensWhereItBreaksIsPlayedFromItsStartAndSteppedByChanges() throws IOException {
    try (var lab = new PulsedLab()) {
      var timeline = lab.model().timeline();
      lab.model().demonstration().showPart0();
      lab.until(() -> lab.caption().action() instanceof Caption.DoAgain);

      timeline.play();
      lab.pulse();

      assertThat(timeline.playingProperty().get()).isTrue();
      assertThat(lab.now().operations().value()).isZero();
      timeline.stepForward();
      lab.pulse();
      assertThat(lab.now().operations().value()).isOne();
    }
  }

  @Test
  void framesThatCrossAndTeachNothingAreSeenOnTheirWay() throws IOException {
    try (var lab = new PulsedLab()) {
      var timeline = lab.model().timeline();
      lab.model().demonstration().showPart0();
      lab.until(() -> lab.caption().action() instanceof Caption.DoAgain);
      var flying = new ArrayList<Integer>();

      timeline.play();
      while (timeline.playingProperty().get()) {
        lab.sleep(100_000_000);
        lab.pulse();
        flying.add(lab.now().flights().size());
      }

      assertThat(flying).containsSequence(2, 2, 2);
    }
  }
}
