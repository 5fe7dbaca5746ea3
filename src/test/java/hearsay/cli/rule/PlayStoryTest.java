package hearsay.cli.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import hearsay.journal.file.RecordingFile;
import hearsay.story.GossipNotation;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Stories that need real nodes, and story files.
class PlayStoryTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path directory;

  private int run(String... arguments) {
    out.getBuffer().setLength(0);
    return RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }

  private JsonNode json(String... arguments) {
    assertThat(run(arguments)).as(err::toString).isZero();
    return Json.parse(out.toString().getBytes(UTF_8));
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("demo.story"), text).toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '/',
      textBlock =
          """
          pn        / nodes 5; n1+1; split n1 n4 n5 | n2 n3; n1+1; n2+1 n2+1                  / 2 3 3 2 2
          pn        / nodes 5; n1+1; split n1 n4 n5 | n2 n3; n1+1; n2+1 n2+1; heal everything / 4 4 4 4 4
          versioned / nodes 5; n1+1; split n1 n4 n5 | n2 n3; n1+1; n2+1 n2+1; heal everything / 3 3 3 3 3
          versioned / nodes 3; together n1 +1, n2 +1                                          / 1 1 1
          versioned / nodes 3; n1+1; meanwhile n2+1                                           / 1 1 1
          versioned / nodes 3; n1+1; n2+1                                                     / 2 2 2
          pn        / isolate n3; n3+10; crash n3; n1+1; heal everything; restart n3          / 1 1 1
          pn        / log on; isolate n3; n3+10; crash n3; n1+1; heal everything; restart n3  / 11 11 11
          pn        / nodes 3; n1+1; crash n2                                                 / 1 null 1
          siblings  / n1+milk; isolate n1; n1-milk; n2+eggs; heal everything / ["eggs","milk"] ["eggs","milk"]
          or-set    / n1+milk; isolate n1; n1-milk; n2+eggs; heal everything / ["eggs"] ["eggs"]
          lww       / clock n1 1 min fast; n1+milk; meanwhile n2+eggs        / ["milk"] ["milk"]
          pn        / nodes 2; n1+1; join; start over with or-set; n3+milk   / ["milk"] ["milk"] ["milk"]
          pn        / nodes 2; lose 100 % everywhere; n1+1                   / 1 0
          pn        / nodes 2; lose 90 % everywhere; n1+1                    / 1 1
          pn        / nodes 2; faults everywhere latency 3600 s; n1+1 n2+1   / 2 2
          operations-arrival / nodes 2; n1+1; duplicate n1->n2               / 1 2
          operations-arrival / nodes 2; n1+1; hold n1->n2; n2+10             / 11 10
          operations-arrival / nodes 2; n1+1; drop n1->n2; n1+10             / 11 10
          """)
  @Tag("long")
  void automaticStoryEndsWithItsValues(String rule, String story, String values) {
    var nodes = json("rule", "play", rule, "manual off; " + story, "--json").get("nodes");

    assertThat(nodes.valueStream().map(JsonNode::toString).collect(Collectors.joining(" ")))
        .isEqualTo(values);
  }

  @Test
  void nodeWithALogKeepsWhatItReceivedJustBeforeItsCrashInManualMode() {
    var end = json("rule", "play", "pn", "log on; n1+1>m1 m1>n2 n2:restart", "--json");

    assertThat(end.at("/nodes/n2").asInt()).isEqualTo(1);
  }

  @Test
  void readsAreListedWithNullForNoResult() {
    var story =
        "rule pn; nodes 3; manual off; consistency write 2 read 1; isolate n3; n1+1; read at n3;"
            + " consistency majority; read at n3";

    assertThat(json("rule", "play", story, "--json"))
        .hasToString(
            """
            {"nodes":{"n1":1,"n2":1,"n3":0},\
            "reads":[{"node":"n3","value":0},{"node":"n3","value":null}]}\
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "pn, n1+1 n1>m1 n3+1 m1>n2 n2>m2 n1+1 m2>n3 n3>n1",
    "operations, n1+1>m1 m1>n2 n2-1>m2 m2>n3",
    "operations, n1+1>m1 m1>n2 n2-1>m2 m2>n3 m1>n3"
  })
  @Tag("long")
  void realNodesGiveTheSameValuesBuffersAndClocksAsTheModel(String rule, String story) {
    var model = json("rule", "play", rule, story, "--json", "--clocks");

    assertThat(json("rule", "play", rule, story + "; heal everything", "--json", "--clocks"))
        .isEqualTo(model);
  }

  @Test
  void ruleOnTheCommandLineWinsOverThatOfTheFile() throws IOException {
    var file = file("rule versioned\nn1+1 n2+1 n1>n2\n");

    assertThat(json("rule", "play", file, "--json").at("/nodes/n2").asInt()).isEqualTo(1);
    assertThat(json("rule", "play", "pn", file, "--json").at("/nodes/n2").asInt()).isEqualTo(2);
    assertThat(json("rule", "play", file, "pn", "--json").at("/nodes/n2").asInt()).isEqualTo(2);
    assertThat(run("rule", "play", "pn", file, "n1+1")).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2-milk", "n2+1", "n2:restart; crash n2; n2+milk", "splt n1 | n2"})
  void errorNamesTheFileTheLineAndTheCommand(String line) throws IOException {
    var file = file("rule or-set # a cart\n\nn1+milk\n" + line + "\nn1+eggs");

    assertThat(run("rule", "play", file)).isEqualTo(2);
    assertThat(err.toString()).contains(file, "line 4", line.replaceAll(".*; ", ""));
  }

  @Test
  @Tag("long")
  void recordingOfAStoryHasABookmarkForEachStep() throws Exception {
    var saved = directory.resolve("demo.hearsay");

    assertThat(run("rule", "play", file("n1+1>m1; crash n1; m1>n2"), "--save", "" + saved))
        .isZero();

    assertThat(RecordingFile.read(saved, _ -> {}).bookmarks())
        .extracting(it -> it.name())
        .containsExactly("n1+1>m1", "crash n1", "m1>n2");
  }

  @Test
  @Tag("long")
  void exportPlaysTheStoryAndNamesItsOutputAfterIt() throws IOException {
    assertThat(run("export", file("n1+7>m1; crash n1; m1>n2"), "--as", "jsonl")).isZero();

    assertThat(directory.resolve("demo.jsonl")).content().contains("n2", "m1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"push", "pull", "push-pull fanout 2", "push stop after 1"})
  @Tag("long")
  void automaticAndExplicitRoundsGiveTheSimulatorsCurve(String mode) {
    var curve = new GossipSimulation(GossipNotation.parse(mode), 30, 0).run(7).informed();
    var setup = "nodes 30; seed 7; gossip " + mode;

    for (var steps :
        List.of(
            "; manual off; n1+1",
            "; n1+1" + "; round".repeat(curve.size() - 1),
            "; manual off; n1+1; meanwhile round; meanwhile round")) {
      var informed = json("rule", "play", "pn", setup + steps, "--json").get("informed");
      assertThat(informed.valueStream().map(JsonNode::asInt))
          .as(steps)
          .containsExactlyElementsOf(curve);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n2+1; round | ''",
        "gossip push; n2+1 | [1]",
        "gossip push; round | []",
        "gossip push; n2+1; round; gossip tree | [1,2]",
        "gossip push; n2+1; round; gossip tree; n1+1 | ''"
      })
  @Tag("long")
  void onlyAnUpdateInRoundsHasACurve(String story, String informed) {
    assertThat(json("rule", "play", "pn", story, "--json").path("informed")).hasToString(informed);
  }

  @Test
  @Tag("long")
  void aLargeClusterHasOneLineForEachValue() {
    assertThat(run("rule", "play", "pn", "nodes 20; gossip push; n2+5")).isZero();

    assertThat(out.toString().lines())
        .containsExactly("n1, n3-n20: 0", "n2: 5", RuleTexts.get("play.informed", 0, "1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "jsonl", "shiviz", "dot", "graphml"})
  @Tag("long")
  void exportsAStoryInRounds(String format) throws IOException {
    var story = file("gossip pull; n2+1; round");

    assertThat(run("export", story, "--as", format, "--out", "-")).as(err::toString).isZero();
    assertThat(out.toString()).contains("n1", "n2");
  }

  @Test
  void windowRefusesAnOptionThatContradictsTheStory() throws IOException {
    var file = file("n1+milk n1>n2");

    assertThat(run(file, "--nodes", "4")).isEqualTo(2);
    assertThat(run(file, "--rule", "pn")).isEqualTo(2);
    assertThat(err.toString()).contains("--nodes", "line 1", "n1+milk");
  }
}
