package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.TextFile;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The sample's author clicked twice on page 3, so page 4 differs from the model solution.
class SavedAnswersTest {
  private static final Texts TEXTS = Texts.of(Homework.class);
  private static final Homework HOMEWORK = new Homework(Quiz::lesson);

  @TempDir private Path directory;

  @AfterAll
  static void close() {
    HOMEWORK.close();
  }

  private static String sample() throws IOException {
    try (var in = SavedAnswersTest.class.getResourceAsStream("/hearsay/answers/format-1.txt")) {
      return new String(in.readAllBytes(), UTF_8).replace("\r", "");
    }
  }

  private static String rows(Path source) throws IOException {
    return HOMEWORK.mark(source).stream()
        .map(grade -> grade.student() + "=" + marks(grade))
        .collect(joining(";"));
  }

  private static String marks(Grade grade) {
    return grade.criteria().stream().map(each -> each.status().name()).collect(joining(" "));
  }

  @Test
  void storedSampleIsReadWhole() throws IOException {
    var saved = SavedAnswers.parse(sample());

    assertThat(saved.hash()).isEqualTo(LessonHash.of(Quiz.lesson(saved.seed())));
    assertThat(saved.text("anna")).isEqualTo(sample());
  }

  @ParameterizedTest
  @CsvSource({
    "upload, UTF-8, false",
    "bob/answers.txt, UTF-8, true",
    "a/b/.hidden.pdf, UTF-16LE, true",
    "x.hearsay, UTF-16BE, true",
    "x.zip, UTF-8, false"
  })
  void isRecognisedUnderAnyNameAndInAnyEncoding(String name, Charset charset, boolean hasMark)
      throws IOException {
    var bytes = ((hasMark ? "\uFEFF" : "") + sample().replace("\n", " \r\n")).getBytes(charset);
    var file = directory.resolve("class").resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
    var archive = directory.resolve("class.zip");
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      zip.setLevel(0);
      zip.putNextEntry(new ZipEntry(name));
      zip.write(bytes);
    }

    for (var source : new Path[] {file, directory.resolve("class"), archive}) {
      assertThat(rows(source)).isEqualTo("Jörg Müller=MET MET MET");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          Outcome: 5|Result: correct @ Outcome: 6|Result: wrong @ WRONG MET MET
          Outcome: 5|Result: correct @ Result: not revealed @ MET MET MET
          Outcome: 7|Result: correct @ Result: not revealed @ MET MET CHECK_BY_HAND
          Result: done|Help: none @ Result: not done|Help: Show me @ MET WRONG MET
          Result: done|Help: none @ Result: done|Help: Skip @ MET CHECK_BY_HAND MET
          Answer: 5 @ Answer: 6 @ CHECK_BY_HAND MET MET
          : 5| @ : 6| @ CHECK_BY_HAND MET MET
          Page 4|Answer: 7|Outcome: 7|Result: correct|Help: none @ '' @ MET MET CHECK_BY_HAND
          hash: @ hash: 0 @ CHECK_BY_HAND CHECK_BY_HAND CHECK_BY_HAND
          Lesson: quiz @ '' @ CHECK_BY_HAND
          Lesson hash: @ Hash: @ CHECK_BY_HAND
          format 1 @ format 2 @ CHECK_BY_HAND
          Result: done @ Result: fine @ CHECK_BY_HAND
          Page 4 @ Page 2 @ CHECK_BY_HAND
          """)
  void markIsTheVerdictThatTheStudentSawUnlessTheFileIsInDoubt(String from, String to, String marks)
      throws IOException {
    var text = sample().replace(from.replace('|', '\n'), to.replace('|', '\n'));
    var file = Files.writeString(directory.resolve("a.txt"), text);

    assertThat(marks(HOMEWORK.mark(file).getFirst())).isEqualTo(marks);
  }

  @ParameterizedTest
  @CsvSource({"Skip, saved.skipped", "none, unanswered"})
  void skippedQuestionIsToldFromAnUnansweredOne(String help, String key) throws IOException {
    var text =
        sample()
            .replace(
                "Answer: 7\nOutcome: 7\nResult: correct\nHelp: none",
                "Result: " + SavedAnswers.Result.UNANSWERED.text() + "\nHelp: " + help);
    var file = Files.writeString(directory.resolve("a.txt"), text);

    assertThat(HOMEWORK.mark(file).getFirst().criteria().getLast())
        .isEqualTo(
            new Grade.Criterion("page 4", Texts.of(Grade.class).get(key), Grade.Status.UNANSWERED));
  }

  @Test
  void answersToAnotherLessonAreNoConflict() throws IOException {
    Files.writeString(directory.resolve("a.txt"), sample());
    Files.writeString(
        directory.resolve("b.txt"), sample().replace("quiz", "other").replace("correct", "wrong"));

    assertThat(rows(directory)).isEqualTo("Jörg Müller=MET MET MET");
  }

  @Test
  void answersToAnotherLessonAloneGetARow() throws IOException {
    Files.writeString(directory.resolve("b.txt"), sample().replace("quiz", "other"));

    assertThat(rows(directory)).isEqualTo("Jörg Müller=CHECK_BY_HAND");
  }

  @Test
  void namesakesWithOneSeedGetARowEach() throws IOException {
    Files.writeString(directory.resolve("a.txt"), sample());
    Files.writeString(
        directory.resolve("b.txt"),
        sample().replace("Outcome: 5\nResult: correct", "Outcome: 6\nResult: wrong"));

    assertThat(rows(directory))
        .isEqualTo("Jörg Müller (a.txt)=MET MET MET;Jörg Müller (b.txt)=WRONG MET MET");
    assertThat(HOMEWORK.warnings())
        .contains("Jörg Müller (b.txt): " + TEXTS.get("remark.namesake"));
  }

  @ParameterizedTest
  @CsvSource({
    "'{\\rtf1\\ansi ', \\par, rich_text, RTF",
    "<html><body>, '', rich_text, HTML",
    "'Hello ', <br />, rich_text, HTML",
    "'', ;;, saved.damaged, Lesson"
  })
  void markupIsNotTakenForAnotherLesson(String start, String lineEnd, String key, String argument)
      throws IOException {
    var text = start + sample().replace("\n", lineEnd + "\n");

    assertThat(HOMEWORK.mark(Files.writeString(directory.resolve("a"), text)))
        .flatMap(Grade::criteria)
        .containsExactly(Grade.Criterion.byHand("file", "a: " + TEXTS.get(key, argument)));
  }

  @ParameterizedTest
  @CsvSource({"O’Neill–Lee", "Ali\u200Creza", "李\u3000明", "<br>"})
  void nameIsShownAsItWasWritten(String name) throws IOException {
    var saved =
        Files.writeString(directory.resolve("a.txt"), sample().replace("Jörg Müller", name));
    var typed =
        Files.writeString(directory.resolve("b.txt"), "**Name:** " + name + "\nSeed: anna\n2: 5");

    assertThat(rows(saved)).startsWith(name + "=MET");
    assertThat(rows(typed)).startsWith(name + "=MET");
  }

  @Test
  void nameThatIsNotUtf8IsCheckedByHandAndTheOthersAreGraded() throws IOException {
    var turkish = Charset.forName("windows-1254");
    Files.writeString(directory.resolve("a.txt"), sample().replace("Jörg Müller", "Işık"), turkish);
    Files.writeString(directory.resolve("b.txt"), "Teşekkürler\nSeed: anna\n2: 5", turkish);

    assertThat(rows(directory)).startsWith("a=CHECK_BY_HAND;b=MET");
    assertThat(HOMEWORK.warnings())
        .anyMatch(it -> it.contains(Texts.of(TextFile.class).get("not_utf8", 2)));
  }

  @Test
  void typedAnswerThatExtraClicksExplainIsNotWrong() throws IOException {
    Files.writeString(directory.resolve("a.txt"), "Seed: anna\n2: 5\n4: 7");

    assertThat(rows(directory)).isEqualTo("a=MET CHECK_BY_HAND");
  }
}
