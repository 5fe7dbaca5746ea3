package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Language;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.shell.LabOnScreen;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import javafx.geometry.Bounds;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The lesson pane of a student alone, on a laptop's screen.
@Tag("long")
class LessonPaneTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final Student student = new Student(lab);

  @BeforeEach
  void openLesson() {
    lab.run(() -> {
      lab.stage().setWidth(1366);
      lab.stage().setHeight(768);
      student.lessons().opener().start(ReleasedLessons.of("partition-and-heal"));
    });
    student.until(now -> now.phase() == Phase.TURN);
  }

  @AfterEach
  void speakEnglish() {
    lab.run(() -> lab.viewModel().appearance().setLanguage("en"));
  }

  @Test
  void afterAWrongAnswerTheQuestionAndItsExplanationAreInView() {
    var hidden = new ArrayList<String>();
    var lessons = Course.TOPICS.stream().map(it -> LessonDriver.builtIn(it.lesson())).toList();
    for (var language : Sweep.every(3, Language.ALL)) {
      var tag = language.getLanguage();
      lab.run(() -> lab.viewModel().appearance().setLanguage(tag));
      for (var lesson : lessons) {
        for (int page = 0; page < lesson.pages().size(); page++) {
          if (lesson.pages().get(page).task() instanceof Task.Question question) {
            show(lesson, page, Phase.REVEALED, wrongAnswer(question, tag));
            var view = bounds(".lesson-middle");
            if (bounds(".lesson-question").getMinY() < view.getMinY() - 1
                || bounds("#lessonExplanation").getMaxY() > view.getMaxY() + 1) {
              hidden.add("%s %s page %d".formatted(tag, lesson.id(), page + 1));
            }
          }
        }
      }
    }
    assertThat(hidden).isEmpty();
  }

  @Test
  void aReasonIsAskedOnlyOfAStudentWhoHandsIn() {
    var lesson = student.playing().lesson();
    var unanswered = new PageVisit(0, 0, false, null, null);
    show(lesson, 3, Phase.ASKING, unanswered);
    assertThat(lab.isShown(".answers")).isTrue();
    assertThat(lab.isShown("#lessonReason")).isFalse();

    lab.run(() -> student.lessons().handIn().studentProperty().set("Ana"));
    show(lesson, 3, Phase.ASKING, unanswered);
    assertThat(lab.isShown("#lessonReason")).isTrue();
  }

  @Test
  void thePartitionMenuLeavesTheInstructionFree() {
    lab.run(student.lessons()::skip);
    student.until(now -> now.shownPage() == 1 && now.phase() == Phase.TURN);
    student.press("#partition");
    lab.until(() -> lab.isShown("#isolate-n1"));

    assertThat(bounds("#isolate-n1").getMinX()).isGreaterThan(bounds("#lessonPane").getMaxX());
  }

  /// Chooses the option with the longest feedback.
  private static PageVisit wrongAnswer(Task.Question question, String language) {
    var options = question.options();
    var feedback =
        options.stream()
            .map(it -> it.feedback())
            .max(Comparator.comparing(it -> it.in(language).length()))
            .orElse(LocalizedText.NONE);
    var right = new Value.Count(BigInteger.TWO);
    var key = new AnswerKey(right, Collections.nCopies(options.size(), false));
    var answer = new PageVisit.Answer(new Value.Count(BigInteger.ONE), "");
    return new PageVisit(0, 0, false, answer, new PageVisit.Outcome(key, false, feedback));
  }

  private void show(Lesson lesson, int page, Phase phase, PageVisit visit) {
    List<PageVisit> visits = Collections.nCopies(page + 1, visit);
    var view = new View.Playing(lesson, new Progress(page, phase, visits, false, false, List.of()));
    var pane = (LessonPane) lab.node("#lessonPane");
    lab.run(() -> pane.show(view));
    bounds("#lessonPane"); // the layout pass schedules the scrolling
  }

  private Bounds bounds(String selector) {
    return lab.onFx(() -> {
      var root = lab.stage().getScene().getRoot();
      root.applyCss();
      root.layout();
      var node = root.lookup(selector);
      return node.localToScene(node.getLayoutBounds());
    });
  }
}
