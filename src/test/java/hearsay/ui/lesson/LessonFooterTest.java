package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.shell.LabOnScreen;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import javafx.geometry.Bounds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class LessonFooterTest {
  private static final PageVisit UNANSWERED = new PageVisit(0, 0, false, null, null);

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @BeforeEach
  void openPane() {
    lab.run(() -> lab.viewModel().lessons().choose());
    lab.until(() -> !lab.viewModel().lessons().contents().lessonsProperty().get().isEmpty());
  }

  @Test
  void forwardButtonStaysInPlaceOnEveryPage() {
    var lesson = LessonDriver.builtIn("timeout-and-retry");
    show(lesson, 0, Phase.READY, UNANSWERED);
    var place = bounds("#lessonNext");

    show(lesson, 1, Phase.TURN, UNANSWERED);
    assertThat(bounds("#lessonNext")).isEqualTo(place);
    show(lesson, 2, Phase.ASKING, UNANSWERED);
    assertThat(bounds("#lessonCommit").contains(place.getCenterX(), place.getCenterY())).isTrue();
    show(lesson, 2, Phase.REVEALED, wrongAnswer(lesson, 2));
    assertThat(bounds("#lessonNext")).isEqualTo(place);
    show(lesson, 3, Phase.FINISHED, UNANSWERED);
    lab.click("#handIn");
    lab.until(() -> lab.isShown("#handInSave") && lab.areApart("#handInSave", "#lessonContinue"));
    assertThat(bounds("#lessonContinue")).isEqualTo(place);
  }

  @ParameterizedTest
  @CsvSource({"timeout-and-retry, false", "last-ticket, false", "timeout-and-retry, true"})
  void questionStaysInViewAfterAWrongAnswer(String id, boolean isProjector) {
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(isProjector));
    openPane();
    var lesson = LessonDriver.builtIn(id);

    show(lesson, 2, Phase.REVEALED, wrongAnswer(lesson, 2));

    var viewport = bounds(".lesson-middle");
    assertThat(bounds(".lesson-question").getMinY()).isGreaterThan(viewport.getMinY() - 1);
    assertThat(bounds("#lessonHappened").getMaxY()).isLessThan(viewport.getMaxY() + 1);
  }

  private static PageVisit wrongAnswer(Lesson lesson, int page) {
    var question = (Task.Question) lesson.pages().get(page).task();
    var key = new AnswerKey(new Value.Count(BigInteger.TWO), List.of(false, true));
    var outcome = new PageVisit.Outcome(key, false, question.options().getFirst().feedback());
    var answer = new PageVisit.Answer(new Value.Count(BigInteger.ONE), "");
    return new PageVisit(0, 0, false, answer, outcome);
  }

  private void show(Lesson lesson, int page, Phase phase, PageVisit visit) {
    var visits = Collections.nCopies(Math.min(page + 1, lesson.pages().size()), visit);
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
