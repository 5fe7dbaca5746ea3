package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.MemoryLessons;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.RunReport;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.ScoreText;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.LabOnScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Takes every lesson in one window, opening each from the course panel. The correct answers come
/// from the grader's model solutions, and tasks are solved with *Show me*.
@Tag("long")
class WholeCourseTest {
  /// With this seed, an answer in `overtaken` is 22.
  private static final long SEED = 4;

  private static final long HOP_NANOS = 40_000_000;

  // One lesson has an external node, which needs a discovery server.
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          ClusterSettings.of(5).withDiscovery(new DiscoveryChoice.Embedded(0)),
          DetailLevel.LECTURE);

  private final Student student = new Student(lab);

  /// Runs the model solutions while the window takes earlier lessons.
  private final ExecutorService grader = Executors.newSingleThreadExecutor();

  private final List<String> typedNumbers = new ArrayList<>();

  @AfterEach
  void stopGrader() {
    grader.shutdownNow();
    grader.close();
  }

  @Test
  void everyCorrectAnswerIsAcceptedAndClosedPagesAreCollected() throws Exception {
    var models = new HashMap<String, Future<RunReport>>();
    var ids = new LinkedHashSet<>(Sweep.every(8, Course.LESSONS));
    ids.add("overtaken");
    ids.forEach(id -> models.put(id, grader.submit(() -> model(id))));
    lab.run(() -> {
      student.lessons().opener().assign(SEED, "");
      lab.viewModel().appearance().reducedMotionProperty().set(true);
    });
    var pages = student.openList();

    var scores = new HashMap<String, String>();
    for (var id : ids) {
      if (!scores.isEmpty()) {
        student.press("#lessonAll");
      }
      student.press(Student.entry(id));
      scores.put(id, take(id, models.get(id).get()));
    }
    student.press("#lessonAll");

    assertThat(typedNumbers).contains("22");
    lab.until(() -> student.find("#lesson-corner") != null);
    scores.forEach((id, score) -> assertThat(listed(id)).as(id).contains(score));
    student.press("#lessonClose");
    pages.assertAllCollected();
  }

  private static RunReport model(String id) throws IOException {
    return MemoryLessons.play(
        LessonLibrary.open().find(id, SEED).orElseThrow().lesson().orElseThrow(), SEED);
  }

  /// Plays a lesson up to its summary, and returns the score that it must have earned.
  private String take(String id, RunReport model) {
    lab.until(() ->
        student.lessons().viewProperty().get() instanceof View.Playing(var lesson, _)
            && lesson.id().equals(id));
    lab.run(() -> lab.viewModel().pace().setHopNanos(HOP_NANOS));
    var answers = model.questions().iterator();
    int tasks = 0;
    for (var page : student.playing().lesson().pages()) {
      switch (page.task()) {
        case Task.Read _ -> {}
        case Task.Turn _ -> {
          tasks++;
          showSolution();
        }
        case Task.Question question -> answer(id, question, answers.next().key().right());
      }
      student.turnPage();
    }
    int points = model.questions().size();
    assertThat(lab.onFx(() -> ((Labeled) student.find(".lesson-score .label")).getText()))
        .as(id)
        .isEqualTo(ScoreText.headline(points, points + tasks));
    return ScoreText.points(points, points + tasks);
  }

  private void showSolution() {
    student.until(now -> now.phase() == Phase.TURN);
    lab.until(() -> !student.tryPress("#lessonHint"));
    student.press("#lessonSolve");
  }

  private void answer(String id, Task.Question question, Value right) {
    student.answer(right);
    assertThat(lab.onFx(() -> student.find(".lesson-verdict").getStyleClass()))
        .as("the verdict on %s in %s", right.text(), id)
        .contains("right");
    if (question.form() == Page.Form.NUMBER) {
      typedNumbers.add(right.text());
    }
  }

  /// A topic's lesson that has been passed has a tick instead of its score.
  private String listed(String id) {
    return lab.onFx(() -> {
      var entry = student.find(Student.entry(id));
      var best = student.lab().viewModel().study().work().bestScore(id).orElseThrow();
      return entry.getStyleClass().contains("done")
          ? ScoreText.points(best.total(), best.total())
          : entry.getAccessibleText();
    });
  }
}
