package hearsay.cli.lesson;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.file.LessonCheck;
import hearsay.teach.lesson.grade.Homework;
import hearsay.teach.lesson.grade.SavedProgress;
import hearsay.teach.lesson.grade.SavedProgress.Readiness;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonGradeCommandTest {
  private static final Texts TEXTS = Texts.of(Homework.class);

  /// The claim fails only with seed 6.
  private static final String LESSON =
      """
      format: 1
      id: sums
      title: Sums
      minutes: 1
      idea: All updates count.
      needs: {nodes: 1}
      vary: {many: [1, 2, 3, 4, 5, 6, 7]}
      steps:
        - say: What will n1 show?
          ask:
            form: number
            answer: value(n1)
            reveal: {do: ["add {many} at n1"], until: "value(n1) = {many}", say: Done.}
      claims:
        - {id: small, says: It stays small., holds: total < 7}
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private String lesson = "";

  @TempDir private Path directory;

  @BeforeEach
  void writeLesson() throws IOException {
    lesson = Files.writeString(directory.resolve("sums.yaml"), LESSON).toString();
  }

  private int run(String... args) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  @Test
  void failingVariantDoesNotStopTheOthers() throws IOException {
    Files.writeString(directory.resolve("5.txt"), "1: 6");
    Files.writeString(directory.resolve("6.txt"), "1: 7");

    assertThat(run("lesson", "grade", lesson, directory.toString())).isOne();
    assertThat(out.toString()).contains("5,1 of 1,", TEXTS.get("variant.fails", "6"));
  }

  /// The first version of the lesson had one question, on page 2.
  @Test
  @Tag("long")
  void optionSettlesWhichVersionTypedAnswersAreFor() throws IOException {
    var answers = Files.writeString(directory.resolve("ana.txt"), "Seed: 1\n2: A").toString();
    var copy = "src/test/resources/hearsay/released/a7cb4132/lessons/cant-have-it-all.yaml";
    run("lesson", "grade", copy, answers);
    var marksOfCopy = out.toString();
    out.getBuffer().setLength(0);

    assertThat(run("lesson", "grade", "cant-have-it-all", answers, "--lesson-version=1")).isZero();
    assertThat(out.toString()).isEqualTo(marksOfCopy).contains(" of 1,page 2,");
    assertThat(err.toString()).isEmpty();

    assertThat(run("lesson", "grade", "the cap theorem", answers)).isZero();
    assertThat(err.toString()).contains("ana, page 4", "--lesson-version 1");
  }

  @Test
  void versionOfAFileOrBeyondTheCurrentOneIsBadUsage() {
    assertThat(run("lesson", "grade", lesson, "class", "--lesson-version=1")).isEqualTo(2);
    assertThat(run("lesson", "grade", "corner", "class", "--lesson-version=99")).isEqualTo(2);
    assertThat(err.toString()).contains(CommandTexts.get("lesson.version.file"), "99");
  }

  @Test
  void checkFindsTheFailingVariantAndCountsThosePlayed() {
    var findings = LessonCheck.findings(Path.of(lesson), true);

    assertThat(findings.problems()).anyMatch(each -> each.isFatal() && each.place().line() == 15);
    assertThat(findings.coverage())
        .contains(Texts.of(LessonCheck.class, "coverage").get("played", lesson, 7, 7));
  }

  @Test
  void sourceWithoutHomeworkFailsWithTheReason() {
    var missing = directory.resolve("missing").toString();

    assertThat(run("lesson", "grade", lesson, missing)).isOne();
    assertThat(run("lesson", "grade", lesson, directory.toString())).isOne();
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString())
        .contains(
            CommandTexts.withAsciiQuotes(
                Texts.of(SubmissionFolder.class).get("submissions.missing", missing)),
            TEXTS.get("nothing", directory),
            TEXTS.get("skipped", "sums.yaml", TEXTS.get("type")));
  }

  private Path saveProgress(String student) throws IOException {
    var topics = new LinkedHashMap<String, Readiness>();
    topics.put("replicas", Readiness.READY);
    topics.put("merging", Readiness.BEGUN);
    var file = directory.resolve(student + " - Hearsay progress.txt");
    Files.writeString(file, new SavedProgress(student, topics, List.of()).text());
    return file;
  }

  @Test
  void folderWithoutALessonGivesAColumnForEachTopic() throws IOException {
    saveProgress("=Anna");
    var table = directory.resolve("table.csv");
    assertThat(run("lesson", "grade", directory.toString(), "--excel=" + table)).isZero();

    var lines = out.toString().lines().toList();
    assertThat(lines.getFirst())
        .startsWith("student,1. " + Course.TOPICS.getFirst().title() + ",2. ")
        .endsWith(",13. " + Course.TOPICS.getLast().title() + ",remarks");
    var states = Stream.of("ready", "not_begun", "begun").map(it -> TEXTS.get("state." + it));
    assertThat(lines).hasSize(2).last().asString().contains(states.collect(joining(",")));
    assertThat(Files.readString(table, StandardCharsets.UTF_16)).contains("\"'=Anna\"");
    assertThat(run("lesson", "grade", directory.toString(), "--excel=" + table)).isZero();
  }

  @Test
  void tableDoesNotReplaceAProgressFile() throws IOException {
    var file = saveProgress("Anna");

    assertThat(run("lesson", "grade", directory.toString(), "--excel=" + file)).isEqualTo(2);
    assertThat(file).content().startsWith("Hearsay progress");
  }

  @Test
  void forgottenArgumentIsNamed() {
    for (var name : List.of("merge-maximum", "3", lesson)) {
      assertThat(run("lesson", "grade", name)).isEqualTo(2);
      assertThat(err.toString()).contains(CommandTexts.get("lesson.grade.folder", name));
    }
    assertThat(run("lesson", "grade")).isEqualTo(2);
    assertThat(run("lesson", "grade", directory.toString(), "--lesson-version=1")).isEqualTo(2);
    assertThat(run("lesson", "grade", directory.toString())).isOne();
    assertThat(err.toString())
        .contains(
            CommandTexts.get("lesson.grade.nothing"),
            CommandTexts.get("lesson.version.alone"),
            TEXTS.get("progress.nothing", directory));
  }

  @Test
  void readyTopicWithoutAnAttemptIsNotCalledUntaken() throws IOException {
    var file = saveProgress("Anna").toString();

    assertThat(run("lesson", "grade", "1", file)).isZero();
    assertThat(out.toString())
        .contains(TEXTS.get("progress.unrecorded"))
        .doesNotContain(TEXTS.get("progress.untaken"));
    assertThat(run("lesson", "grade", Course.TOPICS.get(2).title(), file)).isZero();
    assertThat(out.toString()).contains(TEXTS.get("progress.untaken"));
  }

  @Test
  void workbookNameIsRefusedBeforeAnythingIsWritten() throws IOException {
    Files.writeString(directory.resolve("5.txt"), "1: 6");
    var marks = directory.resolve("marks.xlsx");

    assertThat(run("lesson", "grade", lesson, directory.toString(), "--excel=" + marks))
        .isEqualTo(2);
    assertThat(err.toString()).contains(".csv");
    assertThat(marks).doesNotExist();
  }

  @Test
  void tablesKeepNamesAndNumbersIntactForExcel() throws IOException {
    Files.writeString(directory.resolve("a.txt"), "Student: Müller\nSeed: 0\n1: 1");
    Files.writeString(directory.resolve("b.txt"), "Student: =1+1\nSeed: 0\n1: 1");
    Files.writeString(directory.resolve("007.txt"), "1: 1");
    var marks = directory.resolve("marks.csv");

    assertThat(run("lesson", "grade", lesson, directory.toString(), "--excel=" + marks)).isZero();
    assertThat(out.toString().startsWith("\uFEFF"))
        .isEqualTo(System.out.charset().equals(StandardCharsets.UTF_8));
    assertThat(Files.readString(marks, StandardCharsets.UTF_16))
        .contains("\"Müller\"\t\"1 of 1\"", "\"'007\"", "\"'=1+1\"");
  }
}
