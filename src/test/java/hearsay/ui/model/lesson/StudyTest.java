package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.practice.Difficulty;
import hearsay.ui.model.lesson.CourseStudent.Effort;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.StudyPlan.Next;
import hearsay.ui.model.work.Entry.Fact;
import java.io.IOException;
import java.util.ArrayList;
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
  void onlyTheMissedQuestionReturnsLaterWithOtherNumbers() throws IOException {
    study.open(MERGING, Part.TRY);
    var said = new ArrayList<String>();
    student.model.announcer().lineProperty().subscribe((_, line) -> said.add(line));
    var first = student.take(Effort.ONE_MISTAKE);
    student.until(() -> said.stream().anyMatch(it -> it.contains(study.describe(MERGING))));
    for (boolean errs : new boolean[] {true, false, true, false, false}) {
      proceedTo(MERGING, Part.PRACTISE);
      student.solve(errs);
      assertThat(student.study.practice().difficulty()).isEqualTo(Difficulty.EASY);
    }

    assertThat(student.plan().next()).isEqualTo(new Next.Review(MERGING));
    study.proceed();
    var second = student.take(Effort.ONE_MISTAKE);
    assertThat(second).singleElement().isNotEqualTo(first.getFirst());
    proceedTo(Course.TOPICS.get(3), Part.WATCH);
    var lamport = Course.withId("lamport").orElseThrow();
    study.open(lamport, Part.TRY);
    student.take(Effort.RIGHT);

    assertThat(student.plan().next()).isEqualTo(new Next.Review(MERGING));
    study.proceed();
    assertThat(student.take(Effort.RIGHT)).singleElement().isNotEqualTo(second.getFirst());
    assertThat(student.plan().of(MERGING).isReady()).isTrue();
    assertThat(student.plan().next())
        .as("back from the review")
        .isEqualTo(new Next.InTopic(lamport, Part.PRACTISE));
    assertThat(study.progress("Ada").attempts())
        .as("a review is handed in with its attempt")
        .extracting(it -> it.answers().lesson() + " " + it.answers().points())
        .hasSize(2)
        .contains(MERGING.lesson() + " " + first.size());

    study.open(MERGING, Part.PRACTISE);
    student.until(() -> student.study.practice().attemptProperty().get() != null);
    student.study.practice().another();
    student.solve(/* errs= */ true);
    assertThat(student.plan().of(MERGING).isReady()).as("after a later mistake").isTrue();
  }

  @Test
  void neitherALookAtAnotherPartNorFreePracticeChangesWhereContinueLeads() {
    var second = Course.TOPICS.get(1);
    var lamport = Course.withId("lamport").orElseThrow();
    study.open(second, Part.WATCH);
    student.watch(second);
    var next = new Next.InTopic(second, Part.TRY);

    for (var part : lamport.parts()) {
      study.open(lamport, part);
      student.until(() -> !study.practice().isLoading());
      assertThat(student.plan().next()).as("after %s", part).isEqualTo(next);
    }
    study.open(lamport, Part.WATCH);
    student.model.work().add(new Fact(Fact.Kind.WATCHED, lamport.scenes().getFirst().id()));
    student.lessons.opener().resume("corner");
    student.until(() -> student.lessons.isPlaying());
    assertThat(student.plan().next()).isEqualTo(next);
    study.practice().open();
    student.solve(/* errs= */ false);

    assertThat(student.plan().next()).isEqualTo(next);
  }

  @Test
  void hintCostsNoPointButIsHelp() throws IOException {
    student.lessons.opener().resume("corner");
    student.take(Effort.HINTS);
    var best = study.work().bestScore("corner").orElseThrow();
    assertThat(best.points()).isEqualTo(best.total());
    assertThat(study.work().hasPassed("corner")).isFalse();

    student.lessons.opener().restart();
    student.take(Effort.RIGHT);
    assertThat(study.work().hasPassed("corner")).isTrue();
  }

  @Test
  void watchingAProblemIsHelpOnlyBeforeItIsSolved() {
    var practice = student.study.practice();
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
    var practice = student.study.practice();
    student.model.work().add(new Fact(Fact.Kind.PRACTISED, topic.id()));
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
    var before = study.work().entries();
    var question = student.model.gate().confirmation();

    study.askToForget();
    question.dismiss();
    assertThat(study.work().entries()).isEqualTo(before);
    study.askToForget();
    question.confirm();

    student.until(() -> student.lessons.viewProperty().get() instanceof View.Choice);
    assertThat(study.work().entries()).isEmpty();
    assertThat(student.study.practice().attemptProperty().get()).isNull();
    assertThat(student.plan().next())
        .isEqualTo(new Next.InTopic(Course.TOPICS.getFirst(), Part.WATCH));
  }
}
