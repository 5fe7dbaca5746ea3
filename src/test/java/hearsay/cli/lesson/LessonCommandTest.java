package hearsay.cli.lesson;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CLI;
import static hearsay.base.text.Wording.SHORTFALL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.cluster.Cluster;
import hearsay.cluster.process.TinyEngine;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LessonCommandTest {
  private static final String LESSON =
      """
      format: 1
      id: two
      title: {en: Two clicks, de: Zwei Klicks}
      minutes: 1
      idea: {en: Both count., de: Beide zählen.}
      needs: {nodes: 2}
      vary: {many: [2, 3]}
      steps:
        - say: {en: "{many} clicks.", de: "{many} Klicks."}
          ask:
            form: number
            answer: value(n2)
            reveal:
              do: ["add {many} at n1"]
              until: converged and total > 0
              say: {en: So it is., de: So ist es.}
      claims:
        - id: all-count
          says: {en: All count., de: Alle zählen.}
          holds: value(every) = %s
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String... args) {
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  private String lesson(String claimed) throws IOException {
    var file = directory.resolve("two.yaml");
    Files.writeString(file, LESSON.formatted(claimed));
    return file.toString();
  }

  @Test
  @Tag("long")
  void everyLessonOfTheProgramIsListed() {
    var exitCode = run("lesson", "list");

    assertThat(exitCode).isZero();
    assertThat(out.toString().lines().map(line -> line.split(" ")[0]))
        .containsExactlyElementsOf(Course.LESSONS)
        .containsExactlyInAnyOrderElementsOf(LessonLibrary.open().ids());
    assertThat(out.toString().lines())
        .as("ID, duration, title, idea and place")
        .allMatch(line -> line.split(" {2,}").length == 5)
        .anyMatch(line -> line.matches("cant-have-it-all +\\d+ min {2}The CAP theorem {2}.+"));
    var lines = out.toString().lines().toList();
    assertThat(lines.get(2))
        .endsWith(
            "["
                + CLI.text(
                    "lesson.topic", 3, Course.TOPICS.get(2).title(), Course.TOPICS.get(2).minutes())
                + "]");
    assertThat(lines.getLast()).endsWith("[" + Course.MORE.getLast().title() + "]");
  }

  @Test
  @Tag("long")
  void lessonIsPlayedOnAnEngineOfOthers() throws IOException {
    TinyEngine.in(directory);

    var exitCode =
        run("lesson", "run", lesson("total"), "--engine", "tiny", "--engine-home", directory + "");

    assertThat(err.toString()).isEmpty();
    assertThat(exitCode).isZero();
    assertThat(out.toString()).contains("two, seed 1: on Tiny 1", "all-count: holds");
  }

  @Test
  void lessonOfSomebodyIsPlayedAndItsAnswersAreTold() throws IOException {
    var exitCode = run("lesson", "run", lesson("total"), "--seed", "1");

    assertThat(err.toString()).isEmpty();
    assertThat(exitCode).isZero();
    assertThat(out.toString()).containsPattern("page 1: [23]\\R").contains("all-count: holds");
  }

  @Test
  @Tag("long")
  void claimThatDoesNotHoldIsNamedAndTheCommandFails() throws IOException {
    var exitCode = run("lesson", "run", lesson("7"), "--json");

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString())
        .containsPattern(
            "^hearsay lesson run: all-count does not hold: "
                + SHORTFALL.pattern("value", ANY, "n1"));
    assertThat(out.toString()).contains("\"held\":false").hasLineCount(1);
  }

  @Test
  void lessonThatIsNotThereIsBadUsageWithAGuessAtWhatWasMeant() {
    var exitCode = run("lesson", "run", "partition-and-hael");

    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString())
        .contains(
            CommandTexts.withAsciiQuotes(
                Texts.of(LessonLibrary.class, "library")
                    .get("near", "partition-and-hael", "partition-and-heal")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"The last ticket", "das letzte ticket"})
  @Tag("long")
  void titleNamesALesson(String title) {
    assertThat(run("lesson", "run", title)).isZero();
    assertThat(out.toString()).startsWith("last-ticket, seed 1");
  }

  @Test
  void fileThatCannotBePlayedIsNamedWithTheLine() throws IOException {
    var exitCode = run("lesson", "run", lesson("valeu(n1)"));

    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString()).contains("two.yaml:20:").contains("'value'");
  }

  @Test
  @Tag("long")
  void recordedSessionBecomesALessonThatRuns() throws IOException {
    var session = directory.resolve("done.hearsay");
    var file = directory.resolve("done.yaml").toString();
    try (var cluster = Cluster.start(new ClusterSettings(2, Rule.PN, Topology.MESH, 0, 1))) {
      cluster.operate("n1", 2).join();
      RecordingFile.write(
          session, new Recording(cluster.journal(), List.of(), Map.of(), 0), progress -> {});
    }

    assertThat(run("lesson", "record", session.toString(), file)).as(err.toString()).isZero();
    assertThat(run("lesson", "run", file)).isZero();
    assertThat(out.toString()).contains("nothing-lost: holds");
    assertThat(run("lesson", "record", session.toString(), file)).isEqualTo(1);
    assertThat(err.toString()).containsPattern(CLI.pattern("taken", file));
  }
}
