package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.shell.LabOnScreen;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Presses the *Continue* button at the end of each part.
@Tag("long")
class StudyOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final Student student = new Student(lab);

  @Test
  void continueLeadsFromTheScenesToTheLessonAndAfterSkipsToItsFirstPageAgain() {
    var topic = Course.withId("lost-updates").orElseThrow();
    lab.run(student.lessons()::choose);
    student.press("#watch-" + topic.id());

    lab.until(
        () -> {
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

    var study = student.lessons().study();
    assertThat(lab.text("#lessonStanding"))
        .isEqualTo(lab.onFx(() -> study.describe(topic, Part.TRY)));
    assertThat(lab.isShown(".lesson-score .lesson-tick")).isFalse();
    student.press("#lessonContinue");
    student.until(now -> now.shownPage() == 0);
    assertThat(student.playing().lesson().id()).isEqualTo(topic.lesson());
    assertThat(student.playing().lesson()).as("new numbers").isNotEqualTo(first);
  }

  @Test
  void continueLeadsFromTheSecondProblemToTheNextTopic() {
    var topic = Course.withId("merging").orElseThrow();
    var practice = student.lessons().practice();
    lab.run(() -> lab.viewModel().activity().changeStudy(it -> it.withPassed(topic.lesson())));
    lab.run(student.lessons()::choose);
    student.press("#practise-" + topic.id());

    for (int problem = 0; problem < 2; problem++) {
      lab.until(() -> lab.isShown("#practice-scene") && !lab.isShown("#practice-continue"));
      lab.run(
          () -> {
            var boxes = practice.attemptProperty().get().boxes();
            var answers = boxes.exercise().boxes();
            for (int box = 0; box < answers.size(); box++) {
              boxes.textProperty(box).set(answers.get(box).answer().text());
            }
          });
      student.press("#practice-check");
      student.press("#practice-continue");
    }

    var next = Course.TOPICS.get(Course.TOPICS.indexOf(topic) + 1).scenes().getFirst();
    lab.until(() -> lab.viewModel().timeline().run().scene().title().equals(next.title()));
    lab.click("#lessons");
    lab.until(() -> student.lessons().viewProperty().get() instanceof View.Choice);
    assertThat(lab.isShown("#topic-" + topic.id() + " .topic-ready")).isTrue();
  }
}
