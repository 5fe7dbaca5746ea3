package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.Cluster;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.play.LessonPlayer;
import hearsay.teach.lesson.play.LessonStage;
import hearsay.teach.lesson.play.MemoryLessons;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Leaving a lesson and returning to it must not change a correct answer.
@Tag("long")
class ContinuedLessonsTest {
  private static final long HOP_NANOS = 20_000_000;

  static List<String> lessons() {
    return Course.LESSONS.stream()
        .filter(id -> lastQuestion(LessonDriver.builtIn(id)) > 0)
        .toList();
  }

  private static int lastQuestion(Lesson lesson) {
    return IntStream.range(0, lesson.pages().size())
        .filter(page -> lesson.pages().get(page).task() instanceof Page.Task.Question)
        .max()
        .orElse(-1);
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void lastQuestionHasTheSameKeyAfterCatchingUp(String id) throws IOException {
    var lesson = MemoryLessons.onNewHost(LessonDriver.builtIn(id));
    var time = lesson.setup().host().scheduler();
    int page = lastQuestion(lesson);
    try (var first = LessonStage.headless(lesson, Cluster::start, HOP_NANOS, 1);
        var second = LessonStage.headless(lesson, Cluster::start, HOP_NANOS, 1)) {
      var player = new LessonPlayer(lesson, first, time.nanoTime());
      playTo(player, time, page, Phase.ASKING);
      var continued = new LessonPlayer(lesson, second, time.nanoTime(), player.checkpoint());
      var expected = playTo(player, time, page, Phase.REVEALED).visits().getLast().outcome();
      assertThat(playTo(continued, time, page, Phase.REVEALED).visits().getLast().outcome())
          .isEqualTo(expected);
    }
  }

  private static Progress playTo(LessonPlayer player, Scheduler time, int page, Phase phase) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ZERO)
        .until(() -> {
          time.sleep(Duration.ofMillis(2));
          if (player.progress().phase() == Phase.ASKING) {
            player.skip();
          }
          player.solve();
          player.next();
          player.pulse(time.nanoTime());
          return player.progress().shownPage() == page && player.progress().phase() == phase;
        });
    return player.progress();
  }
}
