package hearsay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionAliasTest {
  @ParameterizedTest
  @CsvSource({
    "--rule versioned, --rule, VERSIONED",
    "lab --rule Part0, --rule, VERSIONED",
    "tour --out x --rule VERSIONED, --rule, VERSIONED",
    "--bug early-ack, --bug, EARLY_ACK",
    "simulate --mistake haste, --bug, EARLY_ACK",
    "node --listen 127.0.0.1:0 --bug sums, --bug, SUMS",
    "check-node 127.0.0.1:1 --timeout 2s, --timeout, PT2S",
    "check-node 127.0.0.1:1 --patience 2s, --timeout, PT2S",
  })
  @Tag("long")
  void acceptsStandardNamesAndAliases(String line, String option, String expected) {
    var commands = RootCommand.commandLine().parseArgs(line.split(" ")).asCommandLineList();
    Object value = commands.getLast().getCommandSpec().findOption(option).getValue();

    assertThat(value).hasToString(expected);
  }

  @Test
  @Tag("long")
  void bothSpellingsGiveTheSameResult() {
    assertThat(output("simulate --minimal --rule versioned --json"))
        .contains("\"steps\"")
        .isEqualTo(output("simulate --least --rule part0 --json"));
  }

  @Test
  @Tag("long")
  void jsonGivesTheReplayCommandWithTheCurrentNames() {
    assertThat(output("simulate --seed 1 --nodes 2 --mistake addition --json"))
        .contains("--bug addition --open\"")
        .doesNotContain("--mistake");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--bug", "--mistake"})
  void anErrorNamesTheOptionAsTyped(String option) {
    assertThat(output("simulate " + option + "=x")).contains("'" + option + "'", "early-ack");
  }

  private static String output(String line) {
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    RootCommand.execute(writer, writer, line.split(" "));
    return text.toString();
  }
}
