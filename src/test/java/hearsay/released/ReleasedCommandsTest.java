package hearsay.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.engine.net.http.Json;
import hearsay.teach.lesson.file.LessonFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  static List<Path> lessons() throws IOException {
    return Samples.endingWith(".yaml");
  }

  static List<Path> programs() throws IOException {
    return Samples.endingWith(".java.txt");
  }

  static Stream<JsonNode> stories() throws IOException {
    return Samples.json(Samples.ROOT.resolve("d2558802/stories.json")).valueStream();
  }

  @ParameterizedTest
  @MethodSource("optionLists")
  void everyCommandKeepsItsOptions(Path file) throws IOException {
    var root = RootCommand.commandLine();
    for (var released : Samples.json(file).properties()) {
      var command = root;
      for (var word : released.getKey().split(" ", -1)) {
        command = word.isEmpty() ? command : command.getSubcommands().get(word);
        assertThat(command).as(released.getKey()).isNotNull();
      }

      assertThat(command.getCommandSpec().optionsMap().keySet())
          .as(released.getKey())
          .containsAll(released.getValue().valueStream().map(JsonNode::asString).toList());
    }
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void aCopiedLessonStillOpens(Path lesson) throws IOException {
    assertThat(LessonFile.read(lesson, 1).lesson()).isPresent();
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("lessons")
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
  @MethodSource("stories")
  void aStoryGivesTheReleasedJson(JsonNode story) throws IOException {
    var command = new ArrayList<>(List.of("rule", "play", "--json"));
    story.get("arguments").forEach(word -> command.add(word.asString()));

    assertThat(run(command.toArray(String[]::new))).as("%s", output).isZero();
    Samples.assertContains(Json.parse(output.toString().getBytes(UTF_8)), story.get("json"));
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

  @Test
  void benchNamesTheMavenCommand() {
    assertThat(run("bench", "--quick", "--only", "burst")).isEqualTo(2);
    assertThat(output.toString()).contains("mvn -Pbench verify");
  }

  private int run(String... args) {
    var writer = new PrintWriter(output, true);
    return RootCommand.execute(writer, writer, args);
  }
}
