package hearsay.ui.model.session;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.BUGS;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Bookmark;
import hearsay.journal.analysis.StepSize;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.message.Caption;
import java.io.IOException;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DemonstrationTest {
  @Test
  @Tag("long")
  void theLeastThatGoesWrongIsShownAsARecordingAndThenDoneToRealNodes() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(5).withBug(InjectedBug.SUMS))) {
      lab.model().demonstration().show(InjectedBug.SUMS);
      lab.until(() -> lab.caption().action() instanceof Caption.RepeatOnRealNodes);

      assertThat(lab.model().sessions().recordingProperty().get())
          .startsWith(BUGS.text("sums.name"));
      assertThat(lab.now().nodes()).hasSize(2);
      assertThat(lab.now().environment().bug()).isEqualTo(InjectedBug.SUMS);
      assertThat(lab.model().timeline().bookmarks())
          .extracting(Bookmark::name)
          .containsExactly(LAB.text("simulation.broken"));
      var timeline = lab.model().timeline();
      var flagged = timeline.journal().snapshotAt(timeline.bookmarks().getFirst().position());
      assertThat(flagged.operations().value()).as("both clicks lie before it").isEqualTo(2);

      lab.sleep(60_000_000_000L);
      lab.pulse();
      lab.pulse();
      assertThat(lab.caption().action())
          .as("is still offered")
          .isInstanceOf(Caption.RepeatOnRealNodes.class);

      lab.model().captionActions().run(lab.caption().action());
      lab.until(
          () ->
              lab.model()
                  .sessions()
                  .recordingProperty()
                  .get()
                  .matches(
                      LAB.pattern("session.real.same") + "|" + LAB.pattern("session.real.other")));

      assertThat(lab.model().sessions().recordingProperty().get())
          .endsWith(LAB.text("session.real.same"));
      assertThat(Verdict.of(lab.now()).text()).isEqualTo(VERDICT.text("wrong", 1, 2));
    }
  }

  @Test
  void part0IsShownToLoseOneOfTwoClicksOnTwoNodes() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().demonstration().showVersioned();
      lab.until(() -> lab.caption().action() instanceof Caption.RepeatOnRealNodes);

      assertThat(lab.model().sessions().recordingProperty().get())
          .startsWith(LAB.text("rule.versioned"));
      assertThat(lab.now().nodes()).hasSize(2);
      assertThat(Verdict.of(lab.now()).text()).isEqualTo(VERDICT.text("wrong", 1, 2));

      lab.model().captionActions().run(lab.caption().action());
      lab.until(
          () ->
              lab.model()
                  .sessions()
                  .recordingProperty()
                  .get()
                  .matches(
                      LAB.pattern("session.real.same") + "|" + LAB.pattern("session.real.other")));

      assertThat(lab.model().sessions().recordingProperty().get())
          .endsWith(LAB.text("session.real.same"));
    }
  }

  @Test
  @Tag("long")
  void whatGrowsWithoutEndIsShownWhereItBegan() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().demonstration().show(InjectedBug.ADDITION);
      lab.until(() -> lab.caption().action() instanceof Caption.RepeatOnRealNodes);
      lab.pulse();

      assertThat(
              lab.now().running().stream()
                  .map(node -> node.state().asCounter().value().intValueExact()))
          .containsExactlyInAnyOrder(1, 1, 2);
      assertThat(Verdict.of(lab.now()).text())
          .matches(VERDICT.pattern("overcounted", ANY, ANY, ANY));

      lab.model().captionActions().run(lab.caption().action());
      lab.until(
          () ->
              lab.model()
                  .sessions()
                  .recordingProperty()
                  .get()
                  .matches(
                      LAB.pattern("session.real.same") + "|" + LAB.pattern("session.real.other")));
      lab.pulse();

      assertThat(
              lab.now().running().stream()
                  .map(node -> node.state().asCounter().value().longValueExact())
                  .max(Long::compare))
          .as("on real sockets, too")
          .contains(2L);
      assertThat(lab.model().timeline().bookmarks().getFirst().name())
          .isEqualTo(LAB.text("simulation.broken"));
    }
  }

  @Test
  void whoNeverAgreesIsShownFromWhenItIsSoNotAfterALongWait() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().demonstration().show(InjectedBug.SILENCE);
      lab.until(() -> lab.caption().action() instanceof Caption.RepeatOnRealNodes);
      lab.pulse();

      var before = lab.model().timeline().journal().snapshotAt(lab.now().position() - 1);
      assertThat(Verdict.of(lab.now()).text()).matches(VERDICT.pattern("differ", ANY, ANY, ANY));
      assertThat(Verdict.of(before).text()).doesNotMatch(VERDICT.pattern("differ", ANY, ANY, ANY));
    }
  }

  @Test
  void questionThatWasLeftOpenDoesNotStandOverTheRecording() throws IOException {
    try (var lab = new PulsedLab()) {
      var question = lab.model().gate().confirmation().questionProperty();
      lab.model().gate().confirmation().ask(() -> "Break a law?", () -> "Yes", () -> {});

      lab.model().demonstration().showVersioned();

      assertThat(question.get()).isEmpty();
    }
  }

  @Test
  void whatHappensWithinMicrosecondsIsPlayedChangeByChange() throws IOException {
    try (var lab = new PulsedLab()) {
      var timeline = lab.model().timeline();
      lab.model().demonstration().show(InjectedBug.EARLY_ACK);
      lab.until(() -> lab.caption().action() instanceof Caption.RepeatOnRealNodes);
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
      lab.model().demonstration().showVersioned();
      lab.until(() -> lab.caption().action() instanceof Caption.RepeatOnRealNodes);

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
      lab.model().demonstration().showVersioned();
      lab.until(() -> lab.caption().action() instanceof Caption.RepeatOnRealNodes);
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
