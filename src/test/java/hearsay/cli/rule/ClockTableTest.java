package hearsay.cli.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cli.RootCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ClockTableTest {
  private static String play(String... arguments) {
    var out = new StringWriter();
    var writer = new PrintWriter(out, true);
    assertThat(RootCommand.execute(writer, writer, arguments)).isZero();
    return out.toString();
  }

  @Test
  void jsonListsTheEventsInTheOrderOfTheStory() {
    assertThat(play("rule", "play", "pn", "n1+1 n1>n2", "--clocks", "--json").strip())
        .isEqualTo(
            """
            {"nodes":{"n1":1,"n2":1},"events":[{"node":"n1","lamport":1,"vector":[1,0]},\
            {"node":"n1","lamport":2,"vector":[2,0]},{"node":"n2","lamport":3,"vector":[2,1]}]}\
            """);
  }

  @Test
  void theTableHasARowForEachEventAndIsFollowedByTheValues() {
    var lines = play("rule", "play", "or-set", "n1+milk>m1 m1>n2", "--clocks").lines().skip(1);

    assertThat(lines.map(line -> line.replaceAll(" +", " ")))
        .containsExactly("n1+milk>m1 n1 1 (1, 0)", "m1>n2 n2 2 (1, 1)", "", "n1: milk", "n2: milk");
  }
}
