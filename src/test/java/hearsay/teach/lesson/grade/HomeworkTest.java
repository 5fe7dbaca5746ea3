package hearsay.teach.lesson.grade;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.GRADE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.CsvLine;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeworkTest {
  /// Anna's and Bob's variants differ.
  private static final String LESSON =
      """
      format: 1
      id: homework
      title: {en: Homework}
      minutes: 1
      idea: {en: All counts.}
      needs: {nodes: 2}
      vary: {many: [5, 7]}
      steps:
        - say: {en: "n1 counts {many}."}
          ask:
            form: number
            answer: value(n2)
            reveal: {do: ["add {many} at n1"], until: "value(n2) = {many}", say: {en: So.}}
        - say: {en: Which node said it first?}
          ask: {form: node, answer: lowest(0 - value(every)), reveal: {say: {en: The first.}}}
        - say: {en: Count on.}
          turn: {goal: "total > {many}", solution: add 1 at n2}
      claims:
        - {id: all-count, says: {en: All counts.}, holds: value(every) = total}
      """;

  @TempDir private Path directory;

  private static Lesson lesson(long seed) {
    return LessonFile.read(LESSON, "homework.yaml", seed).lesson().orElseThrow();
  }

  private static int many(String student) {
    return lesson(StudentSeed.of(student)).pages().getFirst().text().in("en").contains("5") ? 5 : 7;
  }

  private List<Grade> mark() throws IOException {
    try (var homework = new Homework(HomeworkTest::lesson)) {
      return homework.mark(directory);
    }
  }

  private void record(String student, Story story) throws IOException {
    var journal = new Journal(() -> 0);
    story.entries().forEach(entry -> journal.append(entry.event()));
    RecordingFile.write(
        directory.resolve(student + ".hearsay"),
        StudentSeed.label(new Recording(journal, List.of(), Map.of(), 0), student),
        part -> {});
  }

  @Test
  void answersAreMarkedByWhatTheClusterSaysInTheStudentsOwnVariant() throws IOException {
    assertThat(many("anna")).isNotEqualTo(many("bob"));
    var answers = "My answers\n1: %d\npage 2: n1\n".formatted(many("anna"));
    Files.writeString(directory.resolve("anna.txt"), answers);
    Files.writeString(directory.resolve("bob.txt"), "Seed: bob\n" + answers);
    Files.writeString(directory.resolve("cleo.txt"), "2: n2");
    Files.writeString(directory.resolve("notes.md"), "1: 5");

    assertThat(mark().stream().map(Grade::cells).map(CsvLine::of))
        .containsExactly(
            "anna,2 of 2,page 1; page 2,,,\r\n",
            "bob,1 of 2,page 1; page 2,page 1,\"page 1: %s\",\r\n"
                .formatted(GRADE.text("wrong", many("bob"), many("anna"))),
            "cleo,0 of 2,page 1; page 2,page 1; page 2,"
                + "\"page 1: %s; page 2: %s\",\r\n"
                    .formatted(GRADE.text("unanswered"), GRADE.text("wrong", "n1", "n2")));
  }

  @Test
  void sessionIsMarkedByTheGoalsThatItReachedWhateverElseWasDone() throws IOException {
    var story = Story.of(Rule.PN, "n1", "n2");
    story.click("n1", many("anna")).tell("n1", "n2").click("n2", 4).tell("n2", "n1");
    record("anna", story.click("n1", 1));
    record("bob", Story.of(Rule.PN, "n1", "n2").click("n1", many("bob")));

    assertThat(mark())
        .containsExactly(
            new Grade(
                "anna",
                List.of(new Grade.Criterion("page 3", ""), new Grade.Criterion("all-count", "")),
                ""),
            new Grade(
                "bob",
                List.of(
                    new Grade.Criterion("page 3", "not reached"),
                    new Grade.Criterion("all-count", "not reached")),
                ""));
  }

  @Test
  void fileThatCannotBeReadIsLackingAndTheOthersAreMarked() throws IOException {
    Files.writeString(directory.resolve("anna.hearsay"), "{");
    Files.writeString(directory.resolve("anna.txt"), "2: n1");

    assertThat(mark()).singleElement().extracting(Grade::criteria).asList().hasSize(3);
  }

  @Test
  void fileThatIsNoAnswersFileAtAllCostsNobodyElseTheirMarks() throws IOException {
    try (var huge = new RandomAccessFile(directory.resolve("anna.txt").toFile(), "rw")) {
      huge.setLength(3L << 30); // has no blocks on disk
    }
    Files.write(directory.resolve("bob.txt"), new byte[] {'1', ':', 0, 0, 0, 1});
    Files.writeString(directory.resolve("CLEO.TXT"), "PAGE 2: N1");

    var grades = mark();

    assertThat(grades).map(Grade::student).containsExactly("anna", "bob", "CLEO");
    assertThat(CsvLine.of(grades.getLast().cells()))
        .isEqualTo(
            "CLEO,1 of 2,page 1; page 2,page 1,page 1: " + GRADE.text("unanswered") + ",\r\n");
    assertThat(grades.subList(0, 2))
        .flatMap(Grade::criteria)
        .hasSize(2)
        .allMatch(Grade.Criterion::needsCheck);
  }

  @Test
  void seedFollowsFromTheNameHoweverItIsSpelt() {
    assertThat(StudentSeed.of(" Zoë ")).isEqualTo(StudentSeed.of("zoe\u0308"));
    assertThat(StudentSeed.of("anna")).isEqualTo(559_726_263L);
  }

  @Test
  @Tag("long")
  void nobodyIsMarkedByALessonThatFailsItself() throws IOException {
    Files.writeString(directory.resolve("anna.txt"), "2: n1");
    var broken = LESSON.replace("total > {many}", "total < 0");

    try (var homework =
        new Homework(seed -> LessonFile.read(broken, "x.yaml", seed).lesson().orElseThrow())) {
      assertThatThrownBy(() -> homework.mark(directory))
          .isInstanceOf(IOException.class)
          .hasMessageFindingMatch(GRADE.pattern("variant.fails", ANY));
    }
  }
}
