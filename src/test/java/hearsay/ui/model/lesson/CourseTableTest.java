package hearsay.ui.model.lesson;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Ties the table in `docs/course.md` to the course.
@Tag("long")
class CourseTableTest {
  private final LessonLibrary library = LessonLibrary.open();

  @Test
  void everyUnitHasItsTitleDurationAndLessons() throws IOException {
    var page = Files.readString(Path.of("docs/course.md"));

    assertThat(Course.UNITS).allSatisfy(unit -> assertThat(page).contains(row(unit)));
  }

  @Test
  void theReadmeGivesTheNumberOfLessons() throws IOException {
    int count = Course.UNITS.stream().mapToInt(unit -> unit.lessons().size()).sum();

    assertThat(Files.readString(Path.of("README.md"))).contains(" " + count + " lessons");
  }

  private String row(Course.Unit unit) {
    var title = Language.inEnglish(unit::heading).replaceFirst("Unit (\\d+):", "$1.");
    int minutes = unit.lessons().stream().mapToInt(id -> lesson(id).minutes()).sum();
    var lessons =
        unit.lessons().stream()
            .map(
                id ->
                    "*"
                        + lesson(id).title().in("en")
                        + "*"
                        + (Course.CORE.contains(id) ? " ★" : ""))
            .collect(joining(" · "));
    return "| %s | %d | %s |".formatted(title, minutes, lessons);
  }

  private Lesson lesson(String id) {
    return library.find(id, 1).flatMap(read -> read.lesson()).orElseThrow();
  }
}
