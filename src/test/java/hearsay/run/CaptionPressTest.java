package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Step;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The steps of a `caption:` in one press.
class CaptionPressTest {
  private final Lecturer lecturer = new Lecturer();

  @AfterEach
  void close() {
    lecturer.close();
  }

  @Test
  void nextAndBackPassAllOfThem() throws StoryException {
    lecturer.open("nodes 2\nn2+1\ncaption: Sent\nn1+2>m1; m1>n2\nn1+1");
    lecturer.next(2);
    assertThat(lecturer.shown()).isEqualTo("0 STEP Sent [2, 3]");

    lecturer.run.back();
    assertThat(lecturer.shown()).isEqualTo("0 STEP [0, 1]");
    assertThat(lecturer.playAll()).endsWith("0 STEP Sent [2, 3]", "0 STEP [3, 3]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule versioned; nodes 3; manual off\n@n1+1; n2+1; n3+1",
        "rule versioned; nodes 3; manual off\n@n1+1; meanwhile n2+1; n3+1",
        "nodes 12; gossip push; seed 3\n@n1+1; round; round",
        "nodes 3\n@n1+1>m1; m1>n2; crash n1; manual off"
      })
  void theyEndAsTheyDoInPressesOfTheirOwn(String story) throws StoryException {
    lecturer.open(story.replace("@", ""));
    lecturer.playAll();
    var separately = lecturer.values();

    lecturer.open(story.replace("@", "caption: All at once\n"));

    assertThat(lecturer.playAll()).hasSize(2);
    assertThat(lecturer.values()).isEqualTo(separately);
  }

  @Test
  void wordsWaitForTheGossipThatAnImprovisationInterrupted() throws StoryException {
    lecturer.run.open(
        Lecture.parse("nodes 3; manual off\ncaption: Both\nn1+1; n2+1\nask: Well?\nn1+1"),
        _ -> lecturer.base.withHopNanos(Duration.ofSeconds(1).toNanos()),
        Callback.of(_ -> {}, _ -> {}));
    lecturer.run.next(() -> {});
    assertThat(lecturer.values())
        .as("the last step is still spreading")
        .containsExactly(1L, 2L, 1L);
    lecturer.take(new Step.Crash("n3"));

    lecturer.next(2);

    assertThat(lecturer.shown()).isEqualTo("0 ASK Well? [2, 2, 2]");
  }

  @Test
  void aSceneWithoutSomeOfThemKeepsTheCaptionOnTheOthers() throws StoryException {
    lecturer.open("nodes 2\ncaption: A\nn1+1; n1+1\ncaption: B\nn2+1\nn2+1");

    var fewer = lecturer.outline().scenes().getFirst().keeping(step -> step == 1 || step == 3);

    assertThat(fewer.presses()).map(it -> it.taken() + it.text()).containsExactly("0", "1A", "2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip tree", "gossip push"})
  void aJoinTravelsAfterItsPressAndTheNextWordsFindItComplete(String gossip) throws StoryException {
    lecturer.run.open(
        Lecture.parse("nodes 2; manual off; " + gossip + "\njoin\nsay: It has its peers."),
        _ -> lecturer.base.withSomeDiscovery().withHopNanos(Duration.ofSeconds(1).toNanos()),
        Callback.of(_ -> {}, _ -> {}));
    while (lecturer.run.latest().node("n3").isEmpty()) {
      lecturer.run.next(() -> {});
    }
    assertThat(lecturer.run.latest().awaitingPeers()).containsExactly("n3");

    lecturer.run.next(() -> {});

    assertThat(lecturer.run.latest().awaitingPeers()).isEmpty();
  }

  @Test
  void aStepAwaitsItsMessageAtFullSpeedIfAnotherPressWaits() throws Exception {
    var hop = Duration.ofSeconds(5);
    var steps = Story.parse("nodes 2; manual off; drop n1>n2").entries();
    lecturer.begin(lecturer.base.withHopNanos(hop.toNanos()));
    var virtualTime = lecturer.base.host().scheduler();
    long begin = virtualTime.nanoTime();

    new StoryTiming(lecturer.run.engines()).playPress(List.of(steps.getLast()), 0, 1, () -> true);

    assertThat((virtualTime.nanoTime() - begin) / Duration.ofSeconds(1).toNanos()).isZero();
    assertThat(lecturer.run.script().live().steps()).hasSize(1);
    assertThat(lecturer.run.latest().hopNanos()).isEqualTo(hop.toNanos());
  }

  @Test
  void theyKeepTheirPaceUnlessAnotherPressWaits() throws Exception {
    var hop = Duration.ofSeconds(1);
    var steps = Story.parse("nodes 2; n1+1; n1+1; n1+1").entries();
    lecturer.begin(lecturer.base.withManual(true).withHopNanos(hop.toNanos()));
    var virtualTime = lecturer.base.host().scheduler();
    var timing = new StoryTiming(lecturer.run.engines());

    long begin = virtualTime.nanoTime();
    timing.playPress(steps, 0, 3, () -> false);
    long paced = virtualTime.nanoTime();
    timing.playPress(steps, 0, 3, () -> true);

    assertThat(List.of(paced - begin, virtualTime.nanoTime() - paced))
        .map(nanos -> nanos / hop.toNanos())
        .containsExactly(2L, 0L);
    assertThat(lecturer.values().getFirst()).isEqualTo(6);
  }
}
