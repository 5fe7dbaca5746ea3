package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.journal.event.Step;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Moves through a story with words.
class LectureNavigationTest {
  private final Lecturer lecturer = new Lecturer();
  private final RunController run = lecturer.run;

  @AfterEach
  void close() {
    lecturer.close();
  }

  @Test
  void wordsStepsAndScenesEachTakeOnePress() throws StoryException {
    lecturer.open(Lecturer.EXAMPLE);

    assertThat(lecturer.playAll())
        .containsExactly(
            "0 SCENE A lost update [0, 0, 0]",
            "0 SAY Three servers count likes. [0, 0, 0]",
            "0 STEP [1, 1, 1]",
            "0 ASK What will they show? [1, 1, 1]",
            "0 STEP [2, 2, 2]",
            "0 SAY They agree, but on 2. [2, 2, 2]",
            "1 SCENE One entry per node [0, 0, 0]",
            "1 STEP [2, 2, 2]");
  }

  @Test
  void wordsFinishTheGossipOfTheStepBeforeThem() throws StoryException {
    lecturer.open("nodes 4; topology line; manual off; n1+1; say: All have it.");

    run.next(() -> {});
    run.next(() -> {});

    assertThat(lecturer.shown()).isEqualTo("0 SAY All have it. [1, 1, 1, 1]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "manual off; n1+1; cut n1-n2; n2+1; heal everything",
        "gossip push; n1+2; round; manual off",
        "manual off; consistency majority; isolate n1; n1+2; heal everything"
      })
  void aSceneIsPlayedAgainWithoutTheMessageDelay(String steps) throws StoryException {
    long hopNanos = Duration.ofSeconds(3).toNanos();
    var slow = lecturer.base.withHopNanos(hopNanos);
    run.open(
        Lecture.parse("scene:\nscene:\nnodes 3; " + steps + "\nscene:"),
        _ -> slow,
        Callback.of(_ -> {}, Assertions::fail));
    run.goToScene(2);

    run.back();

    assertThat(lecturer.shown()).isEqualTo("1 STEP [2, 2, 2]");
    var live = run.script().live();
    assertThat(live.steps())
        .extracting(it -> live.journal().snapshotAt(it.end()).hopNanos())
        .containsOnly(0L);
    assertThat(run.latest().hopNanos()).isEqualTo(hopNanos);
  }

  /// The lecture has more scenes than keep their runs.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  @Tag("long")
  @Sweep.Sample(every = 3)
  void aPressLooksTheSameHoweverItIsReached(int seed) throws StoryException {
    var text =
        (Lecturer.EXAMPLE
                + "scene:\n"
                + "say: a\n"
                + "ask: b\nmanual off; n1+1; meanwhile n2+1; meanwhile n1+1\n"
                + "scene: c\n"
                + "n1+1>m1\n"
                + "say: d\n"
                + "say: e\n"
                + "m1>n2; start over; ask: f\n")
            .repeat(2);
    List<String> expected;
    try (var other = new Lecturer()) {
      other.open(text);
      expected = other.playAll();
    }
    var starts =
        IntStream.range(0, expected.size())
            .filter(it -> expected.get(it).contains("SCENE"))
            .boxed()
            .toList();
    lecturer.open(text);
    var random = new Random(seed);
    var moves = new ArrayList<String>();
    for (int move = 0, at = 0; move < 400; move++) {
      int choice = random.nextInt(14);
      int start = starts.get(lecturer.outline().index());
      moves.add(at + ":" + choice);
      if (choice < 5) {
        var announced = lecturer.outline().nextPress();
        at += lecturer.next() ? 1 : 0;
        announced.ifPresent(it -> assertThat(lecturer.outline().press()).contains(it));
      } else if (choice < 9) {
        run.back();
        at = Math.max(0, at - 1);
      } else if (choice == 9) {
        int scene = random.nextInt(starts.size());
        run.goToScene(scene);
        at = starts.get(scene);
      } else if (choice == 10) {
        var presses = run.script().place().run().presses();
        int press = random.nextInt(presses.size());
        run.goToPress(presses.get(press));
        at = start + press;
      } else if (choice == 11) {
        run.startOver();
        at = start;
      } else if (at < expected.size() - 1) {
        improviseAndReturn(random);
      }
      assertThat(lecturer.shown()).as("%s", moves.reversed()).isEqualTo(expected.get(at));
      assertThat(run.draft().text()).as("%s", moves.reversed()).isEqualTo(text);
    }
  }

  private void improviseAndReturn(Random random) {
    int actions = 1 + random.nextInt(7);
    for (int i = 0; i < actions; i++) {
      if (random.nextBoolean()) {
        lecturer.begin(lecturer.base.withNodes(2 + i));
      } else {
        lecturer.take(new Step.Operate("n1", 50));
      }
      assertThat(lecturer.outline().isAside()).isTrue();
      assertThat(lecturer.outline().press()).isEmpty();
    }
    if (random.nextBoolean()) {
      run.returnToStory();
    } else {
      IntStream.range(0, actions).forEach(_ -> run.back());
    }
    assertThat(lecturer.outline().isAside()).isFalse();
  }
}
