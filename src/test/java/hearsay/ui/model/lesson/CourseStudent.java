package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.LessonRun;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.lesson.Lessons.View;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/// A student with empty settings, who answers and presses *Next* and *Continue*, in virtual time.
final class CourseStudent implements AutoCloseable {
  private static final Duration FRAME = Duration.ofMillis(100);

  /// How a student takes a lesson.
  enum Effort {
    RIGHT,
    /// The first number or vector is wrong.
    ONE_MISTAKE,
    /// Every answer is right, but each task needs a hint.
    HINTS
  }

  private final MemoryHost host = new MemoryHost();
  private final PulsedLab lab = new PulsedLab(ClusterSettings.of(5).withHost(host));
  final LabViewModel model = lab.model();
  final Lessons lessons = model.lessons();
  final Study study = model.study();

  CourseStudent() throws IOException {}

  StudyPlan plan() {
    return study.planProperty().get();
  }

  void until(Callable<Boolean> condition) {
    lab.until(() -> {
      host.scheduler().sleep(FRAME);
      lab.sleep(FRAME.toNanos());
      return condition.call();
    });
  }

  /// Presses *Next* through the open scenes, and predicts the first choice of every question.
  void watch(CourseTopic topic) {
    lab.pulse();
    until(() -> {
      if (plan().of(topic).isDone(CourseTopic.Part.WATCH)) {
        return true;
      }
      if (model.presentation().get().isAsking()) {
        model.picks().pick(0);
      }
      model.steps().next();
      return false;
    });
  }

  private Progress progress() {
    return ((View.Playing) lessons.viewProperty().get()).progress();
  }

  /// Takes the lesson or review that is being opened to its summary, and returns its right answers.
  List<Value> take(Effort effort) throws IOException {
    lab.pulse();
    until(() -> lessons.viewProperty().get() instanceof View.Playing);
    var review = progress().review();
    assertThat(progress().shownPage() + 1)
        .as("the first page")
        .isEqualTo(review.isEmpty() ? 1 : review.getFirst());
    var lesson = ((View.Playing) lessons.viewProperty().get()).lesson();
    var keys = LessonRun.play(lesson, 1).questions().iterator();
    var answers = new ArrayList<Value>();
    boolean errs = effort == Effort.ONE_MISTAKE;
    for (int index = 0; index < lesson.pages().size(); index++) {
      var page = lesson.pages().get(index);
      var key = page.task() instanceof Task.Question ? keys.next().key() : null;
      if (!progress().isAsked(index)) {
        continue;
      }
      int shown = progress().shownPage();
      until(() -> progress().phase() != Phase.ENTERING);
      if (page.task() instanceof Task.Turn turn) {
        if (effort == Effort.HINTS) {
          lessons.hint();
        }
        perform(turn.solution());
      } else if (page.task() instanceof Task.Question question) {
        answers.add(key.right());
        boolean isWrong = errs && question.form() == Page.Form.NUMBER;
        errs &= !isWrong;
        var answer = isWrong ? new Value.Count(BigInteger.valueOf(-77)) : answers.getLast();
        lessons.answer().draftProperty().set(answer);
        lessons.commit();
      }
      until(() -> progress().hasNext());
      until(() -> {
        lessons.next();
        return progress().shownPage() > shown;
      });
    }
    assertThat(errs).as("%s has no number to get wrong", lesson.id()).isFalse();
    return answers;
  }

  /// A solution that resets the links passes through states that are mistakes, so it is one move.
  private void perform(List<Command> solution) {
    if (solution.stream().allMatch(it -> it instanceof Step.Cut || isHeal(it))) {
      model
          .gate()
          .command(
              solution.toString(),
              cluster -> {
                for (var step : solution) {
                  StepRunner.perform(cluster, step);
                }
                return solution;
              },
              _ -> {});
      lab.pulse();
    } else {
      solution.forEach(this::perform);
    }
  }

  private static boolean isHeal(Command command) {
    return Page.Control.of(command).equals(Optional.of(Page.Control.HEAL));
  }

  /// Makes a move of a task with the controls that the lesson has unlocked.
  private void perform(Command command) {
    var control = Page.Control.of(command);
    if (control.isPresent()) {
      assertThat(model.presentation().get().controls()).contains(control.get());
      model
          .gate()
          .command(
              command.toString(),
              cluster -> {
                StepRunner.perform(cluster, command);
                return command;
              },
              _ -> {});
      lab.pulse();
    } else {
      until(() -> Expression.SETTLED.holds(new Snapshots(lessons.cluster(), Map.of())));
    }
  }

  /// Solves the problem that is being opened, perhaps only after a wrong first box.
  void solve(boolean errs) {
    var practice = model.study().practice();
    until(() -> model.modes().get().isSolving() && practice.attemptProperty().get() != null);
    var boxes = practice.attemptProperty().get().boxes();
    var exercise = boxes.exercise();
    var answers = new ArrayList<String>();
    exercise.boxes().forEach(box -> answers.add(box.answer().text()));
    exercise.pairs().forEach(pair -> answers.add(pair.answer().keyword()));
    if (errs) {
      boxes
          .textProperty(0)
          .set(
              answers.stream()
                  .filter(it -> !it.equals(answers.getFirst()))
                  .findFirst()
                  .orElseThrow());
      practice.check();
      assertThat(practice.markingProperty().get().hasMistake()).isTrue();
    }
    for (int box = 0; box < answers.size(); box++) {
      boxes.textProperty(box).set(answers.get(box));
    }
    practice.check();
    assertThat(practice.markingProperty().get().isSolved()).isTrue();
  }

  @Override
  public void close() {
    lab.close();
  }
}
