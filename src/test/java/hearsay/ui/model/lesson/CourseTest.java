package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.LessonDriver;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CourseTest {
  @Test
  void containsEveryBuiltInLessonOnceWithAShortSummary() {
    assertThat(Course.LESSONS)
        .containsExactlyInAnyOrderElementsOf(LessonLibrary.open().ids())
        .allSatisfy(id -> assertThat(Course.summary(id)).hasSizeBetween(10, 45));
  }

  @Test
  void numbersAndOrderContinueAcrossUnits() {
    assertThat(Course.number("same-version")).contains("1.3");
    assertThat(Course.after("same-version").flatMap(Course::number)).contains("2.1");
    assertThat(Course.after(Course.LESSONS.getLast())).isEmpty();
    assertThat(Course.after("my-lesson")).isEmpty();
  }

  @Test
  void skippingThroughALessonCompletesItAndLeadsToTheNext() throws IOException {
    try (var user = new LessonDriver("one-click")) {
      user.skipTo(1);
      assertThat(user.lessons.bestScore("one-click")).isEmpty();
      user.skipTo(user.view().lesson().pages().size());

      user.lessons.startNextLesson();
      user.until(() -> user.lessons.isPlaying() && user.view().lesson().id().equals("two-at-once"));
      user.lessons.close();

      assertThat(user.lessons.completed()).containsExactly("one-click");
      assertThat(user.lessons.bestScore("one-click").orElseThrow().points()).isZero();
      assertThat(user.lessons.nextLesson()).contains("two-at-once");
    }
  }

  @Test
  @Tag("long")
  void changingBetweenOperationsAndStatesKeepsTheLessonsNodes() throws IOException {
    try (var user = new LessonDriver("just-send-it")) {
      user.skipTo(3);

      assertThat(user.lessons.cluster().rule()).isEqualTo(Rule.PN);
      assertThat(user.lessons.cluster().nodes()).hasSize(3);
      assertThat(user.lessons.cluster().isManual()).isTrue();
    }
  }

  @Test
  void decrementsPointsAtTheEntryWithoutShowingTheAnswer() throws IOException {
    try (var user = new LessonDriver("decrements")) {
      user.skipTo(2);
      assertThat(new ShownPage(user.view()).highlightedEntries()).containsExactly("n1");
      var shown =
          user.lessons.cluster().running().stream()
              .map(node -> node.state().asCounter().value())
              .toList();

      user.lessons.reveal();
      user.until(() -> user.progress().hasNext());

      assertThat(shown).hasSize(2).noneMatch(it -> user.holds(Expression.parse("total = " + it)));
    }
  }
}
