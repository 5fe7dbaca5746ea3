package hearsay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionNamesTest {
  @ParameterizedTest
  @CsvSource({
    "--rule versioned, --rule, VERSIONED",
    "tour --out x --rule VERSIONED, --rule, VERSIONED",
    "--bug early-ack, --bug, EARLY_ACK",
    "node --listen 127.0.0.1:0 --bug sums, --bug, SUMS",
    "check-node 127.0.0.1:1 --timeout 2s, --timeout, PT2S",
  })
  @Tag("long")
  void acceptsTheCurrentNames(String line, String option, String expected) {
    var commands = RootCommand.commandLine().parseArgs(line.split(" ")).asCommandLineList();
    Object value = commands.getLast().getCommandSpec().findOption(option).getValue();

    assertThat(value).hasToString(expected);
  }

  @Test
  @Tag("long")
  void jsonGivesTheReplayCommandWithTheCurrentNames() {
    assertThat(output("simulate --seed 1 --nodes 2 --bug addition --json"))
        .contains("--bug addition --open\"");
  }

  @ParameterizedTest
  @CsvSource({
    "simulate --mistake sums, --mistake",
    "simulate --bug haste, haste",
    "simulate --rule part0 --schedules 1, part0",
    "simulate --least --bug sums, --least"
  })
  void aRetiredNameIsAnError(String line, String name) {
    assertThat(output(line)).startsWith("hearsay simulate: ").contains("'" + name + "'");
  }

  private static String output(String line) {
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    RootCommand.execute(writer, writer, line.split(" "));
    return text.toString();
  }
}
