package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Checks the output of `hearsay practice`, and how it refuses bad arguments.
class PracticeCommandTest {
  @TempDir private Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    var all = Stream.concat(Stream.of("practice"), Stream.of(arguments)).toArray(String[]::new);
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), all);
  }

  private List<JsonNode> printed() {
    return out.toString().lines().map(new JsonMapper()::readTree).toList();
  }

  @Test
  void jsonHasOneLineForEachProblemAndTheSeedStaysText() {
    assertThat(run("Lamport", "--seed", "007", "--count", "3", "--json")).isZero();

    var problem = Problem.of(PracticeTopic.LAMPORT, Difficulty.MEDIUM, "007");
    var first = printed().getFirst();
    assertThat(printed().stream().map(it -> it.get("seed").stringValue()))
        .containsExactly("007", "007-2", "007-3");
    assertThat(first.get("rule").stringValue()).isEqualTo("pn");
    assertThat(first.get("story").stringValue())
        .isEqualTo("nodes 3; " + String.join(" ", problem.steps()));
    assertThat(first.get("steps")).hasSameSizeAs(first.get("boxes"));
    assertThat(first.get("boxes").get(0).toString()).isEqualTo("{\"step\":1,\"answer\":1}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vector | [{"step":1,"answer":[1,0]},{"step":2,"answer":[2,0]},{"step":3,"answer":[3,0]},{"step":3,"answer":[3,1]}]
          state  | [{"step":1,"answer":["milk"]},{"step":2,"answer":["eggs","milk"]},{"step":3,"answer":["eggs","milk"]},{"step":3,"answer":["eggs","milk"]}]
          """)
  void teachersStoryHasABoxForEachEvent(String labels, String boxes) throws IOException {
    var story = Files.writeString(folder.resolve("a.story"), "rule or-set\nn1+milk n1+eggs n1>n2");

    assertThat(run(story.toString(), "--labels", labels, "--json")).isZero();

    assertThat(printed().getFirst().get("boxes").toString()).isEqualTo(boxes);
  }

  @ParameterizedTest
  @CsvSource({"3, merge", "9. Vector clocks, vector", "kausale zustellung, causal"})
  void topicIsNamedByItsNumberOrTitle(String name, String keyword) {
    assertThat(run(name, "--json")).isZero();
    assertThat(printed().getFirst().get("topic").stringValue()).isEqualTo(keyword);
  }

  @Test
  void topicWithoutProblemsIsRefusedWithThoseThatHaveSome() {
    assertThat(run("1", "--json")).isEqualTo(2);
    assertThat(err.toString()).contains(CommandTexts.get("practice.none", "1", "lamport (8)"));
  }

  @Test
  void chosenSeedsGiveTheirProblemsAndPairsAgain() {
    assertThat(run("vector", "--count", "2", "--json")).isZero();
    assertThat(run("vector", "--seed", printed().get(1).get("seed").stringValue(), "--json"))
        .isZero();

    assertThat(printed().get(2)).isEqualTo(printed().get(1));
    assertThat(run("vector", "--seed", "1", "--json")).isZero();
    assertThat(printed().get(3).get("pairs").get(0).toString())
        .isEqualTo("{\"first\":6,\"second\":10,\"answer\":\"concurrent\"}");
  }

  @Test
  void storyWithGossipGetsAWarning() throws IOException {
    var story = Files.writeString(folder.resolve("a.story"), "nodes 2; manual off; n1+1");

    assertThat(run(story.toString(), "--json")).isZero();

    assertThat(err.toString()).contains("manual off");
  }

  @Test
  @Tag("long")
  void sheetHasBoxesAndItsSolutionsHaveTheAnswers() throws IOException {
    var seed = "<b>&%s";
    var sheet = folder.resolve("exam.html");

    assertThat(run("vector", "--seed", seed, "--count", "2", "--out", sheet.toString())).isZero();

    var problems = Files.readString(sheet);
    var solutions = Files.readString(folder.resolve("exam-solutions.html"));
    var answer =
        Problem.of(PracticeTopic.VECTOR, Difficulty.MEDIUM, seed).answers().getLast().text();
    assertThat(problems)
        .contains(Texts.of(PracticeTopic.class).get("rules.events"))
        .doesNotContain("<b>", "%s", answer, "src=", "href=", "<?xml");
    assertThat(problems.split("<svg", -1)).hasSize(3);
    assertThat(solutions).contains(answer, "&lt;b&gt;&amp;%s-2");
  }

  @ParameterizedTest
  @CsvSource({
    "clocks --json, 'lamport (8), vector (9), merge (3), version-vectors (10), or-set (11)'",
    "--json, version-vectors",
    "vector --json --count 1001, --count",
    "vector --json --count 0, --count",
    "vector --json --seed=, --seed",
    "vector --json --difficulty brutal, easy",
    "vector --json --labels state, --labels",
    "vector --out sheet.pdf, .html",
    "a.story --seed 1, --seed",
    "missing.story --json, missing.story"
  })
  void badArgumentsAreUsageErrors(String arguments, String hint) {
    assertThat(run(arguments.split(" ", -1))).isEqualTo(2);

    assertThat(err.toString()).contains(hint);
    assertThat(out.toString()).isEmpty();
  }
}
