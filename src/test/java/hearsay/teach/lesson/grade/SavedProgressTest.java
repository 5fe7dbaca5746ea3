package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.SavedAnswers.Result;
import hearsay.teach.lesson.grade.SavedAnswers.Work;
import hearsay.teach.lesson.grade.SavedProgress.Attempt;
import hearsay.teach.lesson.grade.SavedProgress.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedProgressTest {
  private static final Texts TEXTS = Texts.of(SavedProgress.class);

  private static String sample() throws IOException {
    return Files.readString(Path.of("src/test/resources/hearsay/answers/progress-1.txt"));
  }

  /// Returns what decides the tables, which the last line covers.
  private static String checksum(String text) throws IOException {
    return SavedProgress.parse(text).text().lines().toList().getLast();
  }

  @Test
  void storedSampleIsReadWhole() throws IOException {
    var progress = SavedProgress.parse(sample());

    assertThat(progress.student()).isEqualTo("Jörg Müller");
    assertThat(progress.topics().values())
        .startsWith(Readiness.READY, Readiness.BEGUN, Readiness.NOT_BEGUN);
    assertThat(progress.attempts()).map(it -> it.answers().points()).containsExactly(0, 3);
    assertThat(progress.text()).isEqualTo(sample().replace("format 1", "format 2"));
  }

  @Test
  void attemptAtAnUnknownLessonDoesNotSpoilTheFile() throws IOException {
    var unknown = new Attempt(new SavedAnswers("", "", "", "", -1, Map.of()), "");
    var progress = ProgressFiles.of("Al", "rbn", unknown);

    assertThat(SavedProgress.parse(progress.text())).isEqualTo(progress);
  }

  @Test
  void survivesEditorsAndMailPrograms() throws IOException {
    List<UnaryOperator<String>> changes =
        List.of(
            text -> text.replace("\n", " \r\n"),
            text -> text.replace("\n", "\n\n"),
            text -> text.replace("\n\n", "\n").strip(),
            text -> text.replace(" ", "\u00a0").replace("-", "–"),
            text -> text.replace(" ", "  ").replace(": ", ":\t"),
            text -> text.replace(" nothing", "\nnothing"),
            text -> text.replaceAll("(?m)^", "> "),
            text -> "Dear teacher,\nTopic merging: ready\n" + text + "--\nStudent: 12345\n",
            text -> Normalizer.normalize(text, Normalizer.Form.NFD),
            text -> new String(text.getBytes(US_ASCII), US_ASCII),
            text -> new String(("\uFEFF" + text).getBytes(UTF_8), ISO_8859_1));

    for (var change : changes) {
      var text = change.apply(sample());
      assertThat(SavedProgress.isIn(text)).isTrue();
      assertThat(checksum(text)).as(text).isEqualTo(checksum(sample()));
    }
  }

  @Test
  void fileThatIsCutOffAnywhereIsRefused() throws IOException {
    var text = sample().strip();
    for (int end = 0; end < text.length(); end++) {
      var start = text.substring(0, end);
      var rest = text.substring(end + 1);
      assertThatIOException().isThrownBy(() -> SavedProgress.parse(start));
      assertThatIOException().isThrownBy(() -> SavedProgress.parse(rest));
    }
  }

  @Test
  void onlyLinesThatDecideNothingMayBeLost() throws IOException {
    var text = sample();
    for (var line : text.lines().filter(it -> !it.matches("|(Student|Reason):.*")).toList()) {
      assertThatIOException()
          .as(line)
          .isThrownBy(() -> SavedProgress.parse(text.replace(line + "\n", "")));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "lost-updates: begun, lost-updates: ready, progress.damaged",
    "Result: wrong, Result: correct, progress.damaged",
    "Answer: -4, Answer: 4, progress.damaged",
    "Result: done, Result: fine, progress.damaged",
    "checksum, '', progress.cut_off",
    "Attempt 2, 'Hearsay progress, format 1', progress.several",
    "format 1, format 3, progress.format"
  })
  void changedFileIsRefusedWithTheReason(String from, String to, String key) throws IOException {
    var text = sample();

    assertThatIOException()
        .isThrownBy(() -> SavedProgress.parse(text.replace(from, to)))
        .withMessage(TEXTS.get(key, "3"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Topic merging: ready",
        "Attempt 2",
        "Page 2",
        "Result: correct",
        "Hearsay progress, format 2",
        "Hearsay answers, format 2",
        "End of Hearsay progress, checksum 0"
      })
  void studentsWordsCannotPoseAsStructure(String line) throws IOException {
    for (var words : List.of(line, "x\n" + line + "\r" + line + "\u2028" + line + "\u0085")) {
      var work = new Work("4", words, "5", Result.WRONG, false, false);
      var answers = new SavedAnswers(words, "quiz", "0", "", 1, Map.of(1, work));
      var text = ProgressFiles.of(words, "nnn", new Attempt(answers, words)).text();

      var read = SavedProgress.parse(text);

      assertThat(read.topics().values()).containsOnly(Readiness.NOT_BEGUN);
      assertThat(read.text()).isEqualTo(text);
      assertThat(SavedProgress.isIn(answers.text(words))).isFalse();
    }
  }
}
