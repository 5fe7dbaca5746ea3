package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.Score;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.ScoreText;
import hearsay.ui.model.work.SampleAttempts;
import hearsay.ui.shell.LabOnScreen;
import java.math.BigInteger;
import java.util.List;
import javafx.geometry.Bounds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class ReviewOnScreenTest {
  private static final Value WRONG = new Value.Count(BigInteger.valueOf(99));

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final Student student = new Student(lab);

  @Test
  void reviewAsksItsPagesAndEndsWithTheScoreAlone() {
    lab.run(() -> lab.viewModel().work().add(SampleAttempts.atBundled("stale-read", "srrs")));
    lab.run(() -> student.lessons().opener().review("stale-read"));
    student.until(now -> now.phase() == Phase.ASKING);
    assertThat(lab.text(".lesson-review")).containsSubsequence("1", "2");
    assertThat(List.of("#lessonPage", ".lesson-earlier", "#classVote")).noneMatch(lab::isShown);
    student.answer(WRONG);
    student.turnPage();

    student.until(now -> now.phase() == Phase.ASKING);
    assertThat(student.playing().progress().shownPage()).isEqualTo(3);
    lab.until(() -> {
      var view = bounds(".lesson-middle");
      return bounds(".lesson-earlier").getMinY() < view.getMinY()
          && view.contains(bounds(".lesson-body > .lesson-say"))
          && view.contains(bounds(".answer-number"));
    });
    student.answer(WRONG);
    student.turnPage();

    assertThat(lab.text(".lesson-score .label"))
        .isEqualTo(new ScoreText(new Score(2, List.of(1, 4), false, true)).headline());
    assertThat(lab.isShown("#lessonContinue")).isTrue();
    assertThat(List.of(".lesson-idea", "#lessonRevise1")).noneMatch(lab::isShown);
  }

  @Test
  void finishedLessonOffersToSaveTheProgressAndToReviewAtOnce() {
    lab.run(() -> lab.viewModel().work().add(SampleAttempts.atBundled("stale-read", "srrs")));
    lab.run(() -> student.lessons().opener().resume("stale-read"));
    student.until(now -> now.phase() == Phase.FINISHED);
    assertThat(lab.text("#handIn")).isEqualTo(Texts.of(LessonPane.class).get("study.save"));

    lab.click("#lessonReview");

    student.until(now -> now.review().equals(List.of(1, 4)));
  }

  private Bounds bounds(String selector) {
    var node = student.find(selector);
    return node.localToScene(node.getLayoutBounds());
  }
}
