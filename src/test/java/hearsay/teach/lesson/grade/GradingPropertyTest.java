package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.grade.Grade.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Grades generated classes whose names, `Seed:` lines and folder layouts are random.
@Tag("long")
class GradingPropertyTest {
  private static final int CLASSES = 40;
  private static final int STUDENTS = 6;
  private static final List<String> SYLLABLES =
      List.of("an", "be", "Jö", "şı", "ß", "李", "ko", "-", " ", "'", "7", "20");
  private static final List<String> WORDS =
      List.of(
          "lab", "Blatt_3", "answers", "attempt_2026-05-04", "Kim, Ben", "file(s)", "1", "anna");
  private static final List<String> SEED_LINES =
      List.of(
          "",
          "",
          "Seed: #",
          "Seed: #.",
          "**Seed:** #",
          "Seed: `#`",
          "Seed: --seed #",
          "Seed: #    my name",
          "Seed: I used #",
          "Seed: 1\nSeed: #",
          "My seed is #");

  private final long seed = Long.getLong("seed", System.nanoTime());
  private final Random random = new Random(seed);

  @TempDir private Path directory;

  @Test
  void correctAnswerIsNeverWrongAndEveryStudentHasOneRow() throws IOException {
    try (var homework = new Homework(Quiz::lesson)) {
      for (int round = 0; round < CLASSES; round++) {
        var marks = marks(homework, round, 0);

        assertThat(marks)
            .as("-Dseed=%d", seed)
            .hasSize(STUDENTS)
            .isSubsetOf(Status.MET, Status.CHECK_BY_HAND);
      }
    }
  }

  @Test
  void answerThatFitsNoVariantIsAlwaysWrong() throws IOException {
    try (var homework = new Homework(Quiz::lesson)) {
      for (int round = 0; round < CLASSES; round++) {
        var marks = marks(homework, round, 10);

        assertThat(marks).as("-Dseed=%d", seed).hasSize(STUDENTS).containsOnly(Status.WRONG);
      }
    }
  }

  /// Returns the marks for page 2 of a class whose answers are all too high by `error`.
  private List<Status> marks(Homework homework, int round, int error) throws IOException {
    var root = directory.resolve("class" + round);
    for (int student = 0; student < STUDENTS; student++) {
      var name = pick(List.of("a", "M", "4")) + pick(SYLLABLES) + pick(SYLLABLES) + student;
      var file = root.resolve(path(name, student));
      Files.createDirectories(file.getParent());
      Files.writeString(
          file,
          (random.nextBoolean() ? "Student: " + name + "\n" : "")
              + pick(SEED_LINES).replace("#", name)
              + "\n2: "
              + (Quiz.answer(name) + error));
      Files.writeString(
          file.resolveSibling(pick(WORDS) + " receipt.txt"),
          pick(List.of("20260504101530", "Name: " + name + "\nDate: 4 May, 10:15", "Seed:\n2:")));
    }
    return homework.mark(root).stream().map(grade -> grade.criteria().getFirst().status()).toList();
  }

  /// Returns a unique path, which may or may not contain the student's name.
  private String path(String name, int student) {
    var own = pick(List.of(name.replaceAll("\\P{ASCII}", "x"), "upload" + student));
    var path = new StringBuilder();
    int parts = 1 + random.nextInt(5);
    int ownPart = random.nextInt(parts);
    for (int part = 0; part < parts; part++) {
      path.append(part == 0 ? "" : pick(List.of("/", "_", " ", "_12_3456_")))
          .append(part == ownPart ? own : pick(WORDS));
    }
    return path + ".txt";
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
