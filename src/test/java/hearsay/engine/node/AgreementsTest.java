package hearsay.engine.node;

import static hearsay.engine.node.Nodes.actor;
import static hearsay.engine.node.Nodes.address;
import static hearsay.engine.node.Nodes.sentTo;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// How two nodes that were alike before become alike again.
class AgreementsTest {
  private static final int MANY = 2 * LastSyncedStates.FEW_ENTRIES;

  private final PnCounter before = actors(MANY);
  private final NodeCore core = nodeThatAgreed(before);
  private long nowNanos = Nodes.INTERVAL;

  @Test
  void whoDiffersAgainIsToldOnlyWhatHasChangedSince() {
    core.step(new Event.Operate(3, 1), nowNanos);

    assertThat(repairOf(before.plus(actor(2), 1, 0)))
        .containsExactly(new Message.State(PnCounter.of(actor(1), new Tally(3, 1))));
  }

  @Test
  void whoTellsWhatHasChangedIsToldTheSameFromHere() {
    core.step(new Event.Operate(3, 1), nowNanos);
    var theirs = PnCounter.of(actor(2), new Tally(9, 0));

    assertThat(sentBack(new Message.State(theirs)))
        .containsExactly(
            new Message.State(PnCounter.of(actor(1), new Tally(3, 1))),
            new Message.Graft(List.of(actor(2))));
    assertThat(core.state()).isEqualTo(before.merge(theirs).plus(actor(1), 3, 1));
    assertThat(sentBack(new Message.State(theirs))).isEmpty();
  }

  /// A frame was lost, or the peer is not who it was.
  @Test
  void aRepairThatDidNotHelpIsFollowedByAWholeOne() {
    var theirs = before.plus(actor(2), 1, 0);
    repairOf(theirs);

    assertThat(repairOf(theirs)).containsExactly(new Message.Request(null, null, before));
  }

  @Test
  void aRepairThatWasCutOffIsMadeAgain() {
    var theirs = before.plus(actor(2), 1, 0);
    repairOf(theirs);
    core.step(new Event.PeerUnreachable(address(2), "the link is cut"), nowNanos);

    assertThat(repairOf(theirs))
        .containsExactly(new Message.State(PnCounter.empty()), new Message.Graft(List.of()));
  }

  @Test
  void whoForgotWhatItKnewIsShownEverything() {
    assertThat(repairOf(actors(MANY - 1))).containsExactly(new Message.Request(null, null, before));
  }

  @Test
  void aSmallStateIsShownAsItIs() {
    var small = actors(LastSyncedStates.FEW_ENTRIES);
    var other = nodeThatAgreed(small);

    var effects = other.step(digest(small.plus(actor(2), 1, 0)), nowNanos);

    assertThat(sentTo(address(2), effects)).contains(new Message.Request(null, null, small));
  }

  /// Node 1, which knows this much, as its peer 2 does.
  private static NodeCore nodeThatAgreed(PnCounter state) {
    var memory = new RecoveredState(state, RecoveredState.Kind.NONE);
    var node = new NodeCore(Nodes.settings(1, Rule.PN).with(memory), new Random(7), 0);
    node.step(new Event.PeersLearned(List.of(address(2))), 0);
    node.step(digest(state), 0);
    return node;
  }

  private static PnCounter actors(int count) {
    var state = new PnCounterBuilder(count);
    for (int i = 1; i <= count; i++) {
      state.add(new ActorId("n%03d".formatted(i), i), 1, 0);
    }
    return state.build();
  }

  private static Event digest(PnCounter state) {
    return new Event.FrameReceived(address(2), new Message.Digest(StateDigest.of(actor(2), state)));
  }

  /// What the peer is sent once it turns out to have this state, a while after the last time.
  private List<Message> repairOf(PnCounter theirs) {
    nowNanos += Nodes.INTERVAL;
    return sentTo(address(2), core.step(digest(theirs), nowNanos));
  }

  private List<Message> sentBack(Message message) {
    return sentTo(address(2), core.step(new Event.FrameReceived(address(2), message), nowNanos));
  }
}
