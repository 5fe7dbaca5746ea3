package hearsay.cli.window;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import hearsay.cli.support.CommandTexts;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class GossipOptionTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--rule=operations",
        "--delivery=fifo",
        "--rule-file=absent.py",
        "--consistency=majority",
        "--bug=sums"
      })
  void unsuitableSetupIsRefusedWithTheReason(String option) {
    assertThat(refusal("--gossip=push", option))
        .contains(CommandTexts.get("gossip.unsuitable", "push", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--engine=pekko", "--class=0"})
  void nodesOfOtherProcessesAreRefused(String option) {
    assertThat(refusal("--gossip=push", option))
        .contains(CommandTexts.get("gossip.external", "push"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--lesson=rumour", "--kiosk", "absent.hearsay"})
  void scenarioWithItsOwnGossipIsRefused(String option) {
    assertThat(refusal("--gossip=push", option)).contains(CommandTexts.get("gossip.scenario"));
  }

  private static String refusal(String... arguments) {
    var text = new StringWriter();
    var writer = new PrintWriter(text, true);
    assertThat(RootCommand.execute(writer, writer, arguments)).as("%s", text).isEqualTo(2);
    return text.toString();
  }
}
