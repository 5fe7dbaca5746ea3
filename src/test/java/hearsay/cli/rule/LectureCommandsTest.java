package hearsay.cli.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.net.http.Json;
import hearsay.story.Lecture;
import hearsay.verify.rule.check.PythonRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class LectureCommandsTest {
  private static final Path SAMPLE = Path.of("src/test/resources/hearsay/story/likes.story");
  private static final String TITLE = "<b>n1's</b> \"Işık\" {0} 购物车";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  @BeforeEach
  void copySample() throws IOException {
    Files.copy(SAMPLE, directory.resolve("likes.story"));
  }

  /// A word of `command` that has an extension is a file in the temporary folder.
  private int run(String command, String... more) {
    out.getBuffer().setLength(0);
    var words =
        Stream.of(command.split(" ", -1))
            .map(it -> it.contains(".") ? directory.resolve(it).toString() : it);
    return RootCommand.execute(
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        Stream.concat(words, Stream.of(more)).toArray(String[]::new));
  }

  private String output(String command, String... more) {
    assertThat(run(command, more)).as(err::toString).isZero();
    return out.toString();
  }

  private JsonNode json(String command, String... more) {
    return Json.parse(output(command + " --json", more).getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rule play wrapped.story --json",
        "export wrapped.story --as csv --out wrapped.csv",
        "export wrapped.story --as html --out wrapped.html"
      })
  void warningGoesOnceToTheStandardErrorAndNowhereElse(String command) throws Exception {
    var file = Files.writeString(directory.resolve("wrapped.story"), "n1+1\n## Scene 2\nn1+1\n");
    var warning =
        CommandTexts.withAsciiQuotes(
            Lecture.parse(Files.readString(file)).warnings().getFirst().message());

    assertThat(output(command)).doesNotContain("Scene 2");
    assertThat(err.toString()).containsOnlyOnce(file + ": " + warning);
  }

  @ParameterizedTest
  @CsvSource({"versioned, true", "pn, false"})
  @Tag("long")
  void pageHasChoicesOnlyUnderTheirOwnRule(String rule, boolean hasChoices) throws IOException {
    Files.writeString(
        directory.resolve("asks.story"), "rule versioned\nask: q\nright: Zebra\nwrong: b\nn1+1\n");

    output("export asks.story --as html --out asks.html --rule " + rule);

    assertThat(Files.readString(directory.resolve("asks.html")).contains("Zebra"))
        .isEqualTo(hasChoices);
  }

  @ParameterizedTest
  @CsvSource({
    "rule play asks.story, true",
    "rule play versioned asks.story, false",
    "export asks.story --as html --out asks.html, true",
    "export asks.story --as html --out asks.html --rule versioned, false"
  })
  @Tag("long")
  void answerThatIsNeverShownIsWarnedOfUnderItsOwnRule(String command, boolean isWarned)
      throws IOException {
    Files.writeString(
        directory.resolve("asks.story"), "rule pn\nask: q\nright: 7 likes\nwrong: 1\nn1+1\n");

    assertThat(output(command)).doesNotContain("7 likes");
    assertThat(err.toString().contains("7 likes")).isEqualTo(isWarned);
  }

  @Test
  void jsonDescribesTheLastSceneAndListsAll() throws IOException {
    var expected =
        """
        {"nodes": {"n1": 5}, "scenes": [
          {"title": "A lost update", "nodes": {"n1": 1, "n2": 1}},
          {"title": "A lost update", "nodes": {"n1": 2, "n2": 2}},
          {"title": "<b>n1's</b> \\"Işık\\" {0} 购物车", "nodes": {"n1": ["milk"], "n2": ["milk"]}},
          {"title": "", "nodes": {"n1": 5}}]}
        """;

    assertThat(json("rule play likes.story"))
        .isEqualTo(Json.parse(expected.getBytes(UTF_8)))
        .isEqualTo(json("rule play", Files.readString(SAMPLE)));
  }

  @Test
  void textHasAHeadingForEachScene() {
    assertThat(output("rule play likes.story").lines())
        .containsSubsequence(
            "Scene 2: A lost update", "n2: 2", "", "Scene 3: " + TITLE, "Scene 4", "n1: 5");
  }

  @Test
  void titleCannotControlTheTerminal() {
    var title = "a\033[2J\233b";

    assertThat(output("rule play", "scene: " + title)).contains("a?[2J?b");
    assertThat(json("rule play", "scene: " + title).at("/scenes/0/title").asString())
        .isEqualTo(title);
    assertThat(out.toString()).doesNotContain("\033", "\233");
  }

  @Test
  void storyWithoutSceneLinesEndsWithItsLastRunUnlessAnotherIsChosen() {
    var story = "say: Hello\nn1+1; start over; n1+2";

    assertThat(json("rule play pn", story)).hasToString("{\"nodes\":{\"n1\":2}}");
    assertThat(json("rule play pn --scene 1", story)).hasToString("{\"nodes\":{\"n1\":1}}");
  }

  @Test
  void wordsChangeNoResult() {
    var story = "rule lww\n%sn1+milk@3\n%<sn2+eggs\n%<sn1<->n2\n%<s";

    assertThat(json("rule play --clocks", story.formatted("say: a\nask: b\nnote: c\nshow both\n")))
        .isEqualTo(json("rule play --clocks", story.formatted("")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export likes.story --as csv",
        "practice likes.story --json",
        "rule play likes.story --save a.hearsay",
        "rule play likes.story --scene 0",
        "export likes.story --as csv --scene 5"
      })
  void commandWithoutItsSceneListsThem(String command) {
    assertThat(run(command)).isEqualTo(2);
    assertThat(err.toString()).contains("Scene 3: " + TITLE, "Scene 4", "--scene");
    assertThat(out.toString()).isEmpty();
    assertThat(directory.toFile().list()).containsExactly("likes.story");
  }

  @ParameterizedTest
  @CsvSource({
    "rule play pn likes.story, line 16",
    "practice vector --json --scene 1, --scene",
    "export a.hearsay --as csv --scene 1, --scene"
  })
  void unsuitableInputIsRefusedBeforeAnyOutput(String command, String cause) {
    assertThat(run(command)).isEqualTo(2);
    assertThat(err.toString()).contains(cause);
    assertThat(out.toString()).isEmpty();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "export likes.story --as jsonl, likes-3.jsonl",
    "export likes.story --as html, likes-3.html",
    "practice likes.story --labels state --out a.html, a.html"
  })
  void exportHasItsSceneAndNoNote(String command, String file) {
    output(command + " --scene 3");

    assertThat(directory.resolve(file))
        .content(UTF_8)
        .containsIgnoringCase("milk")
        .doesNotContain("Confidential");
  }

  @Tag("long")
  @Test
  void recordingHasItsSceneAndNoNote() throws IOException {
    output("rule play likes.story --scene 3 --save a.hearsay");

    try (var in = new GZIPInputStream(Files.newInputStream(directory.resolve("a.hearsay")))) {
      assertThat(new String(in.readAllBytes(), UTF_8))
          .containsIgnoringCase("milk")
          .doesNotContain("Confidential");
    }
  }

  @Tag("long")
  @Test
  void ruleFilePlaysEveryScene() throws IOException {
    PythonRules.write(
        directory.resolve("seven.py"), PythonRules.PN_COUNTER + "def value(s): return 7\n");

    var end = json("rule play seven.py", "scene: A\nrule versioned; n1+1\nscene: B\nnodes 2; n1+1");

    assertThat(end.get("scenes").findValues("n1")).map(JsonNode::asInt).containsExactly(7, 7);
  }
}
