package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoryFileTest {
  @TempDir private Path directory;

  private Lecture read(String text, String charset) throws IOException, StoryException {
    return StoryFile.read(
        Files.writeString(directory.resolve("a.story"), text, Charset.forName(charset)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "x-UTF-16LE-BOM", "UTF-16"})
  void wordsSurviveAnyWayOfSaving(String charset) throws IOException, StoryException {
    var sample = StoryFile.read(Path.of("src/test/resources/hearsay/story/likes.story"));
    var text = sample.text();

    for (var saved : List.of(text, text.replace("\n", "\r\n"), text.replace('\n', '\r'))) {
      assertThat(read(saved, charset)).isEqualTo(sample);
    }
    assertThat(read(Normalizer.normalize(text, Normalizer.Form.NFD), charset).scenes())
        .isEqualTo(sample.scenes());
  }

  @ParameterizedTest
  @CsvSource({
    "scene: Işık, windows-1254",
    "say: Привет, windows-1251",
    "note: 你好, GBK",
    "say: No # für, windows-1252",
    "names Jörg, windows-1252"
  })
  void unknownCodePageIsRefusedInWordsButNotInComments(String line, String charset)
      throws IOException, StoryException {
    assertThatThrownBy(() -> read("n1+1\n" + line, charset))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("line 2", "UTF-8");
    assertThat(read("n1+1 # " + line, charset).only().entries()).hasSize(1);
  }

  @Tag("long")
  @Test
  void longestTextOpensAgainAfterEverySave() throws IOException, StoryException {
    var text = "n1+1#" + "字".repeat(LectureParser.MAX_CHARS - 5);

    var opened = read(Lecture.parse(text).text(), "UTF-8");

    assertThat(read(opened.text(), "UTF-16")).isEqualTo(opened);
    assertThatThrownBy(() -> read(text + "x", "UTF-8"))
        .hasMessage(StoryException.of("text.long", LectureParser.MAX_CHARS).getMessage());
  }
}
