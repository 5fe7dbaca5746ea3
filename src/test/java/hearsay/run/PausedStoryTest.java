package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.CounterState;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Lecture;
import hearsay.story.Story;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `pause` and `play` in stories, and how the user's own pauses become those steps.
class PausedStoryTest {
  private static final String REPAIR =
      """
      nodes 2; manual off
      n1+4
      crash n2
      pause
      restart n2
      say: n2 is empty.
      ask: What will it show?
      right: 4
      wrong: 0
      play
      say: It is repaired.
      """;

  private final Lecturer lecturer = new Lecturer();

  @AfterEach
  void close() {
    lecturer.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          n1+4; crash n2; pause; restart n2 ! [4, 0]
          n1+4; crash n2; pause; restart n2; play ! [4, 4]
          n1+4; pause ! [4, 4]
          n1+4; meanwhile pause ! [4, 0]
          pause; n1+4; n2+1 ! [4, 1]
          pause; n1+4; play; pause; n2+1 ! [4, 5]
          pause; n1+4; crash n1; restart n1; cut n1-n2; play ! [0, 0]
          pause; n1+4; receive n1->n2 ! [4, 4]
          pause; start over; n1+4 ! [4, 4]
          gossip push; pause; n1+4 ! [4, 0]
          gossip push; pause; n1+4; play ! [4, 4]
          """)
  void storyEndsTheSameForEveryPlayer(String steps, String values) throws Exception {
    var text = "nodes 2; manual off; " + steps;
    var recording = StoryRecorder.record(Story.parse(text), lecturer.base);
    assertThat(values(recording.journal().latest())).hasToString(values);

    lecturer.open(text);
    assertThat(lecturer.playAll().getLast()).endsWith(values);

    lecturer.revise(text); // replays the steps without the message delay
    assertThat(lecturer.values()).hasToString(values);
  }

  @Test
  void pauseHoldsThroughAQuestionWhosePlayPrecedesTheMark() throws Exception {
    lecturer.open(REPAIR);

    assertThat(lecturer.playAll())
        .containsExactly(
            "0 SCENE [0, 0]",
            "0 STEP [4, 4]",
            "0 STEP [4, 4]", // a crashed node's snapshot has its last state
            "0 STEP [4, 0]",
            "0 SAY n2 is empty. [4, 0]",
            "0 ASK What will it show? [4, 0]",
            "0 STEP [4, 4]",
            "0 SAY It is repaired. [4, 4]");
  }

  @Test
  void wordsAboveThePlayMarkARestartWhileTheNodeIsStillEmpty() throws Exception {
    lecturer.open(
        "nodes 2; manual off; n1+4; crash n2\nask: What does n2 restart with?\nright: 0\nwrong: 4\n"
            + "pause; restart n2\nsay: It is empty.\nplay");

    lecturer.next(5);
    assertThat(lecturer.values()).containsExactly(4L, 0L);
    assertThat(lecturer.outline().press().orElseThrow().question().isRevealed()).isTrue();

    lecturer.next();
    assertThat(lecturer.values()).containsExactly(4L, 4L);
    assertThat(lecturer.outline().press().orElseThrow().question()).isNull();
  }

  @Test
  void backPassesTheSamePressesAsNext() throws Exception {
    lecturer.open(REPAIR);
    var forward = lecturer.playAll();

    for (var expected : forward.reversed().subList(1, forward.size())) {
      lecturer.run.back();
      assertThat(lecturer.shown()).isEqualTo(expected);
    }
    assertThat(lecturer.playAll()).isEqualTo(forward);
  }

  @Test
  void jumpToTheQuestionKeepsTheMessagesHeld() throws Exception {
    lecturer.open(REPAIR);

    lecturer.run.goToPress(lecturer.run.script().live().presses().get(4));

    assertThat(lecturer.playAll())
        .containsExactly(
            "0 SAY n2 is empty. [4, 0]",
            "0 ASK What will it show? [4, 0]",
            "0 STEP [4, 4]",
            "0 SAY It is repaired. [4, 4]");
  }

  @Test
  void pageShowsTheRepairAfterTheQuestion() throws Exception {
    var lecture = Lecture.parse(REPAIR);
    var scene = RecordedScene.of(lecture, lecture.scenes(), _ -> lecturer.base).getFirst();

    assertThat(scene.positions().subList(3, 7))
        .map(it -> values(scene.journal().snapshotAt(it)))
        .containsExactly(List.of(4L, 0L), List.of(4L, 0L), List.of(4L, 0L), List.of(4L, 4L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          pause; n1+1; n2+1; play; n1+1 ! STEP 2, STEP 3, STEP 5
          n1+1; meanwhile pause; n2+1 ! STEP 2, STEP 3
          pause; n1+1; play ! STEP 2, STEP 3
          pause¶caption: Both¶n1+1; n2+1¶play¶ask: Why? ! STEP 3, ASK 4
          n1+1¶say: One¶pause¶say: Two¶say: Three ! STEP 1, SAY 1, SAY 2, SAY 2
          """)
  void pauseAndPlayGoWithTheNextPress(String steps, String presses) throws Exception {
    var scene = Lecture.parse("manual off\n" + steps.replace('¶', '\n')).scenes().getFirst();

    assertThat(scene.presses().stream().skip(1).map(it -> it.kind() + " " + it.taken()))
        .containsExactly(presses.split(", ", -1));
  }

  @Test
  void clickedPauseIsWrittenAsSteps() {
    lecturer.begin(lecturer.base.withNodes(2));
    lecturer.take(new Step.Operate("n1", 4));
    lecturer.pause();
    lecturer.play(); // this pause has held nothing
    lecturer.take(new Step.Crash("n2"));
    lecturer.pause();
    lecturer.take(new Step.Restart("n2"));
    lecturer.take(new Step.Operate("n1", 1));
    lecturer.play();

    var draft = lecturer.run.draft();

    assertThat(draft.text())
        .endsWith("manual off\nn1+4\ncrash n2\npause\nrestart n2\nn1+1\nplay\n");
    assertThat(draft.line()).as("the line of n1+1").isEqualTo(8);
    lecturer.run.back();
    assertThat(lecturer.run.draft().line()).as("the line of the restart").isEqualTo(7);
  }

  @Test
  void pauseThatIsClickedInsideAStoryEndsBeforeItsLaterSteps() throws Exception {
    lecturer.open("nodes 2; manual off\nn1+1\nn1+2\n");
    lecturer.next();
    lecturer.pause();
    lecturer.take(new Step.Operate("n2", 5));

    assertThat(lecturer.run.draft().text()).endsWith("n1+1\npause\nn2+5\nplay\nn1+2\n");
  }

  private static List<Long> values(ClusterSnapshot cluster) {
    return Stream.of("n1", "n2")
        .map(it -> ((CounterState) cluster.node(it).orElseThrow().state()).value().longValue())
        .toList();
  }
}
