package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.CLOCKS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.LinkClaim;
import hearsay.ui.model.narration.clock.ClockText;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.settings.StageView;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClockStatusTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n1+1 n1>n2 | n2 | m1 | max(0, 2) + 1 = 3",
        "n2+1 n2+1 n1>n2 | n2 | m1 | max(2, 1) + 1 = 3",
        "n1+1>m1 m1>n2 m1>n2 | n2 | m1 | max(2, 1) + 1 = 3",
        "n1+1>m1 m1>n2 n2+1>m2 m2>n3 | n3 | m2 | max(0, 3) + 1 = 4",
        "names P Q; P+1 P>Q | Q | m1 | max(0, 2) + 1 = 3"
      })
  void aReceiveAddsOneWhateverItDoesToTheCounter(
      String story, String node, String message, String arithmetic) throws Exception {
    var status = end(story, EventLabels.LAMPORT, false);

    assertThat(status.text().text())
        .isEqualTo(CLOCKS.text("clock.receives", node, message) + ": " + arithmetic);
    assertThat(status.text().detail()).isEqualTo(CLOCKS.text("clock.lamport.receive", node));
    assertThat(status.totals()).isEmpty();
    assertThat(status.announcement()).contains(arithmetic);
  }

  @ParameterizedTest
  @EnumSource(names = {"LAMPORT", "VECTOR", "VERSION_VECTORS", "FIFO", "CAUSAL"})
  @Tag("long")
  void eachStepOfAProblemStatesItsAnswer(PracticeTopic topic) throws Exception {
    var problem = Problem.series(topic, Difficulty.HARD, "1", 1).findFirst().orElseThrow();
    var handout = Handout.of(problem);
    var steps = handout.recording().bookmarks();

    assertThat(steps).hasSameSizeAs(problem.answers());
    for (int i = 0; i < steps.size(); i++) {
      var status =
          at(handout.recording(), steps.get(i).position(), handout.exercise().labels(), false);
      var answer = problem.answers().get(i).text();
      if (handout.exercise().labels().isClock()) {
        assertThat(status.text().text()).endsWith(" " + answer);
      } else {
        assertThat(status.text().detail())
            .containsPattern(CLOCKS.pattern("clock.version", Wording.ANY, answer));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void emptyBoxesAreNotGivenAway(EventLabels labels) throws Exception {
    var status = end("rule operations fifo; n1+7>m1 n1+5>m2 m2>n2", labels, true);

    assertThat(status.text().text()).isEqualTo(CLOCKS.text("clock.receives", "n2", "m2"));
    assertThat(status.text().detail()).isEqualTo(CLOCKS.text("clock.blank"));
    assertThat(status.totals()).isEmpty();
  }

  @Test
  void faultsGetThroughUntilTheNextEvent() throws Exception {
    assertThat(vectors("n1>m1; drop m1 to n2").line())
        .containsInstanceOf(ManualClaim.Dropped.class);
    assertThat(vectors("n1>n2; cut n1-n2").line()).containsInstanceOf(LinkClaim.class);
    assertThat(vectors("split n1 | n2 n3; n2>n3; heal all").line())
        .containsInstanceOf(StepAccount.class);
    assertThat(vectors("n1>n2; crash n3").line()).containsInstanceOf(ClusterClaim.Down.class);
    assertThat(vectors("n1>m1; crash n3; m1>n2").text().text()).endsWith("(1, 1, 0)");
    assertThat(vectors("n1>n2; crash n2; restart n2").text().detail())
        .isEqualTo(CLOCKS.text("clock.restarted", "n2"));

    var split = vectors("cut n1-n3; cut n2-n3; n1>n2").text();
    assertThat(split.kind()).isEqualTo(Kind.PARTITIONED);
    assertThat(split.text()).isEqualTo(CLOCKS.text("clock.partitioned"));
    assertThat(split.detail()).endsWith("(1, 1, 0)");
  }

  @Test
  @Tag("long")
  void theBarFollowsTheLabelsTheViewAndTheTimeShown() throws Exception {
    try (var lab = new PulsedLab(ClusterSettings.of(2).withManual(true))) {
      var model = lab.model();
      var bar = model.verdict().verdictProperty();
      long start = lab.now().position();
      model.operations().operate("n1", 1);
      lab.until(() -> !lab.now().waiting().isEmpty());
      var usual = bar.get();

      model.panes().diagramLabelsProperty().set(EventLabels.LAMPORT);
      lab.pulse();
      assertThat(bar.get()).isEqualTo(usual);

      model.appearance().stageProperty().set(StageView.DIAGRAM);
      lab.pulse();
      assertThat(bar.get().text()).endsWith("0 + 1 = 1");

      model.panes().diagramLabelsProperty().set(EventLabels.VECTOR);
      lab.pulse();
      assertThat(bar.get().text()).endsWith("(1, 0)");

      model.diagram().blankProperty().set(true);
      lab.pulse();
      assertThat(bar.get().text()).isEqualTo(CLOCKS.text("clock.sends", "n1", "m1"));

      model.timeline().seek(start);
      lab.pulse();
      assertThat(bar.get().text()).isEqualTo(CLOCKS.text("clock.none"));
    }
  }

  private static Status vectors(String steps) throws Exception {
    return end("nodes 3; " + steps, EventLabels.VECTOR, false);
  }

  private static Status end(String text, EventLabels labels, boolean isBlank) throws Exception {
    var story = Story.parse(text);
    var rule = story.rule();
    var host = new MemoryHost(1);
    var settings = ClusterSettings.of(1).withHost(host).withRule(rule == null ? Rule.PN : rule);
    try (var recorder = new StoryRecorder(story, settings)) {
      recorder.play();
      // The sockets of a cut link close after the step has returned.
      host.scheduler().sleep(Duration.ofMillis(100));
      var recording = recorder.recording();
      return at(recording, recording.journal().end(), labels, isBlank);
    }
  }

  static Status at(Recording session, long position, EventLabels labels, boolean isBlank) {
    var journal = session.journal();
    var now = journal.snapshotAt(position);
    var index = DiagramReader.readAll(journal, journal.end());
    index.classifyInFlight(now);
    return StatusFollower.at(
        journal, position, ClockText.latest(index, FrameFilter.UPDATES, labels, isBlank, now));
  }
}
