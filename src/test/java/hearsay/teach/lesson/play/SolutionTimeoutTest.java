package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.expression.Expression;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A solution whose goal does not come, on a cluster that is idle and settled.
class SolutionTimeoutTest {
  private static final Duration PULSE = Duration.ofMillis(100);
  private static final String FAILED =
      Texts.of(LessonPlayer.class).get("solution.timeout", "").strip();

  private final IdleCluster cluster = new IdleCluster();
  private final LessonPlayer player =
      new LessonPlayer(
          Lessons.of(Lessons.turn(Expression.parse("value(n1) = 1"), new Step.Operate("n1", 1))),
          cluster,
          0);
  private long nanos;

  SolutionTimeoutTest() {
    pulse(1, PULSE);
    player.showSolution();
  }

  private void pulse(int times, Duration gap) {
    for (int i = 0; i < times; i++) {
      nanos += gap.toNanos();
      player.pulse(nanos);
    }
  }

  @Test
  void stallOfTheProcessDoesNotRestartTheLesson() {
    pulse(1, Duration.ofSeconds(10));

    assertThat(cluster.resets).isZero();
  }

  @Test
  void replayedSolutionGetsLongerThanARepairAndIsThenReported() {
    pulse(40, PULSE);
    assertThat(cluster.resets).isOne();
    assertThat(player.explainUnmet()).doesNotContain(FAILED);

    pulse(40, PULSE);

    assertThat(player.progress().phase()).isEqualTo(Phase.TURN);
    assertThat(player.explainUnmet()).startsWith(FAILED).contains("n1");
  }

  @Test
  void goalThatComesAfterTheTimeoutStillCompletesTheTask() {
    pulse(80, PULSE);

    cluster.story.click("n1", 1);
    pulse(1, PULSE);

    assertThat(player.progress().phase()).isEqualTo(Phase.READY);
    assertThat(player.explainUnmet()).isEmpty();
  }

  /// A cluster on which commands have no effect.
  private static final class IdleCluster implements LessonCluster {
    final Story story = Story.of(Rule.PN, "n1", "n2");
    int resets;

    @Override
    public ClusterSnapshot snapshot() {
      return story.snapshot();
    }

    @Override
    public void perform(Command command) {}

    @Override
    public void reset(Lesson lesson) {
      resets++;
    }

    @Override
    public boolean isIdle() {
      return true;
    }

    @Override
    public String failure() {
      return "";
    }
  }
}
