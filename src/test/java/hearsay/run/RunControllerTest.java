package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The controller without a window.
class RunControllerTest {
  private final ClusterSettings base = ClusterSettings.of(2).withHost(new MemoryHost());
  private final RunController run = RunController.headless(base);
  private final List<String> failures = new ArrayList<>();

  @AfterEach
  void close() {
    run.close();
  }

  private <T> Callback<T> noting() {
    return Callback.of(_ -> {}, failures::add);
  }

  private void next(int times) {
    IntStream.range(0, times).forEach(_ -> run.next(() -> failures.add("at the end")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 3; n1+1; join 2; leave n1; topology ring",
        "nodes 3; n1+1; consistency majority; manual off; crash n2",
        "names A B; manual off; topology line; A+1; join; manual on"
      })
  void aStorysStartOverPassesOnTheCurrentSetup(String text) throws StoryException {
    var story = Story.parse(text + "; start over");
    run.open(Lecture.of(story), _ -> base, noting());
    next(story.entries().size() - 1);
    var current = run.setup();

    next(1);

    assertThat(run.script().live().steps()).isEmpty();
    assertThat(run.settings()).isEqualTo(current);
    assertThat(failures).isEmpty();
  }

  @Test
  void aSceneThatCannotStartLeavesTheStoryAsItWas() throws StoryException {
    run.open(Lecture.parse("n1+1 n1+2"), _ -> base, noting());
    next(1);

    run.begin(
        Scene.of(base),
        _ -> {
          throw new IOException("no port");
        },
        noting());
    next(1);

    assertThat(failures).containsExactly("no port");
    assertThat(run.script().live().steps()).hasSize(2);
  }

  @Test
  @Tag("long")
  void theStoryKeepsItsPlaceWhenTheJournalDiscardsItsFirstSteps() throws StoryException {
    run.open(Lecture.parse("n1+1 n1+2 n1+4"), _ -> base, noting());
    next(1);
    var live = run.script().live();
    while (!live.steps().isEmpty()) {
      live.journal().append(new JournalEvent.Resumed());
    }
    next(1);
    run.act("", sides -> sides.take(new Step.Operate("n1", 100)), noting());

    run.back();
    next(1);

    assertThat(run.latest().node("n1").orElseThrow().state().asCounter().value()).isEqualTo(7);
    assertThat(failures).isEmpty();
  }

  @Test
  void noClusterStartsAfterClosing() {
    run.close();

    run.begin(Scene.of(base), noting());

    assertThat(run.engines()).isEmpty();
  }

  @Test
  void theBasisIsTheStateAtThePlaceShown() throws StoryException {
    run.open(Lecture.parse("n1+1 n2+2 n1>n2"), _ -> base, noting());
    next(3);
    var live = run.script().live();

    for (int index : List.of(2, 0, 1, 1, 2)) {
      long position = live.steps().get(index).begin();
      run.script().moveTo(live, position);
      assertThat(run.basis()).isEqualTo(live.journal().snapshotAt(position));
    }
  }
}
