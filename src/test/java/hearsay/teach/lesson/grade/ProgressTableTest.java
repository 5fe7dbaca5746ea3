package hearsay.teach.lesson.grade;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.file.Zips;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.SavedProgress.Attempt;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressTableTest {
  private static final Texts TEXTS = Texts.of(ProgressTable.class);
  private static final Map<String, String> LETTERS =
      Map.of(
          TEXTS.get("state.ready"), "r",
          TEXTS.get("state.begun"), "b",
          TEXTS.get("state.not_begun"), "n",
          TEXTS.get("state.by_hand"), "?");

  @TempDir private Path folder;

  private static String file(String student, String states, Attempt... attempts) {
    return ProgressFiles.of(student, states, attempts).text();
  }

  private static String moodle(String student, int id, String file) {
    return student + "_" + id + "_assignsubmission_file/" + file;
  }

  private ProgressTable table(String... namesAndTexts) throws IOException {
    var archive = Zips.write(folder.resolve("class.zip"), namesAndTexts);
    return ProgressTable.of(archive, ProgressFiles.TOPICS);
  }

  private static List<String> brief(ProgressTable table) {
    return table.rows().stream()
        .map(row ->
            row.subList(1, row.size() - 1).stream()
                .map(LETTERS::get)
                .collect(joining("", row.getFirst() + "=", "")))
        .toList();
  }

  private static List<String> remarks(ProgressTable table) {
    return table.rows().stream().map(List::getLast).toList();
  }

  @Test
  void eachOfEightyStudentsInAMoodleArchiveGetsTheirRow() throws IOException {
    var entries = new ArrayList<String>();
    var expected = new ArrayList<String>();
    for (int id = 10; id < 90; id++) {
      var name = "Student " + id;
      var states = "rbnrbnr".substring(id % 5, id % 5 + 3);
      entries.addAll(List.of(moodle(name, id, "Hearsay progress.txt"), file(name, states)));
      expected.add(name + "=" + states);
    }

    var table = table(entries.toArray(String[]::new));

    assertThat(brief(table)).isEqualTo(expected);
    assertThat(table.warnings()).isEmpty();
    assertThat(table.hasProgress()).isTrue();
  }

  @Test
  void unusableFileGetsARowWithItsReason() throws IOException {
    var good = file("Zoe", "rbn");
    var answers = ProgressFiles.attempt(Quiz.lesson(0), 0, "- 5").answers().text("");
    var cases =
        List.of(
            List.of("a.txt", good.substring(0, 60), TEXTS.get("progress.cut_off")),
            List.of("a.txt", good.substring(60), TEXTS.get("progress.cut_off")),
            List.of("a", good.replace(": begun", ": ready"), TEXTS.get("progress.damaged")),
            List.of("a.txt", good.replace("t 2", "t 3"), TEXTS.get("progress.format", "3")),
            List.of("a.txt", "", TEXTS.get("progress.empty")),
            List.of("a.txt", "2: B", TEXTS.get("progress.type")),
            List.of("a.pdf", "%PDF-1.4", TEXTS.get("progress.type")),
            List.of("a.rtf", "{\\rtf1\n" + good, TEXTS.get("rich_text", "RTF")),
            List.of("a.txt", answers, TEXTS.get("progress.answers", "quiz")));

    for (var each : cases) {
      var path = moodle("Al", 1, each.getFirst());
      var table = table(path, each.get(1), moodle("Zoe", 2, "z.txt"), good);

      assertThat(brief(table)).hasSize(2).endsWith("Zoe=rbn");
      assertThat(brief(table).getFirst()).startsWith("Al").endsWith("=???");
      assertThat(remarks(table))
          .containsExactly(TEXTS.get("by_hand", path + ": " + each.getLast()), "");
    }
  }

  @Test
  void filesThatOneStudentHandedInTogetherGiveTheBestOfEachTopic() throws IOException {
    var first = moodle("Al", 1, "a (1).txt");
    var second = moodle("Al", 1, "a.txt");

    var table =
        table(first, file("Al", "rnb"), second, file("al", "bbn"), moodle("Al", 1, "b.pdf"), "");

    assertThat(brief(table)).containsExactly("Al=rbb");
    assertThat(remarks(table)).containsExactly(TEXTS.get("remark.combined", first + ", " + second));
  }

  @Test
  void namesakesKeepTheirOwnRows() throws IOException {
    var one = moodle("Al", 1, "a.txt");
    var other = moodle("Al", 2, "a.txt");
    var answers = new SavedAnswers("Al", "quiz", "0", "", 0, Map.of()).text("");

    var table =
        table(one, file("Al", "rrr"), other, file("Al", "nnn"), moodle("Al", 3, "a.txt"), answers);

    assertThat(brief(table)).containsExactly("Al (1)=rrr", "Al (2)=nnn", "Al (3)=???");
    assertThat(remarks(table)).allMatch(it -> it.endsWith(TEXTS.get("remark.namesake")));
  }

  @Test
  void rowNamesTheSubmitterAndRemarksOnAnotherName() throws IOException {
    var table =
        table(
            moodle("Wei Juniper", 1, "a.txt"), file("Tony", "rrr"),
            moodle("Özil Cem", 2, "a.txt"), file("CEM, ozil", "bbb"),
            moodle("Łucja Nowak", 3, "a.pdf"), "",
            moodle("ben Hazel", 4, "a.txt"), file("Wei Juniper", "nnn"));

    assertThat(brief(table))
        .containsExactly("ben Hazel=nnn", "Łucja Nowak=???", "Özil Cem=bbb", "Wei Juniper=rrr");
    assertThat(remarks(table))
        .startsWith(TEXTS.get("remark.other_name", "Wei Juniper"))
        .endsWith("", TEXTS.get("remark.other_name", "Tony"));
    assertThat(table.warnings()).contains("Wei Juniper: " + remarks(table).getLast());
  }

  @Test
  void anotherPersonsFileDoesNotImproveTheSubmittersOwnRow() throws IOException {
    var own = moodle("Al Bo", 1, "a.txt");
    var other = moodle("Al Bo", 1, "c.txt");

    var table =
        table(
            own,
            file("Al Bo", "rnn"),
            moodle("Al Bo", 1, "b.txt"),
            file("Bo, Al", "nbn"),
            other,
            file("Cy", "rrr"));

    assertThat(brief(table))
        .containsExactly("Al Bo (" + own + ")=rbn", "Al Bo (" + other + ")=rrr");
    assertThat(remarks(table).getLast()).startsWith(TEXTS.get("remark.other_name", "Cy"));
  }

  @Test
  void folderOfAnotherNameGetsARemark() throws IOException {
    var table =
        table(
            "anna_hw1/a.txt", file("Anna Lee", "r"),
            "Ben Lee/a.txt", file("Cy Lee", "r"),
            "s4711/a.txt", file("Di", "r"));

    assertThat(brief(table)).containsExactly("Anna Lee=rnn", "Cy Lee=rnn", "Di=rnn");
    assertThat(remarks(table)).containsExactly("", TEXTS.get("remark.other_folder", "Ben Lee"), "");
  }

  /// Each pair would have the same words if it were read as code page 437 and compared as usual.
  @ParameterizedTest
  @CsvSource({"IBM866, Нина, Ника", "IBM866, Рита, Вита", "Big5, 許志明, 許小美"})
  void garbledNamesKeepTheirOwnRowsAndGetARemark(Charset charset, String one, String other)
      throws IOException {
    var entries = Stream.of(one, other, "Al").map(it -> Zips.unstated(it + ".pdf", charset));
    var archive = Zips.write(folder.resolve("class.zip"), entries.toList());

    var table = ProgressTable.of(archive, ProgressFiles.TOPICS);

    var remark = Pattern.quote(Texts.of(SubmissionFolder.class).get("zip.437", "@"));
    var pattern = ".*" + remark.replace("@", "\\E.*\\Q") + ".*";
    assertThat(remarks(table)).hasSize(3).filteredOn(it -> it.matches(pattern)).hasSize(2);
    assertThat(table.warnings()).filteredOn(it -> it.matches(pattern)).hasSize(2);
  }

  @Test
  void fileWithoutANameIsNamedByItsPath() throws IOException {
    var table = table("al/progress.txt", file("", "rrr"), "bo/progress.txt", file(" ", "b"));

    assertThat(brief(table)).containsExactly("al=rrr", "bo=bnn");
    assertThat(remarks(table)).containsOnly(TEXTS.get("remark.nameless"));
  }

  @Test
  void onlyAnAttemptWithARandomSeedIsReportedAsShared() throws IOException {
    var random = ProgressFiles.attempt(Quiz.lesson(0), 9_000_000_000_000L, "- 5");
    var assigned = new Attempt(random.answers(), "9000000000000");
    var restart = ProgressFiles.attempt(Quiz.lesson(0), 0, "- 5");

    var table =
        table(
            "a.txt", file("Al", "r", random, restart),
            "b.txt", file("Bo", "r", random),
            "c.txt", file("Cy", "r", restart, assigned));

    assertThat(remarks(table))
        .containsExactly(TEXTS.get("remark.shared", "Bo"), TEXTS.get("remark.shared", "Al"), "");
  }

  @Test
  @Tag("long")
  void largeFileIsReadUnderAnyNameAndInUtf16() throws IOException {
    var attempts = Collections.nCopies(2500, ProgressFiles.attempt(Quiz.lesson(0), 0, "- 5 T 6"));
    var text = file("Işık  O’Neill", "rbn", attempts.toArray(Attempt[]::new));
    var file = Files.writeString(folder.resolve("upload"), text, UTF_16);

    assertThat(Files.size(file)).isGreaterThan(AnswersFile.MAX_BYTES);
    assertThat(brief(ProgressTable.of(file, ProgressFiles.TOPICS)))
        .containsExactly("Işık  O’Neill=rbn");
  }
}
