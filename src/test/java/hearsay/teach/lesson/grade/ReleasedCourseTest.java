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
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A lesson whose marks can differ from its released version needs an entry in [RevisedLessons].
@Tag("long")
class ReleasedCourseTest {
  private static final Path RELEASED = Path.of("src/test/resources/hearsay/released");

  @ParameterizedTest
  @ValueSource(strings = {"c486eb53", "e1b6e21c", "d2558802", "0743e595", "73a83074", "33c1c0d5e"})
  void builtInLessonsAreGradedAsInTheRelease(String release) throws IOException {
    compare(
        release, (released, current) -> assertThat(graded(current)).isEqualTo(graded(released)));
  }

  /// With a hash that does not fit, every saved answer to the lesson has to be checked by hand.
  @ParameterizedTest
  @ValueSource(strings = {"e1b6e21c", "d2558802", "0743e595", "73a83074", "33c1c0d5e"})
  void builtInLessonsAcceptAnswersSavedWithTheRelease(String release) throws IOException {
    compare(
        release,
        (released, current) ->
            assertThat(RevisedLessons.fits(LessonHash.of(released), current)).isTrue());
  }

  private static void compare(String release, BiConsumer<Lesson, Lesson> check) throws IOException {
    var library = LessonLibrary.open();
    try (var files = Files.list(RELEASED.resolve(release).resolve("lessons"))) {
      assertThat(files.toList())
          .isNotEmpty()
          .allSatisfy(
              file -> {
                var released = LessonFile.read(file, 1).lesson().orElseThrow();
                var current = library.find(released.id(), 1).orElseThrow().lesson().orElseThrow();
                check.accept(released, current);
              });
    }
  }

  private static List<Object> graded(Lesson lesson) {
    var parts = new ArrayList<Object>(List.of(lesson.setup()));
    for (var page : lesson.pages()) {
      // The size of the clock errors in this lesson decides no answer.
      var isSkewLesson = lesson.id().equals("wrong-clock");
      parts.add(page.commands().map(it -> isSkewLesson ? it.getClass() : it).toList());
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
