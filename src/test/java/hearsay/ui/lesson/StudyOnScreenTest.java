package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.shell.LabOnScreen;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Label;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What a student sees and presses in the parts of a topic.
@Tag("long")
class StudyOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final Student student = new Student(lab);

  @Test
  void continueLeadsFromTheScenesToTheLessonAndAfterSkipsToItsFirstPageAgain() {
    var topic = Course.withId("lost-updates").orElseThrow();
    lab.run(student.lessons()::choose);
    student.press("#watch-" + topic.id());
    lab.until(() -> lab.isShown("#sceneNext"));
    assertThat(List.of("#rule", "#partition", "#stepNext")).noneMatch(lab::isShown);

    lab.until(() -> {
      student.tryPress("#choice-A");
      student.tryPress("#sceneNext");
      return student.tryPress("#sceneContinue");
    });
    student.until(now -> now.shownPage() == 0);
    var first = student.playing().lesson();
    assertThat(first.id()).isEqualTo(topic.lesson());
    for (int page = 1; page <= first.pages().size(); page++) {
      int wanted = page;
      lab.run(student.lessons()::skip);
      student.until(now -> now.shownPage() == wanted);
    }

    var study = student.lab().viewModel().study();
    assertThat(lab.text("#lessonStanding")).isEqualTo(lab.onFx(() -> study.describe(topic)));
    assertThat(lab.isShown(".lesson-score .lesson-tick")).isFalse();
    student.press("#lessonContinue");
    student.until(now -> now.shownPage() == 0);
    assertThat(student.playing().lesson().id()).isEqualTo(topic.lesson());
    assertThat(student.playing().lesson()).as("new numbers").isNotEqualTo(first);
  }

  @Test
  void questionAboutTheDiagramIsNotAnsweredByACardATipOrTheScreenReader() {
    var spoken = new CopyOnWriteArrayList<String>();
    lab.run(() -> lab.viewModel().announcer().lineProperty().subscribe(line -> spoken.add(line)));
    start(
        """
        show: space-time
        steps:
          - say: What is the count at n2?
            do: [manual on, n1+400 n2+70 n1>n2 n2+3]
            ask: {form: number, answer: value(n2), reveal: {say: Done., labels: state}}
        """);
    student.until(now -> now.phase() == Phase.ASKING);

    assertThat(spoken).isNotEmpty().noneMatch(line -> line.contains("473"));
    assertThat(lab.onFx(this::tips)).noneMatch(tip -> tip.contains("473"));
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.GRAPH));
    assertThat(lab.isShown("#graphHiddenByQuestion")).isTrue();
    assertThat(lab.isShown(".card")).isFalse();

    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.BOTH));
    lab.run(student.lessons()::reveal);
    student.until(now -> now.phase() == Phase.REVEALED);
    lab.until(() -> lab.isShown(".card"));
    assertThat(lab.isShown("#graphHiddenByQuestion")).isFalse();
    lab.until(() -> tips().stream().anyMatch(tip -> tip.contains("473")));
  }

  private void start(String pages) {
    var text = "format: 1\nid: quiz\ntitle: Quiz\nminutes: 1\nidea: Sums.\nneeds: {nodes: 2}\n";
    var read = LessonFile.read(text + pages, "quiz.yaml", 1);
    var lesson = read.lesson().orElseThrow(() -> new AssertionError(read.problems()));
    lab.run(() -> student.lessons().opener().start(lesson));
  }

  /// Moves the mouse over the whole diagram, and returns the tips that it shows. JavaFX thread
  /// only.
  private Set<String> tips() {
    var tips = new HashSet<String>();
    var tip = (Label) student.find(".diagram-tip");
    var canvas = tip.getParent().lookup("DiagramPane");
    var area = canvas.localToScene(canvas.getLayoutBounds());
    for (double x = area.getMinX(); x < area.getMaxX(); x += 8) {
      for (double y = area.getMinY(); y < area.getMaxY(); y += 8) {
        canvas.fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_MOVED, x, y));
        tips.add(tip.isVisible() ? tip.getText() : "");
      }
    }
    return tips;
  }

  @Test
  void backButtonTakesBackAMoveInATask() {
    start(
        """
        steps:
          - {say: Add 2., unlock: [plus-minus], turn: {goal: total = 2, solution: add 2 at n1}}
        """);
    student.until(now -> now.phase() == Phase.TURN);
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> student.lessons().cluster().operations().value().signum() > 0);

    student.press("#lessonBack");

    lab.until(() -> student.lessons().cluster().operations().value().signum() == 0);
  }

  @Test
  void untouchedClusterOffersToContinueOnlyACourseUnderWay() {
    var topic = Course.TOPICS.getFirst();
    assertThat(lab.isShown("#captionAction")).isFalse();

    for (var scene : topic.scenes()) {
      lab.run(() -> lab.viewModel().work().add(new Fact(Fact.Kind.WATCHED, scene.id())));
    }
    student.press("#captionAction");

    lab.until(() -> student.lessons().key().equals(Optional.of(topic.lesson())));
  }

  @Test
  void continueLeadsFromTheSecondProblemToTheNextTopic() {
    var topic = Course.withId("merging").orElseThrow();
    var practice = student.lab().viewModel().study().practice();
    lab.run(() -> lab.viewModel().work().add(new Fact(Fact.Kind.PASSED, topic.lesson())));
    var missed = new SavedProblem("a", "merge", "medium", "1", List.of(), true, true);
    lab.run(() -> lab.viewModel().work().add(missed));
    lab.run(student.lessons()::choose);
    student.press("#practise-" + topic.id());

    for (int problem = 0; problem < 2; problem++) {
      lab.until(() -> lab.isShown("#practice-scene") && !lab.isShown("#practice-continue"));
      lab.run(() -> {
        var boxes = practice.attemptProperty().get().boxes();
        var answers = boxes.exercise().boxes();
        for (int box = 0; box < answers.size(); box++) {
          boxes.textProperty(box).set(answers.get(box).answer().text());
        }
      });
      student.press("#practice-check");
      var standing = lab.onFx(() -> student.lab().viewModel().study().describe(topic));
      assertThat(lab.text("#practiceDetail")).isEqualTo(standing);
      student.press("#practice-continue");
    }

    var next = Course.TOPICS.get(Course.TOPICS.indexOf(topic) + 1).scenes().getFirst();
    lab.until(() -> lab.viewModel().timeline().run().scene().title().equals(next.title()));
    lab.click("#lessons");
    lab.until(() -> student.lessons().viewProperty().get() instanceof View.Choice);
    assertThat(lab.isShown("#topic-" + topic.id() + " .topic-ready")).isTrue();
  }
}
