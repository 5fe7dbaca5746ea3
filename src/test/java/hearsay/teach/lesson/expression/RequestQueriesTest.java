package hearsay.teach.lesson.expression;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.JournalEvent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestQueriesTest {
  private static final List<String> CONDITIONS =
      List.of(
          "settled",
          "waiting=1",
          "confirmed=1",
          "unknown=1",
          "confirmed(n1)",
          "unknown(n1)",
          "answered(n1)",
          "stale(n1)",
          "failed(n1)",
          "read(n1)=7",
          "answered(n2)");

  /// An amount of 0 is a read.
  @ParameterizedTest
  @CsvSource({
    "7, WAITING, waiting=1",
    "7, CONFIRMED, settled confirmed=1 confirmed(n1)",
    "7, UNKNOWN, settled unknown=1 unknown(n1)",
    "0, WAITING, waiting=1",
    "0, CONFIRMED, settled answered(n1) read(n1)=7",
    "0, STALE, settled answered(n1) stale(n1) read(n1)=7",
    "0, FAILED, settled failed(n1)"
  })
  void conditionsFollowTheRequestAndExplainThemselves(int amount, Status status, String expected) {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 7).tell("n1", "n2");
    var state =
        status == Status.FAILED ? null : story.snapshot().running().getFirst().state().asCounter();
    story.happens(
        new JournalEvent.RequestStarted(
            new ClientRequest(
                1,
                "n1",
                amount == 0
                    ? new ClientRequest.Read()
                    : new ClientRequest.Write(Operation.of(amount)),
                Status.WAITING,
                1,
                2,
                null)));
    if (status != Status.WAITING) {
      story.happens(
          new JournalEvent.RequestEnded(
              new ClientRequest(
                  1,
                  "n1",
                  amount == 0
                      ? new ClientRequest.Read()
                      : new ClientRequest.Write(Operation.of(amount)),
                  status,
                  2,
                  2,
                  state)));
    }
    var now = new Snapshots(story.snapshot(), Map.of());

    var held = CONDITIONS.stream().filter(text -> Expression.parse(text).holds(now)).toList();

    assertThat(held).containsExactly(expected.split(" "));
    for (var text : CONDITIONS) {
      var unmet = Expression.parse(held.contains(text) ? "not " + text : text);
      assertThat(unmet.explainUnmet(now)).isNotBlank().doesNotContain("{");
    }
  }
}
