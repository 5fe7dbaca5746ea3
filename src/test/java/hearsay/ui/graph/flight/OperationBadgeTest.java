package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Stories;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class OperationBadgeTest {
  private static ClusterSnapshot snapshot;
  private static List<StampedOperation> operations;

  @BeforeAll
  static void play() throws Exception {
    var story = "n1+1>m1 m1>n2 n2-1>m2 n2+5>m3 n2+7>m4 m2>n3";
    snapshot = Stories.record(Rule.OPERATIONS_CAUSAL, story).journal().latest();
    operations = snapshot.broadcasts().orElseThrow().delivered(snapshot.node("n2").orElseThrow());
  }

  @Test
  void broadcastShowsItsAmountAndItsVector() {
    assertThat(lines(new Message.Broadcast(operations.get(1)))).containsExactly("−1 V=(1, 1, 0)");
  }

  @Test
  void broadcastInArrivalOrderShowsNoVector() throws Exception {
    var now = Stories.record(Rule.OPERATIONS_ARRIVAL, "nodes 2; n1+4>m1").journal().latest();
    var sent = now.broadcasts().orElseThrow().delivered(now.node("n1").orElseThrow()).getFirst();

    assertThat(lines(new Message.Broadcast(sent), now)).containsExactly("+4");
  }

  @Test
  void resendNamesItsFirstOperationsAndCountsTheRest() {
    assertThat(lines(new Message.Resend(operations)))
        .containsExactly(
            "m1 +1 V=(1, 0, 0)",
            "m2 −1 V=(1, 1, 0)",
            Texts.of(MessageContent.class, "badges").get("more", 2));
  }

  private static List<String> lines(Message message) {
    return lines(message, snapshot);
  }

  private static List<String> lines(Message message, ClusterSnapshot now) {
    return MessageContent.of(message, Replicas.of(now), Replicas.MAX_ROW_ENTRIES).cells().stream()
        .map(cell -> (cell.figure() + " " + cell.label()).strip())
        .toList();
  }
}
