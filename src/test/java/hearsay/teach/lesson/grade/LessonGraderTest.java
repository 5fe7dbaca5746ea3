package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Homework.Variants;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class LessonGraderTest {
  private static final Texts TEXTS = Texts.of(Homework.class);
  private static final Path SAVED =
      Path.of("src/test/resources/hearsay/released/e1b6e21c/answers.txt");

  @TempDir private Path folder;

  /// Makes a lesson from one word for each page: `-` to read, `T` for a task, `B` for a choice
  /// whose second option is right, or the answer to a number question.
  private static Variants version(String pages) {
    var yaml = new StringBuilder("format: 1\nid: sums\ntitle: Sums\nminutes: 1\nidea: Add.\n");
    yaml.append("needs: {nodes: 1}\nsteps:\n");
    for (var page : pages.split(" ", -1)) {
      yaml.append("  - say: Look.\n")
          .append(
              switch (page) {
                case "-" -> "";
                case "T" -> "    turn: {goal: total > 0, solution: add 1 at n1}\n";
                case "B" ->
                    """
                        ask:
                          form: choice
                          options:
                            - {text: Some, right: total > 0, because: Some.}
                            - {text: Nothing, right: total = 0, because: Nothing.}
                          reveal: {say: So.}
                    """;
                default ->
                    "    ask: {form: number, answer: total + " + page + ", reveal: {say: So.}}\n";
              });
    }
    return seed -> read(yaml.toString(), seed);
  }

  private static Lesson read(String yaml, long seed) {
    var result = LessonFile.read(yaml, "lesson.yaml", seed);
    return result.lesson().orElseThrow(() -> new AssertionError(result.problems()));
  }

  private static List<Criterion> marks(Homework homework, Path file) throws IOException {
    try (homework) {
      return homework.mark(file).getFirst().criteria();
    }
  }

  /// Writes a mark as its page and `+` for met, `x` for wrong, `-` for unanswered or `?`.
  private static String brief(List<Criterion> marks) {
    return marks.stream()
        .map(it -> it.name().replace("page ", "") + "+x-?".charAt(it.status().ordinal()))
        .collect(joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    // A page that was no question shows the current version, even if every answer is wrong.
    "- 5 -, - 6 7, 2: 6|3: 7, 2+ 3+",
    "- 5 -, - 6 7, 2: 5|3: 9, 2? 3?",
    "- 5 -, - 6 7, 2: 9|3: 9, 2x 3x",
    "- 5 -, - 6 7, 3: 9, 2- 3x",
    "- 5 T, - 6 7, 2: 6|3: done, 2? 3?",
    "- 5 -, - 6 7, 2: 5, 2? 3?",
    // So do two answers that fit it better, but one can be chance.
    "B B, 6 7, 1: 8|2: 9, 1x 2x",
    "B B, 6 7, 1: B|2: A, 1? 2?",
    "4 5 8, 6 7 9, 1: 6|2: 7|3: 1, 1+ 2+ 3x",
    "4 5 8, 6 7 9, 1: 6|2: 1|3: 1, 1? 2x 3x",
    "4 5 8, 6 7 9, 1: 6|2: 7|3: 8, 1? 2? 3?",
    // Marks that are the same in both versions are safe.
    "4 5, 4 5, 1: 4|2: 6, 1+ 2x",
    "4 5 8, 4 5, 1: 4|2: 6|3: 8, 1+ 2x 3?",
    "- - 8, 4, 3: 8, 1? 3?"
  })
  void typedAnswersKeepOnlyMarksThatNoEarlierVersionContradicts(
      String earlier, String current, String lines, String expected) throws IOException {
    var file = Files.writeString(folder.resolve("ana.txt"), lines.replace('|', '\n'));

    var marks = marks(Homework.ofLatest(List.of(version(earlier), version(current))), file);

    assertThat(brief(marks)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"T -, true, 1+", "- T, true, 2+", "T -, false, 2? 1?", "- T, false, 2? 1?"})
  void recordingIsMarkedWithTheVersionThatItNames(String pages, boolean isStamped, String expected)
      throws IOException {
    var lesson = version(pages).of(1);
    var session = new Recording(LessonRun.record(lesson, 1, _ -> {}), List.of(), Map.of(), 0);
    var file = folder.resolve("ana.hearsay");
    RecordingFile.write(
        file, isStamped ? LessonStamp.of(lesson, 1).addTo(session) : session, _ -> {});

    var marks = marks(Homework.ofLatest(List.of(version("T -"), version("- T"))), file);

    assertThat(brief(marks)).isEqualTo(expected);
  }

  @Test
  void savedAnswersOfAnEarlierVersionAreMarkedWithItAndReported() throws IOException {
    Variants earlier = seed -> ReleasedLessons.of("merge-maximum", seed);
    Variants current = seed -> ReleasedLessons.of("merge-maximum", seed + 1);
    var homework = Homework.ofLatest(List.of(earlier, current));

    assertThat(brief(marks(homework, SAVED))).isEqualTo("3+ 4x");
    assertThat(homework.warnings())
        .containsExactly(TEXTS.get("version.other", "answers.txt", 1, 2));
  }

  @Test
  void teachersOwnLessonUnderABundledIdHasNoOtherVersions() throws IOException {
    var own = version("1 2 3 4 5 6 7 8").of(1);
    var changed = ReleasedLessons.of("merge-maximum").with(own.setup(), own.pages());

    assertThat(marks(new Homework(_ -> changed), SAVED))
        .containsExactly(
            Criterion.byHand("page 3", TEXTS.get("saved.revised", "correct")),
            Criterion.byHand("page 4", TEXTS.get("saved.revised", "wrong")));
  }
}
