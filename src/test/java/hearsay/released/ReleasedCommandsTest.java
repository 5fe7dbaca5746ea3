package hearsay.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import hearsay.teach.lesson.file.LessonFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ReleasedCommandsTest {
  private final StringWriter output = new StringWriter();

  static List<Path> optionLists() throws IOException {
    return Samples.endingWith("options.json");
  }

  /// Returns each version of a lesson once, although several releases may share it.
  static List<Path> lessons() throws IOException {
    var byContent = new LinkedHashMap<String, Path>();
    for (var file : Samples.endingWith(".yaml")) {
      byContent.putIfAbsent(Files.readString(file), file);
    }
    return List.copyOf(byContent.values());
  }

  static List<Path> programs() throws IOException {
    return Samples.endingWith(".java.txt");
  }

  static List<JsonNode> stories() throws IOException {
    var stories = new ArrayList<JsonNode>();
    for (var file : Samples.endingWith("stories.json")) {
      Samples.json(file).forEach(stories::add);
    }
    return stories;
  }

  static List<Path> storyFiles() throws IOException {
    return Samples.endingWith(".story");
  }

  static List<String> problems() throws IOException {
    var problems = new ArrayList<String>();
    for (var file : Samples.endingWith("problems.jsonl")) {
      problems.addAll(Files.readAllLines(file));
    }
    return problems;
  }

  @ParameterizedTest
  @MethodSource("optionLists")
  void everyOptionIsKeptOrListedInTheChangelog(Path file) throws IOException {
    var changelog = Samples.changelog();
    var root = RootCommand.commandLine();
    for (var released : Samples.json(file).properties()) {
      if (changelog.contains("| `hearsay " + released.getKey() + "` |")) {
        continue;
      }
      var command = root;
      for (var word : released.getKey().split(" ", -1)) {
        command = word.isEmpty() ? command : command.getSubcommands().get(word);
        assertThat(command).as(released.getKey()).isNotNull();
      }

      assertThat(command.getCommandSpec().optionsMap().keySet())
          .as(released.getKey())
          .containsAll(
              released
                  .getValue()
                  .valueStream()
                  .map(JsonNode::asString)
                  .filter(option -> !changelog.contains("\n| `" + option + "` |"))
                  .toList());
    }
  }

  @ParameterizedTest
  @MethodSource("lessons")
  @Tag("long")
  void aCopiedLessonStillOpens(Path lesson) throws IOException {
    assertThat(LessonFile.read(lesson, 1).lesson()).isPresent();
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("lessons")
  @Sweep.Sample(every = 8)
  void aCopiedLessonStillRuns(Path lesson) {
    assertThat(run("lesson", "run", lesson.toString())).as("%s", output).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "merge-maximum",
        "src/test/resources/hearsay/released/e1b6e21c/lessons/merge-maximum.yaml"
      })
  void savedAnswersKeepTheirMarks(String lesson) {
    var answers = Samples.ROOT.resolve("e1b6e21c/answers.txt");

    assertThat(run("lesson", "grade", lesson, answers.toString())).as("%s", output).isZero();
    assertThat(output.toString()).contains("Student One,1 of 2,page 3; page 4,page 4,");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vector-clocks",
        "src/test/resources/hearsay/released/d2558802/lessons/vector-clocks.yaml"
      })
  void savedAnswersToALessonInManualModeKeepTheirMarks(String lesson) {
    var answers = Samples.ROOT.resolve("d2558802/vector-clocks-answers.txt");

    assertThat(run("lesson", "grade", lesson, answers.toString())).as("%s", output).isZero();
    assertThat(output.toString())
        .contains("Student One,2 of 4,page 3; page 4; page 5; page 6,page 3; page 5,");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "one-bridge",
        "src/test/resources/hearsay/released/33c1c0d5e/lessons/one-bridge.yaml"
      })
  void recordingsOfALessonKeepTheirMarks(String lesson) {
    var homework = Samples.ROOT.resolve("73a83074/homework");

    assertThat(run("lesson", "grade", lesson, homework.toString())).as("%s", output).isZero();

    assertThat(output.toString())
        .contains("\nsolved,2 of 2,page 1; all-crossed,,")
        .contains("\nunsolved,0 of 2,page 1; all-crossed,page 1; all-crossed,");
  }

  @ParameterizedTest
  @MethodSource("stories")
  void aStoryGivesTheReleasedJson(JsonNode story) throws IOException {
    var command = new ArrayList<>(List.of("rule", "play", "--json"));
    story.get("arguments").forEach(word -> command.add(word.asString()));

    assertPrints(story.get("json"), command.toArray(String[]::new));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("storyFiles")
  void aStoryFileGivesTheReleasedJson(Path story) throws IOException {
    var released = Samples.json(Path.of(story.toString().replace(".story", ".json")));

    assertPrints(released, "rule", "play", "--json", story.toString());
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("problems")
  void aSeedGivesTheReleasedProblem(String line) throws IOException {
    var problem = Json.parse(line.getBytes(UTF_8));

    assertPrints(
        problem,
        "practice",
        problem.get("topic").asString(),
        "--difficulty=" + problem.get("difficulty").asString(),
        "--seed=" + problem.get("seed").asString(),
        "--json");
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("programs")
  void aProgramThatSpeaksRuleProtocol1StillPasses(Path sample, @TempDir Path scratch)
      throws IOException {
    var program = Files.copy(sample, scratch.resolve("Counter.java"));
    var java = '"' + Path.of(System.getProperty("java.home"), "bin", "java").toString() + '"';

    assertThat(run("rule", "check", "--command", java, program.toString()))
        .as("%s", output)
        .isZero();
  }

  private void assertPrints(JsonNode released, String... args) throws IOException {
    assertThat(run(args)).as("%s", output).isZero();
    Samples.assertContains(Json.parse(output.toString().getBytes(UTF_8)), released);
  }

  private int run(String... args) {
    var writer = new PrintWriter(output, true);
    return RootCommand.execute(writer, writer, args);
  }
}
