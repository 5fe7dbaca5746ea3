package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.grade.Score;
import hearsay.ui.ClosedViews;
import hearsay.ui.model.lesson.ScoreText;
import hearsay.ui.shell.LabOnScreen;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class AnsweringTest {
  /// A choice and then a number. The ID is from the course, so that the list shows the result.
  private static final String QUIZ =
      """
      format: 1
      id: one-click
      title: Quiz
      minutes: 1
      idea: All updates count.
      needs: {nodes: 1}
      steps:
        - say: What does n1 show?
          ask:
            form: choice
            vote: yes
            options: [{text: Zero, right: total = 0}, {text: More, right: total > 0}]
            reveal: {say: Done.}
        - say: What is eleven more?
          ask: {form: number, answer: total + 11, reveal: {say: Done.}}
      """;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final Student student = new Student(lab);
  private ClosedViews pages;

  @BeforeEach
  void startQuiz() {
    pages = student.openList();
    var read = LessonFile.read(QUIZ, "quiz.yaml", 1);
    var quiz = read.lesson().orElseThrow(() -> new AssertionError(read.problems()));
    lab.run(() -> student.lessons().opener().start(quiz));
  }

  @Test
  void twoDigitAnswerAfterAChoiceEarnsTheTickAndClosedPagesAreCollected() {
    answer(1);
    answer(11);

    assertThat(headline()).isEqualTo(ScoreText.headline(2, 2));
    assertThat(lab.isShown(".lesson-score .lesson-tick")).isTrue();
    showList();
    assertThat(lab.onFx(() -> listEntry().getStyleClass())).contains("done");
    assertThat(lab.isShown("#topic-replicas .topic-ready")).isTrue();
    student.press("#lessonClose");
    pages.assertAllCollected();
  }

  @Test
  void wrongAnswerCostsAPointAndTheSummaryLeadsBackToItsPage() {
    var spoken = new CopyOnWriteArrayList<String>();
    lab.run(() -> lab.viewModel().announcer().lineProperty().subscribe(line -> spoken.add(line)));
    answer(2);
    answer(11);

    assertThat(headline()).isEqualTo(ScoreText.headline(1, 2));
    assertThat(lab.isShown(".lesson-score .lesson-tick")).isFalse();
    assertThat(lab.isShown("#lessonRevise2")).isFalse();
    var score = new ScoreText(new Score(2, List.of(1), false, false)).spoken();
    lab.until(() -> spoken.stream().anyMatch(line -> score.stream().allMatch(line::contains)));
    student.press("#lessonRevise1");
    assertThat(student.playing().progress().shownPage()).isZero();
  }

  @Test
  void skippedQuestionsEarnNoPointsAndNoTick() {
    student.press("#lessonSkip");
    student.until(now -> now.shownPage() == 1);
    student.press("#lessonSkip");
    student.until(now -> now.shownPage() == 2);

    assertThat(headline()).isEqualTo(ScoreText.headline(0, 2));
    showList();
    assertThat(lab.onFx(() -> listEntry().getStyleClass())).doesNotContain("done");
    assertThat(lab.isShown(".topic-ready")).isFalse();
    assertThat(lab.onFx(() -> listEntry().getAccessibleText())).contains(ScoreText.points(0, 2));
  }

  @Test
  void classThatVotedGetsNoScore() {
    student.press("#classVote");
    lab.run(() -> ((TextField) student.find("#handsA")).setText("7"));
    student.press("#lessonSkip");
    student.until(now -> now.shownPage() == 1);
    student.press("#lessonSkip");
    student.until(now -> now.shownPage() == 2);

    assertThat(lab.isShown(".lesson-idea")).isTrue();
    assertThat(lab.isShown(".lesson-score")).isFalse();
  }

  private void answer(int number) {
    student.answer(new Value.Count(BigInteger.valueOf(number)));
    student.turnPage();
  }

  private String headline() {
    return lab.onFx(() -> ((Labeled) student.find(".lesson-score .label")).getText());
  }

  private void showList() {
    student.press("#lessonAll");
    lab.until(() -> listEntry() != null);
  }

  private Node listEntry() {
    return student.find(Student.entry("one-click"));
  }
}
