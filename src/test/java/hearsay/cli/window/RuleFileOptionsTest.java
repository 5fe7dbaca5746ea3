package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import hearsay.story.FileKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleFileOptionsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--bug=sums",
        "--consistency=majority",
        "--engine=pekko",
        "--discovery-port=1",
        "--class=2",
        "--kiosk"
      })
  @Tag("long")
  void optionOfABuiltInCounterIsRefused(String option) {
    var name = option.replaceFirst("=.*", "");

    assertThat(refusal("--rule-file", "absent.py", option))
        .contains(CommandTexts.get("own.option", name, "--rule-file"));
  }

  @ParameterizedTest
  @CsvSource({
    "--rule=pn, own.rule",
    "--lesson=partition-and-heal, own.lesson",
    "run.hearsay, own.recording"
  })
  void secondSourceOfARuleIsRefused(String argument, String key) {
    assertThat(refusal("--command=absent", argument)).contains(CommandTexts.get(key, "--command"));
  }

  @Test
  void tooManyNodesAreRefused() {
    assertThat(refusal("--rule-file=absent.py", "--nodes=13"))
        .contains(CommandTexts.get("own.nodes", 12, 13));
  }

  @Test
  void ruleFileInTheWrongPlaceIsNotRun() {
    assertThat(refusal("--rule", "mine.py")).contains(CommandTexts.get("rule.file", "mine.py"));
    assertThat(refusal("Mine.PY")).contains(FileKind.RULE.advice(Path.of("Mine.PY")));
  }

  @Test
  @Tag("long")
  void fileThatCannotBeLoadedIsReportedWithItsLine(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("typo.py"), "\n".repeat(41) + "def empty(:\n");

    assertThat(refusal("--rule-file", file.toString()))
        .contains("typo.py", "42")
        .doesNotContain("--help");
  }

  private static String refusal(String... arguments) {
    var err = new StringWriter();
    var exit =
        RootCommand.execute(
            new PrintWriter(new StringWriter()), new PrintWriter(err, true), arguments);
    assertThat(exit).as(err.toString()).isEqualTo(2);
    return err.toString();
  }
}
