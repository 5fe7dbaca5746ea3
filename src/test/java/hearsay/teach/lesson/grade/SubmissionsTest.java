package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.teach.lesson.file.LessonFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubmissionsTest {
  /// The answer on page 2 is 5 for even seeds, such as bob's, and 7 for odd ones, such as anna's.
  private static final String LESSON =
      """
      format: 1
      id: sums
      title: Sums
      minutes: 1
      idea: All updates count.
      needs: {nodes: 1}
      vary: {many: [5, 7]}
      steps:
        - say: Welcome.
        - say: What will n1 show?
          ask:
            form: number
            answer: value(n1)
            reveal: {do: ["add {many} at n1"], until: "value(n1) = {many}", say: Done.}
      claims:
        - {id: kept, says: All count., holds: value(every) = total}
      """;

  private final Homework homework =
      new Homework(seed -> LessonFile.read(LESSON, "sums.yaml", seed).lesson().orElseThrow());

  @TempDir private Path directory;

  @AfterEach
  void close() {
    homework.close();
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text.replace('|', '\n'));
  }

  private String rows(Path source) throws IOException {
    return homework.mark(source).stream()
        .map(grade -> grade.student() + "=" + grade.criteria().getFirst().status())
        .collect(joining(";"));
  }

  private static String answer(long seed) {
    return seed % 2 == 0 ? "2: 5" : "2: 7";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          MET @ 2. 7;2) 7;2\u00a0: 7;Seite 2: 7;2. sayfa: 7;- 2 = 7;2：7;2 - 7;Page 2 of 2: 7
          MET @ 2: 7|2: seven;2: 7|2:30 pm;2.1.2026|2. Semester|2: 7;2: 7|# 2: 5;2: 7|2:
          WRONG @ Seed: anna|2: 5;2: 6;2 -7
          CHECK_BY_HAND @ 2: 5|2: 7;2: many;1: 7;Question 1: 7;2:|7;Seed: anna|2. 7 were cut
          """)
  @Tag("long")
  void onlyClearAnswerLinesCount(Grade.Status expected, String texts) throws IOException {
    for (var text : texts.split(";", -1)) {
      write("anna.txt", text);
      assertThat(rows(directory)).as(text).isEqualTo("anna=" + expected);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          20240117.txt>2: 7;0042.txt>2: 5 @ 0042=MET;20240117=MET
          ANNA.TXT.txt>2: 7;._anna.txt>x;__MACOSX/b.txt>2: 7 @ ANNA=MET
          anna.txt>2: 7;anna - Kopie.txt>2: 6 @ anna=MET;anna - Kopie=WRONG
          a.txt>Name: Bo|Seed: 1|2: 7;a (1).txt>Name: Bo|Seed: 1|2: 5 \
            @ Bo (a (1).txt)=WRONG;Bo (a.txt)=MET
          _12_5678_answers.txt>Seed: anna|2: 5 @ _12_5678_answers=WRONG
          anna.txt>2: 5;bob.txt>2: 6 @ anna=CHECK_BY_HAND;bob=WRONG
          Bob_1/bob.txt>2: 5;Bob_2/bob.pdf>x @ Bob_1/bob=MET;Bob_2=CHECK_BY_HAND
          all/anna/answers.txt>2: 7;all/bob/answers.txt>2: 5 @ anna=MET;bob=MET
          anna/lab.txt>2: 7;bob/exercise1.txt>2: 5 @ anna/lab=MET;bob/exercise1=MET
          a/x.txt>Name: Bo|Seed: 1|2: 7;b/x.txt>Name: Bo|Seed: 1|2: 5 \
            @ Bo (a/x.txt)=MET;Bo (b/x.txt)=WRONG
          x.txt>Student: 李明|Seed: 1|2: 7;x (1).txt>Student: Cem|Seed: 2|2: 7 @ Cem=WRONG;李明=MET
          anna.txt>Seed: bob|2: 5;bob.txt>Seed: bob|2: 5 @ anna=MET;bob=MET
          anna.txt>2: 7;form.txt>Seed:|2:;log.txt>Name: anna|2:07;r.txt>1. Open it \
            @ anna=MET;r=CHECK_BY_HAND
          a.txt>Seed: `anna`.|2: 7;b.txt>**Seed:** --seed bob  (mine)|2: 5 @ a=MET;b=MET
          """)
  @Tag("long")
  void eachStudentGetsOneRowAndTheirOwnVariant(String files, String expected) throws IOException {
    for (var file : files.split(";", -1)) {
      write(file.substring(0, file.indexOf('>')), file.substring(file.indexOf('>') + 1));
    }

    assertThat(rows(directory)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"Işık,IŞIK", "İpek,ipek", "Weiß,WEISS", "rené,rene\u0301", "李 明,李\u3000明", "7,００７"})
  void spellingsOfOneNameShareTheSeed(String one, String other) {
    assertThat(StudentSeed.of(one)).isEqualTo(StudentSeed.of(other));
  }

  @Test
  void answerForTheVariantOfAnOlderReleaseIsNotWrong() throws IOException {
    var name =
        List.of("Işık", "Yıldız", "Weiß", "İpek", "Aslı").stream()
            .filter(each -> StudentSeed.of(each) % 2 != StudentSeed.legacy(each) % 2)
            .findFirst()
            .orElseThrow();
    write("x.txt", "Seed: " + name + "|" + answer(StudentSeed.legacy(name)));

    assertThat(rows(directory)).isEqualTo("x=CHECK_BY_HAND");
  }

  @Test
  void renamedRecordingJoinsTheAnswersOfItsSeed() throws IOException {
    var session = new Recording(new Journal(() -> 0), List.of(), Map.of(), 0);
    RecordingFile.write(
        directory.resolve("upload.hearsay"), StudentSeed.label(session, "Anna"), _ -> {});
    write("anna.txt", "2: 7");

    assertThat(rows(directory)).isEqualTo("anna=MET");
  }

  @Test
  void marksGoToTheStatedSubmitterWithARemarkForAnotherName() throws IOException {
    var saved = new SavedAnswers("Ida Ivy", "other", "0", "", 0, Map.of()).text("");
    write("hazelben_107_9001_a.txt", "Student: Ida Ivy|Seed: 1|2: 7");
    write("ivyida_108_9002_a.txt", "Student: Ida Ivy|Seed: 1|2: 5");
    write("özilcem_109_9003_a.txt", saved);
    write("zimmereva_110_9004_a.pdf", "");
    var remark = Texts.of(Homework.class).get("remark.other_name", "Ida Ivy");

    assertThat(homework.mark(directory))
        .map(it -> it.student() + "=" + it.criteria().getFirst().status() + it.cells().getLast())
        .containsExactly(
            "hazelben=MET" + remark,
            "ivyida=WRONG",
            "özilcem=CHECK_BY_HAND" + remark,
            "zimmereva=CHECK_BY_HAND");
    assertThat(homework.warnings()).contains("hazelben: " + remark);
  }

  @ParameterizedTest
  @CsvSource({"hazelben_107_9002_b, hazelben", "ivyida_108_9002_b, hazelben;ivyida"})
  void recordingJoinsOnlyTheAnswersOfItsOwnSubmitter(String name, String expected)
      throws IOException {
    var session = new Recording(new Journal(() -> 0), List.of(), Map.of(), 0);
    RecordingFile.write(
        directory.resolve(name + ".hearsay"), StudentSeed.label(session, "anna"), _ -> {});
    write("hazelben_107_9001_a.txt", "Seed: anna|2: 7");

    assertThat(homework.mark(directory))
        .map(Grade::student)
        .containsExactly(expected.split(";", -1));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8,UTF-16,李明", "IBM437,windows-1252,Jörg"})
  void readsNestedZipsAndWindowsEncodings(Charset names, Charset content, String student)
      throws IOException {
    var text = ("Grüße\r\n" + answer(StudentSeed.of(student))).getBytes(content);
    var inner = zip(names, Map.of("..\\" + student + ".txt", text));
    var outer = zip(StandardCharsets.UTF_8, Map.of("a.zip", inner, "b.zip", text, "c.rtf", text));

    assertThat(rows(Files.write(directory.resolve("all.zip"), outer)))
        .isEqualTo("a.zip/../" + student + "=MET;b=CHECK_BY_HAND;c=CHECK_BY_HAND");
    assertThat(homework.warnings())
        .filteredOn(line -> !line.startsWith("a.zip"))
        .map(line -> line.substring(0, 5))
        .containsExactly("b.zip", "c.rtf");
  }

  private static byte[] zip(Charset names, Map<String, byte[]> files) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes, names)) {
      for (var file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }
}
