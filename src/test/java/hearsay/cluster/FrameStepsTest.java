package hearsay.cluster;

import static hearsay.base.text.Wording.CLUSTER;
import static hearsay.cluster.Clusters.awaitConverged;
import static hearsay.cluster.Clusters.events;
import static hearsay.cluster.Clusters.eventually;
import static hearsay.cluster.Clusters.openFlights;
import static hearsay.cluster.Clusters.value;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.link.LinkEditor;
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
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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

    assertThat(cluster.steps().dropFrame(frame)).isTrue();

    assertThat(events(cluster, JournalEvent.FrameLost.class))
        .contains(new JournalEvent.FrameLost(frame, LINK, LossReason.DROPPED.detail()));
    assertThat(cluster.steps().undoable()).contains(CLUSTER.text("dropped", "delta n1→n2"));
    assertThat(cluster.steps().dropFrame(frame)).as("lost already").isFalse();
    cluster.time().resume();
    awaitConverged(cluster, 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aDropTakenBackPutsTheFrameOnItsWayAsACopy(Rule rule) throws IOException {
    start(rule);
    var frame = onItsWay();
    cluster.steps().dropFrame(frame);
    assertThat(flights(flight -> flight.frame().equals(frame))).isEmpty();

    assertThat(cluster.steps().undo())
        .hasValueSatisfying(said -> assertThat(said.caption()).startsWith("Dropped"));

    var copy = new FrameKey(frame.connection(), frame.ordinal(), 1);
    assertThat(flights(flight -> flight.frame().equals(copy))).hasSize(1);
    cluster.time().resume();
    eventually().until(() -> delivered(copy::equals).size() == 1);
    awaitConverged(cluster, 1);
    assertThat(delivered(frame::equals)).isEmpty();
  }

  @Test
  void aDropCanBeDoneAgainAndAgain() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.steps().dropFrame(frame);
    cluster.steps().undo();

    assertThat(cluster.steps().redo())
        .contains(new LinkEditor.UndoResult("Dropped delta n1→n2", false));
    assertThat(flights(FrameStepsTest::isPush)).isEmpty();
    cluster.steps().undo();

    assertThat(flights(FrameStepsTest::isPush))
        .extracting(flight -> flight.frame().copy())
        .containsExactly(2);
  }

  @Test
  void aDuplicatedFrameArrivesTwice() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();

    assertThat(cluster.steps().duplicateFrame(frame)).isTrue();

    assertThat(flights(FrameStepsTest::isPush)).hasSize(2);
    assertThat(cluster.steps().undoable()).contains(CLUSTER.text("duplicated", "delta n1→n2"));
    cluster.time().resume();
    eventually().until(() -> delivered(key -> key.original().equals(frame)).size() == 2);
    awaitConverged(cluster, 1);
  }

  @Test
  void aDuplicateTakenBackIsLostIfItIsStillOnItsWay() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.steps().duplicateFrame(frame);

    assertThat(cluster.steps().undo())
        .contains(new LinkEditor.UndoResult("Duplicated delta n1→n2", false));

    assertThat(flights(FrameStepsTest::isPush))
        .extracting(InFlightMessage::frame)
        .containsExactly(frame);
    cluster.steps().redo();
    assertThat(flights(FrameStepsTest::isPush)).hasSize(2);
    cluster.time().resume();
    awaitConverged(cluster, 1);
    assertThat(cluster.steps().undo())
        .contains(new LinkEditor.UndoResult("Duplicated delta n1→n2", true));
    assertThat(value(cluster, "n2")).as("what was heard stays heard").isOne();
  }

  @Test
  void aFrameThatArrivedIsTooLateAndNoStep() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.time().resume();
    awaitConverged(cluster, 1);

    assertThat(cluster.steps().dropFrame(frame)).isFalse();
    assertThat(cluster.steps().duplicateFrame(frame)).isFalse();
    assertThat(cluster.steps().dropFrame(new FrameKey(-77, 1, 0))).isFalse();
    assertThat(cluster.steps().undoable()).isEmpty();
  }

  @Test
  void aDropCannotBeTakenBackOnceTheNodeCrashed() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.steps().dropFrame(frame);
    cluster.crash("n2");

    assertThat(cluster.steps().undo())
        .contains(new LinkEditor.UndoResult("Dropped delta n1→n2", true));
  }

  @Test
  void stepsAgainstFramesAndLinksShareOneHistory() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.steps().duplicateFrame(frame);
    cluster.steps().sever(Set.of(LINK.reversed()));

    assertThat(cluster.steps().undo()).contains(new LinkEditor.UndoResult("Cut", false));
    assertThat(cluster.steps().undo())
        .contains(new LinkEditor.UndoResult("Duplicated delta n1→n2", false));
    assertThat(cluster.steps().undo()).isEmpty();
  }

  @Test
  void aFrameOfADiallerWhoHasGoneCanBePutOnItsWayAndItsFateIsTold() throws IOException {
    start(Rule.PN);
    var frame = onItsWay();
    cluster.steps().dropFrame(frame);
    cluster.crash("n1");
    cluster.steps().undo();
    var copy = flights(FrameStepsTest::isPush).getFirst().frame();

    cluster.crash("n2");

    eventually()
        .untilAsserted(
            () ->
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
          .until(
              () ->
                  events(cluster, JournalEvent.FrameHeld.class)
                      .anyMatch(held -> held.link().equals(link)));
      var frame =
          cluster.journal().latest().flights().values().stream()
              .filter(flight -> flight.link().equals(link))
              .findAny()
              .orElseThrow()
              .frame();

      assertThat(cluster.steps().dropFrame(frame)).isTrue();

      cluster.time().resume();
      cluster.operate("n1", 1).join();
      awaitConverged(cluster, 1);
    }
  }
}
