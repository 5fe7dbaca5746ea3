package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays reviews of the topics' lessons at their own message delay, in virtual time.
@Tag("long")
class CoreReviewsTest {
  private static final long SEED = 1;
  private static final Duration FRAME = Duration.ofMillis(100);
  private static final int MAX_FRAMES = 1_000;

  private final MemoryHost host = new MemoryHost();

  static List<String> lessons() {
    return Course.TOPICS.stream().map(CourseTopic::lesson).toList();
  }

  private static Lesson lesson(String id) {
    return LessonLibrary.open().find(id, SEED).orElseThrow().lesson().orElseThrow();
  }

  private LessonStage stage(Lesson lesson) throws IOException {
    return LessonStage.headless(
        lesson, setup -> Cluster.start(setup.withHost(host)), lesson.setup().hopNanos(), SEED);
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void eachQuestionAndTaskHasTheSameSolutionAsInTheWholeLesson(String id) throws IOException {
    var lesson = lesson(id);
    var answers = new HashMap<Integer, Value>();
    MemoryLessons.play(lesson, SEED)
        .questions()
        .forEach(it -> answers.put(it.page(), it.key().right()));
    var asked =
        IntStream.rangeClosed(1, lesson.pages().size())
            .filter(page -> !(lesson.pages().get(page - 1).task() instanceof Task.Read))
            .boxed()
            .toList();

    for (int page : asked) {
      review(lesson, List.of(page), answers);
    }
    review(lesson, List.of(asked.getFirst(), asked.getLast()), answers);
  }

  @Test
  void catchingUpDoesNotWaitForGossip() throws IOException {
    var lesson = lesson("two-at-once");
    try (var stage = stage(lesson)) {
      var player = new LessonPlayer(lesson, stage, 0, Progress.reviewOf(List.of(4)));
      for (int pulse = 0; pulse < MAX_FRAMES; pulse++) {
        player.pulse(0); // no time passes unless the player asks for it
      }

      assertThat(player.progress().phase()).isEqualTo(Phase.TURN);
    }
  }

  private void review(Lesson lesson, List<Integer> pages, Map<Integer, Value> answers)
      throws IOException {
    try (var stage = stage(lesson)) {
      var player =
          new LessonPlayer(lesson, stage, host.scheduler().nanoTime(), Progress.reviewOf(pages));
      for (int page : pages) {
        assertThat(player.progress().shownPage()).isEqualTo(page - 1);
        var answer = answers.get(page);
        if (answer == null) {
          until(player, Phase.TURN);
          player.solve();
          until(player, Phase.READY);
        } else {
          until(player, Phase.ASKING);
          player.answer(answer, "");
          until(player, Phase.REVEALED);
          assertThat(player.progress().visits().getLast().outcome())
              .as("page %d of the review %s", page, pages)
              .matches(PageVisit.Outcome::isRight);
        }
        player.next();
      }
      assertThat(player.progress().phase()).isEqualTo(Phase.FINISHED);
      assertThat(stage.failure()).isEmpty();
    }
  }

  private void until(LessonPlayer player, Phase phase) {
    for (int frame = 0; frame < MAX_FRAMES && player.progress().phase() != phase; frame++) {
      host.scheduler().sleep(FRAME);
      player.pulse(host.scheduler().nanoTime());
    }
    assertThat(player.progress().phase()).as("%s", player.progress()).isEqualTo(phase);
  }
}
