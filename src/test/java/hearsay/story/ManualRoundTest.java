package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StoryRecorder;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `round at` in manual mode starts an anti-entropy exchange whose messages wait.
class ManualRoundTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes 2; n1+1; round at n2               | 1 0 | m1 PULL n1
          nodes 2; n1+1; round at n2; m1>n1        | 1 0 | m2 PUSH n2
          nodes 2; n1+1; round at n2; m1>n1; m2>n2 | 1 1 | ''
          """)
  void pullAndItsAnswerWaitOnTcpAndInMemory(String story, String values, String waiting)
      throws Exception {
    for (var host : List.of(Host.SYSTEM, new MemoryHost())) {
      var end = play(Rule.VERSIONED, story, host);

      assertThat(values(end)).isEqualTo(values);
      assertThat(waiting(end)).isEqualTo(waiting);
    }
  }

  @Test
  void roundAsksEveryPeerUnderTheNextFreeName() throws Exception {
    var end = play(Rule.VERSIONED, "nodes 4; n1+1>m1; drop m1 to n2; round at n3");

    assertThat(waiting(end)).isEqualTo("m2 PULL n1, m2 PULL n2, m2 PULL n4");
  }

  @Test
  void nodeThatLearnsFromAPullAnswersOnceAndTellsNobodyElse() throws Exception {
    var end = play(Rule.VERSIONED, "nodes 3; n1+1; round at n1; m1>n2");

    assertThat(values(end)).isEqualTo("1 1 0");
    assertThat(waiting(end)).isEqualTo("m1 PULL n3, m2 PUSH n1");
  }

  @Test
  void countersThatDifferExchangeTheirEntries() throws Exception {
    var story = "nodes 2; n1+1; n2+2; round at n2; m1>n1";

    assertThat(waiting(play(Rule.PN, story))).isEqualTo("m2 REQUEST n2");
    var end = play(Rule.PN, story + "; m2>n2; m3>n1");
    assertThat(values(end)).isEqualTo("3 3");
    assertThat(waiting(end)).isEmpty();
  }

  @Test
  void storysOwnMessageKeepsANameThatARoundHasTaken() throws Exception {
    var end = play(Rule.VERSIONED, "nodes 2; round at n1; n1+1>m1; m1>n2");

    assertThat(values(end)).isEqualTo("1 1");
  }

  private static ClusterSnapshot play(Rule rule, String story) throws Exception {
    return play(rule, story, new MemoryHost());
  }

  private static ClusterSnapshot play(Rule rule, String story, Host host) throws Exception {
    var base = ClusterSettings.of(1).withRule(rule).withHost(host);
    return StoryRecorder.record(Story.parse(story), base).journal().latest();
  }

  private static String values(ClusterSnapshot end) {
    return end.running().stream()
        .map(it -> it.shownValue().toString())
        .collect(Collectors.joining(" "));
  }

  private static String waiting(ClusterSnapshot end) {
    return end.waiting().stream()
        .map(it -> it.name() + " " + it.message().kind() + " " + it.link().to())
        .collect(Collectors.joining(", "));
  }
}
