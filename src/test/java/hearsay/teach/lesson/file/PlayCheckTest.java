package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Mistakes that only a cluster can find.
@Tag("long")
class PlayCheckTest {
  /// One variant is enough here.
  private static final String GOOD = GoodLesson.TEXT.replace("more: [2, 3]", "more: [2]");

  @Test
  void aGoodLessonComesOutAsItSays() {
    assertThat(LessonCheck.play(GoodLesson.TEXT, "good.yaml")).isEmpty();
  }

  private static final String[] RUN_MISTAKES = {
    "total > 0 and converged | total = 0 | 10:5",
    "total > 0 and converged | total = 7 | 10:5",
    "solution: add 1 at n1 | solution: add 1 at n1\n      not-enough: add 1 at n2 | 13:7",
    "until: cut(n2, n3) | until: nodes = 2 | 16:5",
    "value(n3) = total | value(n3) = 0 | 20:7",
    "at before | + 0 | 20:7",
    "world: {do: crash n3} | # | 25:11",
    "world: {do: crash n3} | world: {rule: part0} | 28:18",
    "holds: value(every) = total | holds: value(every) = 9 | 36:5",
    "do: isolate n2 | topology: ring | 38:5",
    "minutes: 3 | minutes: 1 | 1:1",
  };

  @Test
  void aPlantedMistakeShowsWhenTheLessonIsPlayed() {
    var report = new StringBuilder();
    for (var row : RUN_MISTAKES) {
      var cells = row.split(" \\| ");
      assertThat(GOOD).contains(cells[0]);

      var problems =
          LessonCheck.play(GOOD.replace(cells[0], cells[1]), "good.yaml").stream()
              .map(Problem::toString)
              .filter(found -> found.startsWith("good.yaml:" + cells[2] + ":"))
              .toList();

      assertThat(problems).as(row).isNotEmpty();
      report.append(row).append("\n  ").append(String.join("\n  ", problems)).append("\n");
    }
    Approvals.verify("lesson-run-mistakes", report.toString());
  }
}
