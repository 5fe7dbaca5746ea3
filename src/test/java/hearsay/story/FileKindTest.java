package hearsay.story;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the samples, `'` is a double quote and `~` ends a line.
class FileKindTest {
  @TempDir private Path folder;

  private Path write(String name, String sample) throws IOException {
    return Files.writeString(folder.resolve(name), sample.replace('\'', '"').replace('~', '\n'));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "scene: One~n1+1",
        "# Week 3~~~title: Counters",
        "rule or-set; nodes 2",
        "n1+1 n1>n2",
        "names Ada Bo~Ada+1~Ada>Bo",
        "sceen: One~sya: Hello~n1+1",
        "nodes: 3~n1+1",
        "Scene 1: One~Some prose.~More prose.~Still more.",
        "---~author: Ada~id: 7~---~## scene: One~```~- n1+1~```",
        "Notes for Monday~and Tuesday~1. **say:** Hello",
        "n1 adds 1~heal all",
        "scene: Logs~board: a {'a':1}~board: b {'a':1, 'b':1}",
        "n1+1 # see jepsen.io~note: {'node':'a','event':'x'}",
        "scene: Logs~say: Look~n1+1~a {'a':1}"
      })
  void aStoryIsRecognisedUnderAnyNameEvenWithMistakes(String sample) throws IOException {
    for (var name : List.of("a.txt", "a.md", "a.story.txt", "A.STORY", "a", "a.log", "a.hearsay")) {
      assertThat(FileKind.of(write(name, sample))).as(name).isEqualTo(FileKind.STORY);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aStoryIsReadWithAByteOrderMarkAndWindowsLineEnds(Charset charset) throws Exception {
    var file = folder.resolve("talk.txt");
    Files.writeString(file, "\uFEFFtitle: Zähler\r\nn1+1\r\n", charset);

    assertThat(FileKind.of(file)).isEqualTo(FileKind.STORY);
    assertThat(StoryFile.read(file).title()).isEqualTo("Zähler");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a.txt    | TRACE     | a {'a':1}~say: hello~b {'a':1, 'b':1}~n1+1
          a.txt    | TRACE     | start a {'a':1}~read a {'a':2}
          a.story  | TRACE     | # run 1~{'node':'a','event':'x'}
          a.txt    | RECORDING | {'hearsay':1}
          a.story  | LESSON    | id: a~title: A~steps:~  - say: Hello
          a.txt    | LESSON    | id: a~steps:~  - say: >~      a {'a':1}
          a.yaml   | LESSON    | title: A~  - say: Hello~  - n1+1
          a.yaml   | STORY     | title: A~n1+1
          a.yaml   | STORY     | nodes 3~say: Hello~crash n1
          a.txt    | PRESET    | # Monday~nodes: 7~rule = pn
          a.yaml   | PRESET    | nodes: 7
          a.preset | PRESET    | nodes 7
          a.story  | STORY     | nodes: 7
          a.py     | RULE      | n1+1
          a.html   | PAGE      | <!DOCTYPE html>~say: Hello
          a.json   | UNKNOWN   | {'id':'a', 'steps':[]}
          a.txt    | UNKNOWN   | Dear class,~the exam is on Monday.~note: bring a pen
          """)
  void otherKindsAreToldApart(String name, FileKind kind, String sample) throws IOException {
    assertThat(FileKind.of(write(name, sample))).isEqualTo(kind);
  }

  @Test
  void aCompressedTraceIsATrace() throws IOException {
    var file = folder.resolve("run.gz");
    try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write("a {\"a\":1} start".getBytes(ISO_8859_1));
    }

    assertThat(FileKind.of(file)).isEqualTo(FileKind.TRACE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"%PDF-1.7", "{\\rtf1\nscene: One\\par", "\u00d0\u00cf\u0011\u00e0"})
  void aFormattedDocumentIsRefusedAsAStory(String start) throws IOException {
    var file = Files.writeString(folder.resolve("a.story"), start, ISO_8859_1);

    assertThat(FileKind.STORY.refusal(file)).contains(FileKind.DOCUMENT.advice(file));
  }

  @ParameterizedTest
  @CsvSource({"[Content_Types].xml, DOCUMENT", "mimetype, DOCUMENT", "ada/rule.py, UNKNOWN"})
  void aZipFileIsADocumentIfItStartsLikeOne(String entry, FileKind kind) throws IOException {
    var file = folder.resolve("a");
    try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry(entry));
    }

    assertThat(FileKind.of(file)).isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource({"talk.md, talk", "talk.story.txt, talk", "TALK.STORY, TALK", "week 1.2, week 1.2"})
  void theBaseNameHasNoExtension(Path file, String base) {
    assertThat(StoryFile.baseName(file)).isEqualTo(base);
  }
}
