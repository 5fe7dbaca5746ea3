package hearsay.cluster;

import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static hearsay.cluster.Clusters.openFlights;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.InFlightMessage;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Losing and doubling this very frame. Under Part 0 a PUSH is all that brings an operation before
/// the next round.
class FrameStepsTest {
  private static final Link LINK = new Link("n1", "n2");

  private Cluster cluster;

  @AfterEach
  void close() {
    cluster.close();
  }

  private void start(Rule rule) throws IOException {
    cluster = Cluster.start(new ClusterSettings(2, rule, Topology.MESH, 0, 1));
    cluster.time().pause();
  }

  private List<InFlightMessage> flights(Predicate<InFlightMessage> wanted) {
    return cluster.journal().latest().flights().values().stream()
        .filter(flight -> flight.link().equals(LINK))
        .filter(wanted)
        .toList();
  }

  private static boolean isPush(InFlightMessage flight) {
    return flight.message() instanceof Message.Push || flight.message() instanceof Message.Delta;
  }

  private boolean isHeld(FrameKey key) {
    return events(cluster, JournalEvent.FrameHeld.class).anyMatch(held -> held.frame().equals(key));
  }

  /// Clicks on n1 and waits until n2 holds the frame that tells of it.
  private FrameKey onItsWay() {
    cluster.operate("n1", 1).join();
    eventually()
        .until(() -> flights(FrameStepsTest::isPush).stream().anyMatch(it -> isHeld(it.frame())));
    return flights(FrameStepsTest::isPush).getFirst().frame();
  }

  private List<FrameKey> delivered(Predicate<FrameKey> wanted) {
    return events(cluster, JournalEvent.FrameDelivered.class)
        .map(JournalEvent.FrameDelivered::frame)
        .filter(wanted)
        .toList();
  }

  @Test
  void aDroppedFrameIsLostByNameAndDigestsRepair() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();

    assertThat(cluster.linkEditor().dropFrame(frame)).isTrue();

    assertThat(events(cluster, JournalEvent.FrameLost.class))
        .contains(new JournalEvent.FrameLost(frame, LINK, LossReason.DROPPED.detail()));
    assertThat(cluster.linkEditor().dropFrame(frame)).as("lost already").isFalse();
    cluster.time().resume();
    awaitConverged(cluster, 1);
  }

  @Test
  void aDuplicatedFrameArrivesTwice() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();

    assertThat(cluster.linkEditor().duplicateFrame(frame)).isTrue();

    assertThat(flights(FrameStepsTest::isPush)).hasSize(2);
    cluster.time().resume();
    eventually().until(() -> delivered(key -> key.original().equals(frame)).size() == 2);
    awaitConverged(cluster, 1);
  }

  @Test
  void aFrameThatArrivedIsTooLate() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.time().resume();
    awaitConverged(cluster, 1);

    assertThat(cluster.linkEditor().dropFrame(frame)).isFalse();
    assertThat(cluster.linkEditor().duplicateFrame(frame)).isFalse();
    assertThat(cluster.linkEditor().dropFrame(new FrameKey(-77, 1, 0))).isFalse();
  }

  @Test
  void aFrameOfADiallerWhoHasGoneCanBePutOnItsWayAndItsFateIsTold() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.crash("n1");
    assertThat(cluster.linkEditor().duplicateFrame(frame)).isTrue();
    var copy = new FrameKey(frame.connection(), frame.ordinal(), 1);

    cluster.crash("n2");

    eventually()
        .untilAsserted(() ->
            assertThat(events(cluster, JournalEvent.FrameLost.class))
                .extracting(JournalEvent.FrameLost::frame)
                .contains(copy));
    assertThat(openFlights(cluster)).isEmpty();
  }

  @Test
  void whatAForeignNodeSaysCanBeDropped() throws IOException {
    start(Rule.VERSIONED);
    try (var stranger = new TinyForeignNode()) {
      var said = new Message.Push(new VersionedCounter(7, 7));
      stranger.say(cluster.address("n1"), said);
      var link = new Link(stranger.name(), "n1");
      eventually()
          .until(() ->
              events(cluster, JournalEvent.FrameHeld.class)
                  .anyMatch(held -> held.link().equals(link)));
      var frame =
          cluster.journal().latest().flights().values().stream()
              .filter(flight -> flight.link().equals(link))
              .findAny()
              .orElseThrow()
              .frame();

      assertThat(cluster.linkEditor().dropFrame(frame)).isTrue();

      cluster.time().resume();
      cluster.operate("n1", 1).join();
      awaitConverged(cluster, 1);
    }
  }
}
