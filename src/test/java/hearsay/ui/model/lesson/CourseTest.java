package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.teach.course.Course;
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
