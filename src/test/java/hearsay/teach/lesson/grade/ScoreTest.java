package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.teach.lesson.play.RunReport;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScoreTest {
  private static final Lesson QUIZ = Quiz.lesson(0);
  private static final AnswerKey KEY = new AnswerKey(count(5), List.of());
  private static final RunReport MODEL =
      new RunReport(
          List.of(),
          List.of(new RunReport.QuestionResult(2, KEY), new RunReport.QuestionResult(4, KEY)),
          List.of(),
          0);

  @ParameterizedTest
  @CsvSource({
    "done,    right,           done,    right,   3, [],        false",
    "skipped, right,           done,    right,   3, [],        false",
    "done,    right,           hinted,  right,   3, [],        false",
    "done,    right then skip, done,    right,   3, [],        false",
    "done,    right,           mistaken, right,  2, [3],       false",
    "done,    wrong,           done,    right,   2, [2],       false",
    "done,    right,           shown,   right,   2, [3],       true",
    "done,    right,           skipped, wrong,   1, '[3, 4]',  true",
    "done,    skipped,         skipped, skipped, 0, '[2, 3, 4]', true"
  })
  void countsAsTheGraderDoes(
      String reading,
      String first,
      String task,
      String second,
      int points,
      String missed,
      boolean hasSkips) {
    var visits = List.of(visit(reading), visit(first), visit(task), visit(second));

    var score =
        Score.of(
            QUIZ, new Progress(visits.size(), Phase.FINISHED, visits, false, false, List.of()));

    assertThat(score.points()).isEqualTo(points);
    assertThat(score.missedPages()).hasToString(missed);
    assertThat(score.hasSkips()).isEqualTo(hasSkips);
    var marks = SavedMarks.of(SavedAnswers.of("Ada", QUIZ, 0, visits), false, QUIZ, MODEL);
    assertThat(marks).hasSize(score.total());
    assertThat(marks.stream().filter(mark -> !mark.isMet()).map(Grade.Criterion::name))
        .containsExactlyElementsOf(score.missedPages().stream().map(n -> "page " + n).toList());
  }

  private static PageVisit visit(String work) {
    return switch (work) {
      case "done" -> new PageVisit(0, 0, false, null, null);
      case "hinted" -> new PageVisit(0, 1, false, null, null);
      case "shown" -> new PageVisit(0, 0, true, null, null);
      case "skipped" -> new PageVisit(0, 0, false, null, null, 0, true, 0, false);
      case "mistaken" -> new PageVisit(0, 0, false, null, null, 0, false, 0, true);
      case "right" -> answered(5, false);
      case "right then skip" -> answered(5, true);
      case "wrong" -> answered(6, false);
      default -> throw new IllegalArgumentException(work);
    };
  }

  private static PageVisit answered(int number, boolean isSkipped) {
    var answer = new PageVisit.Answer(count(number), "");
    var outcome = new PageVisit.Outcome(KEY, KEY.accepts(count(number)), LocalizedText.NONE);
    return new PageVisit(0, 0, false, answer, outcome, 0, isSkipped, 0, false);
  }

  private static Value count(int number) {
    return new Value.Count(BigInteger.valueOf(number));
  }
}
