package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.ui.model.lesson.CourseStudent.Effort;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.StudyPlan.Next;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class StudyTest {
  private static final CourseTopic MERGING = Course.withId("merging").orElseThrow();

  @AutoClose private final CourseStudent student = new CourseStudent();
  private final Study study = student.study;

  StudyTest() throws IOException {}

  private void proceedTo(CourseTopic topic, Part part) {
    assertThat(student.plan().next()).isEqualTo(new Next.InTopic(topic, part));
    assertThat(student.plan().of(topic).isReady()).as(topic.id()).isFalse();
    study.proceed();
  }

  @Test
  void answeringAndContinuingMakesEveryTopicReady() throws IOException {
    for (var topic : Course.TOPICS) {
      proceedTo(topic, Part.WATCH);
      student.watch(topic);
      proceedTo(topic, Part.TRY);
      student.take(Effort.RIGHT);
      for (int problem = 0; topic.problems().isPresent() && problem < 2; problem++) {
        proceedTo(topic, Part.PRACTISE);
        student.solve(/* errs= */ false);
      }
      assertThat(student.plan().readyTopics()).isEqualTo(Course.TOPICS.indexOf(topic) + 1);
      assertThat(student.model.run().mayQuit(() -> {})).as("nothing is unsaved").isTrue();
    }

    assertThat(student.plan().next()).isEqualTo(new Next.Done());
    study.proceed();
    student.until(() -> student.lessons.viewProperty().get() instanceof View.Choice);
  }

  @Test
  void wrongAnswersAreAskedAgainAndDoNotMakeATopicReady() throws IOException {
    study.open(MERGING, Part.TRY);
    var first = student.take(Effort.ONE_MISTAKE);
    proceedTo(MERGING, Part.TRY);
    var second = student.take(Effort.ONE_MISTAKE);
    assertThat(second.getFirst()).isNotEqualTo(first.getFirst());
    proceedTo(MERGING, Part.TRY);
    student.take(Effort.RIGHT);

    for (boolean errs : new boolean[] {true, false, true, false, false}) {
      proceedTo(MERGING, Part.PRACTISE);
      student.solve(errs);
    }
    assertThat(student.plan().of(MERGING).isReady()).isTrue();

    student.lessons.practice().another();
    student.solve(/* errs= */ true);
    assertThat(student.plan().of(MERGING).isReady()).as("after a later mistake").isTrue();
  }

  @Test
  void hintCostsNoPointButIsHelp() throws IOException {
    student.lessons.resume("corner");
    student.take(Effort.HINTS);
    assertThat(student.lessons.bestScore("corner").orElseThrow().isFull()).isTrue();
    assertThat(study.hasPassed("corner")).isFalse();

    student.lessons.retake("corner");
    student.take(Effort.RIGHT);
    assertThat(study.hasPassed("corner")).isTrue();
  }

  @Test
  void watchingAProblemIsHelpOnlyBeforeItIsSolved() {
    var practice = student.lessons.practice();
    study.open(MERGING, Part.PRACTISE);
    student.solve(/* errs= */ false);
    practice.watch();
    assertThat(student.plan().of(MERGING).problemsInARow()).isOne();

    study.proceed();
    student.until(() -> practice.attemptProperty().get() != null);
    practice.watch();
    assertThat(student.plan().of(MERGING).problemsInARow()).isZero();
  }

  @Test
  void problemLeadsToItsSceneAndContinueLeadsBackEvenIfNoMoreAreNeeded() {
    var topic = Course.withId("lamport").orElseThrow();
    var practice = student.lessons.practice();
    student.model.activity().changeStudy(it -> it.withPractised(topic.id()));
    study.open(topic, Part.PRACTISE);
    student.until(() -> practice.attemptProperty().get() != null);
    practice.attemptProperty().get().boxes().textProperty(0).set("1");

    study.explainProblem();
    student.until(() -> student.model.timeline().run().scene().title().equals("Counting events"));
    assertThat(student.model.modes().get().isSolving()).isFalse();
    proceedTo(topic, Part.PRACTISE);

    student.until(() -> student.model.modes().get().isSolving());
    assertThat(practice.attemptProperty().get().boxes().textProperty(0).get()).isEqualTo("1");
  }

  @Test
  void forgettingAsksFirstAndLeavesNothingOfTheStudent() throws IOException {
    study.open(MERGING, Part.WATCH);
    student.watch(MERGING);
    study.proceed();
    student.take(Effort.RIGHT);
    study.proceed();
    student.solve(/* errs= */ false);
    var before = student.model.settings().activity();
    var question = student.model.gate().confirmation();

    study.askToForget();
    question.dismiss();
    assertThat(student.model.settings().activity()).isEqualTo(before);
    study.askToForget();
    question.confirm();

    student.until(() -> student.lessons.viewProperty().get() instanceof View.Choice);
    assertThat(student.model.settings().activity())
        .usingRecursiveComparison()
        .ignoringFields("followedHints", "study.tab")
        .isEqualTo(LabSettings.Activity.NONE);
    assertThat(student.lessons.practice().attemptProperty().get()).isNull();
    assertThat(student.plan().next())
        .isEqualTo(new Next.InTopic(Course.TOPICS.getFirst(), Part.WATCH));
  }
}
