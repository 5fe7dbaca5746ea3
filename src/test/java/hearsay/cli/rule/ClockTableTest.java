package hearsay.cli.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.journal.spacetime.NodeMark;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockTableTest {
  private static String play(String... arguments) {
    var out = new StringWriter();
    var writer = new PrintWriter(out, true);
    assertThat(RootCommand.execute(writer, writer, arguments)).isZero();
    return out.toString();
  }

  /// Returns the lines below the heading, with single spaces.
  private static List<String> rows(String rule, String story, String option) {
    var lines = play("rule", "play", rule, story, option).lines().skip(1);
    return lines.map(line -> line.replaceAll(" +", " ")).toList();
  }

  @Test
  void jsonListsTheEventsInTheOrderOfTheStoryAndKeepsTheNodesOwnNames() {
    assertThat(play("rule", "play", "pn", "names P Q; P+5=a P>Q", "--clocks", "--json").strip())
        .isEqualTo(
            """
            {"nodes":{"n1":5,"n2":5},"events":[\
            {"node":"n1","name":"a","lamport":1,"vector":[1,0],"version":[1,0],"value":5},\
            {"node":"n1","lamport":2,"vector":[2,0],"version":[1,0],"value":5},\
            {"node":"n2","lamport":3,"vector":[2,1],"version":[1,0],"value":5}]}\
            """);
  }

  @Test
  void theTableHasARowForEachEventAndIsFollowedByTheValues() {
    assertThat(rows("or-set", "n1+milk>m1 m1>n2", "--clocks"))
        .containsExactly(
            "n1+milk>m1 n1 1 (1, 0) (1, 0) milk",
            "m1>n2 n2 2 (1, 1) (1, 0) milk",
            "",
            "n1: milk",
            "n2: milk");
  }

  @Test
  void localEventsCountAndAVersionCountsOnlyUpdates() {
    assertThat(rows("pn", "n1=a n1+10>m1=b m1>n2=c n2-1>m2=d m2>n3=e", "--clocks"))
        .startsWith(
            "n1=a n1 a 1 (1, 0, 0) (0, 0, 0) 0",
            "n1+10>m1=b n1 b 2 (2, 0, 0) (1, 0, 0) 10",
            "m1>n2=c n2 c 3 (2, 1, 0) (1, 0, 0) 10",
            "n2-1>m2=d n2 d 4 (2, 2, 0) (1, 1, 0) 9",
            "m2>n3=e n3 e 5 (2, 2, 1) (0, 1, 0) -1");
  }

  @Test
  void theTableUsesTheNamesOfTheProcesses() {
    assertThat(rows("pn", "names P Q; P>m1 m1>Q=b", "--clocks"))
        .startsWith("P>m1 P 1 (1, 0) (0, 0) 0", "m1>Q=b Q b 2 (1, 1) (0, 0) 0");
  }

  @Test
  void rowsSayWhichOperationIsBufferedDeliveredOrDiscarded() {
    var marks = Texts.of(NodeMark.class);

    assertThat(rows("operations", "n1+10>m1 n1-1>m2 m2>n2 m1>n2 m1>n2", "--clocks"))
        .containsSequence(
            "m2>n2 n2 3 (2, 1) (0, 0) 0 " + marks.get("mark.buffered", "m2"),
            "m1>n2 n2 4 (2, 2) (2, 0) 9 " + marks.get("mark.delivered", "m1"),
            "m1>n2 n2 5 (2, 3) " + marks.get("mark.delivered", "m2"),
            "m1>n2 n2 6 (2, 4) (2, 0) 9 " + marks.get("mark.discarded"));
  }

  @Test
  void detailAddsTheRowsOfTheCard() {
    assertThat(rows("or-set", "n1+milk>m1 n2+eggs m1>n2", "--labels=detail").get(2))
        .startsWith("m1>n2 n2 2 (1, 2) (1, 1) eggs, milk ")
        .contains("n1·1", "n2·1");
  }
}
