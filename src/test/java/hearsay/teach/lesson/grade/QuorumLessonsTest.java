package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class QuorumLessonsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cant-have-it-all",
        "stale-read",
        "timeout-and-retry",
        "new-then-old",
        "last-ticket",
        "crashed-or-cut-off"
      })
  @Sweep.Sample(every = 3)
  void onlyACompleteRunGetsFullMarks(String id) throws IOException {
    var lesson = LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
    var run = LessonRun.record(lesson, 1, _ -> {});

    assertThat(RecordingGrader.mark(lesson, run)).isNotEmpty().allMatch(Grade.Criterion::isMet);
    assertThat(RecordingGrader.mark(lesson, run.recordedUntil(run.end() / 4)))
        .anyMatch(criterion -> !criterion.isMet());
  }
}
