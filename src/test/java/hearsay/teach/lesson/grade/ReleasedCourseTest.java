package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A lesson whose marks can differ from its released version needs an entry in [RevisedLessons].
class ReleasedCourseTest {
  private static final Path RELEASED =
      Path.of("src/test/resources/hearsay/released/c486eb53/lessons");

  @Test
  void builtInLessonsAreGradedAsInTheLastRelease() throws IOException {
    var library = LessonLibrary.open();
    try (var files = Files.list(RELEASED)) {
      assertThat(files.toList())
          .isNotEmpty()
          .allSatisfy(
              file -> {
                var released = LessonFile.read(file, 1).lesson().orElseThrow();
                var current = library.find(released.id(), 1).orElseThrow().lesson().orElseThrow();
                assertThat(graded(current)).isEqualTo(graded(released));
              });
    }
  }

  private static List<Object> graded(Lesson lesson) {
    var parts = new ArrayList<Object>(List.of(lesson.setup()));
    for (var page : lesson.pages()) {
      parts.add(page.commands().toList());
      parts.add(page.ready());
      switch (page.task()) {
        case Task.Read _ -> {}
        case Task.Turn turn -> parts.add(turn.goal());
        case Task.Question question ->
            parts.addAll(List.of(question.answer(), question.reveal().ready()));
      }
    }
    lesson.claims().forEach(claim -> parts.add(claim.condition()));
    return parts;
  }
}
