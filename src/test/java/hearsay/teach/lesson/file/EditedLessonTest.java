package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.TextFile;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.LessonCommands;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditedLessonTest {
  @TempDir private Path directory;

  private static LessonFile.Result read(String text) {
    return LessonFile.read(text, "good.yaml", 0);
  }

  private LessonFile.Result saved(String title, Charset charset) throws IOException {
    var text = GoodLesson.TEXT.replace("Gut", title).replace("\n", "\r\n");
    return LessonFile.read(Files.writeString(directory.resolve("good.yaml"), text, charset), 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM"})
  void readsWindowsEncodings(Charset charset) throws IOException {
    assertThat(saved("„Größe“", charset).lesson().orElseThrow().title().in("de"))
        .isEqualTo("„Größe“");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {"Dağıtık|windows-1254", "Größe|windows-1252"})
  void refusesTextThatIsNotUtf8(String title, Charset charset) throws IOException {
    var result = saved(title, charset);
    assertThat(result.lesson()).isEmpty();
    assertThat(result.problems().getFirst().message())
        .contains(Texts.of(TextFile.class).get("not_utf8", 3));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "say: Node #1 adds|true",
        "say: The # of nodes|true",
        "say: #1 wins|true",
        "say: {en: Node #1}|true",
        "say: Done. # why|false",
        "say: Done  # why|false",
        "say: \"Node #1\" # why|false",
        "say: C# rocks|false",
        "minutes: 2 #why|false",
        "hints: # three|false"
      })
  void reportsTextCutAtAHash(String line, boolean isCut) {
    var reading = new ParseContext("x");
    YamlParser.parse("title: 😀\n" + line + "\n", reading);
    assertThat(
            reading.problems().stream()
                .filter(problem -> !problem.isFatal())
                .map(Problem::place)
                .toList())
        .isEqualTo(isCut ? List.of(new Problem.Place(2, line.indexOf('#') + 1)) : List.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "150 ms|\"0,15 sec\"",
        "log: off|log: No",
        "minutes: 3|minutes: 3.0",
        "add 1 at|add\u00a01 at"
      })
  void spellingsAreEquivalent(String clean, String typed) {
    var result = read(GoodLesson.TEXT.replace(clean, typed));
    assertThat(result.problems()).isEmpty();
    assertThat(result.lesson().orElseThrow().setup())
        .isEqualTo(read(GoodLesson.TEXT).lesson().orElseThrow().setup());
  }

  @Test
  void aPercentageMayHaveADecimalComma() {
    assertThat(LessonCommands.parse("lose 12,5 % everywhere"))
        .isEqualTo(LessonCommands.parse("lose 12.5% everywhere"));
  }

  @Test
  void locatesANoBreakSpaceAfterAKey() {
    assertThat(read("a:\u00a0b\nc: d").problems().getFirst().place())
        .isEqualTo(new Problem.Place(1, 3));
  }

  @Test
  void locatesAControlCharacter() {
    assertThat(read("a: b\nc: d\13").problems().getFirst().place())
        .isEqualTo(new Problem.Place(2, 5));
  }

  @Test
  void aNewLessonMayHaveAnyFileName() throws IOException {
    var file = directory.resolve("Week #1 ($5).yaml");
    LessonTemplate.write(file);
    var result = LessonFile.read(file, 0);
    assertThat(result.problems()).isEmpty();
    assertThat(result.lesson().orElseThrow().id()).isEqualTo("week-1-5");
    assertThat(file).content().contains("'Week #1 ($5).yaml'");
    assertThat(LessonFile.slug("Dağıtık Übung.yaml")).isEqualTo("dagitik-ubung");
  }
}
