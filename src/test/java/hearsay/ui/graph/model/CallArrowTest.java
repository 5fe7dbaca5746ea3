package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.GossipCall;
import hearsay.journal.snapshot.GossipCall.Progress;
import hearsay.run.PlayedStory;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallArrowTest {
  private static final Link CALL = new Link("n1", "n2");

  @ParameterizedTest
  @CsvSource({
    "MOVING, NONE, n1 PLAIN",
    "ARRIVED, NONE, n1 PLAIN",
    "ARRIVED, MOVING, n1 PLAIN",
    "ARRIVED, ARRIVED, n1 PLAIN",
    "LOST, NONE, n1 LOST",
    "USEFUL, ARRIVED, n1 USEFUL",
    "ARRIVED, USEFUL, n1 ASKED; n2 USEFUL",
    "ARRIVED, LOST, n1 PLAIN; n2 LOST",
    "USEFUL, USEFUL, n1 USEFUL; n2 USEFUL"
  })
  void showsWhoCalledAndWhichWayAnUpdateWent(Progress call, Progress reply, String expected) {
    assertThat(CallArrow.of(Map.of(CALL, new GossipCall(call, reply))))
        .allMatch(arrow -> arrow.isReply() != arrow.link().equals(CALL))
        .map(arrow -> arrow.link().from() + " " + arrow.kind())
        .containsExactly(expected.split("; ", -1));
  }

  @ParameterizedTest
  @CsvSource({"push", "pull"})
  void updateHasItsArrowFromTheMomentItIsSent(String style) throws Exception {
    var journal = PlayedStory.of("nodes 2; gossip " + style + "; n1+1; round");
    var sent =
        journal.read(0, Integer.MAX_VALUE).stream()
            .filter(it ->
                it.event() instanceof JournalEvent.FrameSent frame
                    && frame.message().kind() == MessageKind.STATE)
            .findFirst()
            .orElseThrow();

    assertThat(CallArrow.of(journal.snapshotAt(sent.position() + 1)))
        .filteredOn(arrow -> arrow.kind() == CallArrow.Kind.USEFUL)
        .map(CallArrow::link)
        .containsExactly(CALL);
  }

  @Test
  void mutualCallsAndTheirRepliesEachHaveALane() {
    var call = new GossipCall(Progress.ARRIVED, Progress.USEFUL);

    assertThat(CallArrow.of(Map.of(CALL, call, CALL.reversed(), call)))
        .map(arrow -> arrow.link().equals(CALL) ? arrow.lane() : -arrow.lane())
        .containsExactlyInAnyOrder(-1.5, -0.5, 0.5, 1.5);
  }
}
