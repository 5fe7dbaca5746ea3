package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Exercise;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that the layout copes with generated problems, which never consult it.
@Tag("long")
class ExerciseLayoutTest {
  private static final int PROBLEMS = Integer.getInteger("problems", Sweep.IS_WHOLE ? 4 : 1);

  /// The diagram's size in the smallest window, and on three common screens.
  private static final int[][] SIZES = {{800, 290}, {1024, 470}, {1366, 500}, {1920, 780}};

  @ParameterizedTest
  @EnumSource
  void everyEventOfAHardProblemHasABoxOfItsOwnInView(PracticeTopic topic) throws IOException {
    for (var problem : Problem.series(topic, Difficulty.HARD, "layout", PROBLEMS).toList()) {
      var handout = Handout.of(problem);
      var least = ExerciseDiagram.leastSize(handout);
      assertThat(least.getWidth()).as("fits a laptop's screen").isLessThan(1_366);
      for (var size : SIZES) {
        var width = Math.max(size[0], least.getWidth());
        var height = Math.max(size[1], least.getHeight());
        var frame = ExerciseDiagram.frame(handout, width, height);
        var boxes = frame.boxes();

        var where = problem.id() + " at " + size[0];
        assertThat(frame.hasCrossedBox()).as("a box is crossed in %s", where).isFalse();
        assertThat(boxes.keySet())
            .as(where)
            .containsExactlyInAnyOrderElementsOf(
                handout.exercise().boxes().stream().map(Exercise.Box::key).toList());
        assertThat(boxes.values())
            .as(where)
            .allMatch(box -> box.left() >= 0 && box.left() + box.width() <= width)
            .allMatch(box -> box.top() >= 0 && box.bottom() <= height)
            .allMatch(box -> box.size() >= 14);
      }
    }
  }
}
