package hearsay.teach.lesson.grade;

import static hearsay.teach.lesson.grade.ProgressFiles.attempt;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Homework.Variants;
import hearsay.teach.lesson.grade.SavedProgress.Attempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Grades one lesson from a progress file, and from answers to another wording of it.
class BestAttemptTest {
  private static final Texts TEXTS = Texts.of(Homework.class);
  private static final Lesson QUIZ = Quiz.lesson(0);
  private static final Variants REWORDED = changed("What is the total?", "What is the sum?");
  private static final Variants REVISED = changed("add 1 at n1", "add 2 at n1");

  @TempDir private Path folder;

  private List<String> warnings = List.of();

  private static Variants changed(String from, String to) {
    return seed ->
        LessonFile.read(Quiz.YAML.replace(from, to), "quiz.yaml", seed).lesson().orElseThrow();
  }

  private List<Criterion> marks(Homework homework, Attempt... attempts) throws IOException {
    Files.writeString(folder.resolve("a.txt"), ProgressFiles.of("Al", "nnn", attempts).text());
    return marksOfFolder(homework);
  }

  private List<Criterion> marksOfFolder(Homework homework) throws IOException {
    try (homework) {
      var grades = homework.mark(folder);
      warnings = homework.warnings();
      assertThat(grades).hasSize(1);
      return grades.getFirst().criteria();
    }
  }

  /// Writes `+` for met, `x` for wrong, `-` for unanswered and `?` for check by hand.
  private static String brief(List<Criterion> marks) {
    return marks.stream().map(it -> "" + "+x-?".charAt(it.status().ordinal())).collect(joining());
  }

  @ParameterizedTest
  @CsvSource({
    "- 5 T 6, +++",
    "- 5, +--",
    "- 4/5 T 1/6|- 5 T 6|- 5, +++",
    "- 5|- 4/5 T 6, x++",
    "- 5 T|- 4/5 T 1/6, ++-",
    "- 4/5 T 6|- 5 T 1/6, x++"
  })
  void attemptWithTheMostPointsCountsAndThenTheMostRecent(String pages, String expected)
      throws IOException {
    var attempts = Stream.of(pages.split("\\|", -1)).map(it -> attempt(QUIZ, 0, it));

    assertThat(brief(marks(new Homework(Quiz::lesson), attempts.toArray(Attempt[]::new))))
        .isEqualTo(expected);
    assertThat(warnings).isEmpty();
  }

  @Test
  void eachAttemptIsGradedInItsOwnVariant() throws IOException {
    var best = attempt(Quiz.lesson(2), 2, "- 7 T 8");

    assertThat(brief(marks(new Homework(Quiz::lesson), attempt(QUIZ, 0, "- 5"), best)))
        .isEqualTo("+++");
  }

  @Test
  void otherLessonsAreIgnoredWithoutAWord() throws IOException {
    var other = attempt(changed("id: quiz", "id: other").of(0), 0, "- 5 T 6");

    assertThat(marks(new Homework(Quiz::lesson), other))
        .map(Criterion::comment)
        .hasSize(3)
        .containsOnly(TEXTS.get("progress.untaken"));
    assertThat(warnings).isEmpty();
  }

  @Test
  void bundledLessonIsNotTakenForATeachersFileWithItsId() throws IOException {
    var bundled = attempt(BundledVersions.of("corner").getLast().of(0), 0, "T");

    assertThat(brief(marks(new Homework(changed("id: quiz", "id: corner")), bundled)))
        .isEqualTo("---");
  }

  @Test
  void unknownVersionCountsOnlyIfThereIsNoOther() throws IOException {
    var unknown = attempt(REVISED.of(0), 0, "- 5 T 7");

    assertThat(brief(marks(new Homework(Quiz::lesson), unknown))).isEqualTo("???");
    assertThat(brief(marks(new Homework(Quiz::lesson), unknown, attempt(QUIZ, 0, "- 5"))))
        .isEqualTo("+--");
    assertThat(warnings).containsExactly(TEXTS.get("progress.better", "a.txt"));
  }

  @Test
  void versionsAreComparedByTheShareOfTheirPoints() throws IOException {
    var task = Quiz.YAML.substring(Quiz.YAML.indexOf("  - say: Add"), Quiz.YAML.indexOf("claims"));
    var shorter = changed(task, "");
    var homework = Homework.ofLatest(List.of(shorter, Quiz::lesson));

    var marks = marks(homework, attempt(QUIZ, 0, "- 5 T 1/6"), attempt(shorter.of(0), 0, "- 5"));

    assertThat(brief(marks)).isEqualTo("+");
    assertThat(warnings).containsExactly(TEXTS.get("version.other", "a.txt", 1, 2));
  }

  @Test
  void correctedWordingKeepsTheMarksInEitherDirection() throws IOException {
    assertThat(brief(marks(new Homework(REWORDED), attempt(QUIZ, 0, "- 5 T 1/6"))))
        .isEqualTo("++x");
    assertThat(warnings).containsExactly(TEXTS.get("version.reworded", "a.txt"));

    attempt(REWORDED.of(0), 0, "- 5 T 1/6").answers().save(folder.resolve("a.txt"), "");

    assertThat(brief(marksOfFolder(new Homework(Quiz::lesson)))).isEqualTo("++x");
    assertThat(warnings).containsExactly(TEXTS.get("version.reworded", "a.txt"));
    assertThat(brief(marksOfFolder(new Homework(REVISED)))).isEqualTo("???");
  }

  @Test
  void pageThatAReviewCorrectedIsMetAndMakesItsAttemptTheBest() throws IOException {
    var reviewed = attempt(QUIZ, 0, "- 4/5 T 1/6").answers().corrected(page -> page == 2);

    var marks =
        marks(new Homework(Quiz::lesson), attempt(QUIZ, 0, "- 5"), new Attempt(reviewed, ""));

    assertThat(brief(marks)).isEqualTo("++x");
  }
}
