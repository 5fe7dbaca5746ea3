package hearsay.cli.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.story.StoryException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `hearsay rule` with the operation-based counter.
class PlayOperationsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1+1>m1 m1>n3 m1>n3                             | 1  | 0  | 2  | 1    | 1
          n1+1>m1 n1-1>m2 m2>n3                           | 0  | 0  | -1 | 0 m2 | 0 m2
          n1+1>m1 m1>n2 n2-1>m2 m2>n3                     | 1  | 0  | -1 | -1   | 0 m2
          n1+10>m1 m1>n2 n2-1>m2 m2>n3 m1>n3              | 10 | 9  | 9  | 9    | 9
          n1+1>m1 m1>n2 n1-1>m2 n2-1>m3 m3>n3 m2>n3 m1>n3 | 0  | 0  | -1 | -1   | -1
          """)
  void orderDecidesTheValueAndBufferOfN3(
      String story, int n1, int n2, String arrival, String fifo, String causal) {
    assertThat(play(story, "--json", "--delivery=arrival")).isEqualTo(json(n1, n2, arrival));
    assertThat(play(story, "--json", "--delivery=fifo")).isEqualTo(json(n1, n2, fifo));
    assertThat(play(story, "--json", "--delivery=causal")).isEqualTo(json(n1, n2, causal));
    assertThat(play(story, "--json")).isEqualTo(json(n1, n2, causal));
  }

  private static String json(int n1, int n2, String valueAndBuffer) {
    var n3 = List.of(valueAndBuffer.split(" "));
    var buffered = n3.size() == 1 ? "" : "\"n3\":[\"" + n3.getLast() + "\"]";
    return "{\"nodes\":{\"n1\":%d,\"n2\":%d,\"n3\":%s},\"buffered\":{%s}}"
        .formatted(n1, n2, n3.getFirst(), buffered);
  }

  @Test
  void buffersListTheirMessagesOnceInOrderOfArrival() {
    assertThat(play("n1+1>m1 n1+1>m7 n1+1>m3 m3>n2 m7>n2 m3>n2 m7>n3", "--json"))
        .endsWith("\"buffered\":{\"n2\":[\"m3\",\"m7\"],\"n3\":[\"m7\"]}}");
  }

  @Test
  void reportExplainsBuffersAndAnomalies() {
    var twoSenders = "n1+1>m1 m1>n2 n2-1>m2 m2>n3";
    Approvals.verify(
        "operations-report",
        String.join(
                "\n\n",
                play("n1+1>m1 m1>n3 m1>n3", "--delivery=arrival"),
                play(twoSenders, "--delivery=fifo"),
                play(twoSenders + " n2+1>m3 m3>n3"),
                play("n2+1>m1 m1>n1 n1+1 n1+1>m2 m2>n3", "--delivery=fifo"),
                play("n1+1>m1 n1:restart n1+1>m2 m2>n2"))
            + "\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operations --delivery FIFO",
        "Operations --delivery=Fifo",
        "--delivery fifo operations",
        "operations-fifo",
        "OPERATIONS-FIFO --delivery fifo"
      })
  void fifoHasSeveralSpellings(String words) {
    var command = "rule play " + words + " A+1>m1 m1>B B-1>m2 m2>C m2>C --json";

    assertThat(run(0, command.split(" "))).isEqualTo(json(1, 0, "-1"));
  }

  @ParameterizedTest
  @CsvSource({"n1+1>m1 n1>n2, n1>n2, m1>n2", "n1+5 n1>m1, n1>m1, n1+5>m1"})
  void wholeStateIsRefusedWithTheStepToWrite(String story, String step, String instead) {
    var reason = Texts.of(StoryException.class).get("step.state", 2, step, instead);

    assertThat(run(2, "rule", "play", "operations", story))
        .contains(CommandTexts.withAsciiQuotes(reason));
  }

  @ParameterizedTest
  @ValueSource(strings = {"pn", "or-set", "operations-arrival"})
  void orderIsRefusedForAnotherRule(String rule) {
    assertThat(run(2, "rule", "play", rule, "n1+1", "--delivery=fifo"))
        .contains(CommandTexts.get("delivery.rule", rule));
  }

  @Test
  void orderIsRefusedForARuleFile(@TempDir Path directory) throws IOException {
    var file = Files.createFile(directory.resolve("mine.py")).toString();

    assertThat(run(2, "rule", "play", file, "n1+1", "--delivery=fifo"))
        .contains(CommandTexts.get("delivery.rule", ""), "mine.py");
  }

  @Test
  void unknownWordsGetTheChoices() {
    assertThat(run(2, "rule", "play", "operations", "n1+1", "--delivery=casual"))
        .contains("arrival, fifo, causal");
    assertThat(run(2, "rule", "play", "operation", "n1+1"))
        .contains(RuleTexts.get("rule.meant", "or-set, operations", "operations"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operations",
        "operations --delivery fifo",
        "pn --delivery fifo",
        "pn operations-arrival",
        "pn --like operations"
      })
  void checkIsRefusedWithTheReason(String words) {
    assertThat(run(2, ("rule check " + words).split(" ")))
        .contains(RuleTexts.get("rule.operations"));
  }

  private static String play(String story, String... options) {
    var words = Stream.concat(Stream.of("rule", "play", "operations", story), Stream.of(options));
    return run(0, words.toArray(String[]::new));
  }

  private static String run(int exitCode, String... arguments) {
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    assertThat(RootCommand.execute(writer, writer, arguments)).as("%s", text).isEqualTo(exitCode);
    return text.toString().strip().replace(System.lineSeparator(), "\n");
  }
}
