package hearsay.engine.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class GossiperTest {
  private static final PnCounter NONE = PnCounter.empty();
  private static final PnCounter OLD = NONE.plus(new ActorId("n1", 1), 1, 0);
  private static final PnCounter NEW = OLD.plus(new ActorId("n2", 1), 0, 1);
  private static final VersionedCounter V0 = VersionedCounter.ZERO;
  private static final VersionedCounter V1 = V0.increment();
  private static final GossipMode PUSH = GossipMode.of(GossipStyle.PUSH);
  private static final GossipMode PULL = GossipMode.of(GossipStyle.PULL);
  private static final GossipMode BOTH = GossipMode.of(GossipStyle.PUSH_PULL);
  private static final GossipMode STOP_AFTER_2 = new GossipMode(GossipStyle.PUSH, 1, 2);

  static Stream<Arguments> calls() {
    return Stream.of(
        Arguments.of(PUSH, NONE, null),
        Arguments.of(PUSH, OLD, new Message.State(OLD)),
        Arguments.of(PULL, OLD, new Message.Query(OLD)),
        Arguments.of(BOTH, NONE, new Message.Request(null, null, NONE)),
        Arguments.of(BOTH, OLD, new Message.Request(null, null, OLD)),
        Arguments.of(PUSH, V0, null),
        Arguments.of(PUSH, V1, new Message.Push(V1)),
        Arguments.of(PULL, V1, new Message.Pull(V0)),
        Arguments.of(BOTH, V1, new Message.Pull(V1)));
  }

  @ParameterizedTest
  @MethodSource("calls")
  void theStyleDecidesTheCall(GossipMode mode, ReplicaState state, Message expected) {
    var call = new Gossiper(mode, state, 0).call(new PeerDraw(1, 1, 1), List.of("n2"));

    assertThat(call)
        .isEqualTo(Optional.ofNullable(expected).map(it -> new Gossiper.Call<>(it, List.of("n2"))));
  }

  static Stream<Arguments> replies() {
    return Stream.of(
        Arguments.of(PUSH, NONE, new Message.State(OLD), null),
        Arguments.of(STOP_AFTER_2, OLD, new Message.State(NEW), new Message.Feedback()),
        Arguments.of(STOP_AFTER_2, NEW, new Message.State(OLD), null),
        Arguments.of(PULL, NEW, new Message.Query(OLD), new Message.State(NEW)),
        Arguments.of(PULL, OLD, new Message.Query(OLD), null),
        Arguments.of(PULL, NEW, new Message.State(OLD), null),
        Arguments.of(BOTH, OLD, new Message.Request(null, null, NEW), null),
        Arguments.of(BOTH, V1, new Message.Pull(V0), new Message.Push(V1)),
        Arguments.of(BOTH, V1, new Message.Pull(V1), null));
  }

  @ParameterizedTest
  @MethodSource("replies")
  void aNodeRepliesOnlyWithNews(
      GossipMode mode, ReplicaState state, Message call, Message expected) {
    assertThat(new Gossiper(mode, state, 0).answer(call)).isEqualTo(Optional.ofNullable(expected));
  }

  /// A round is useless (-), gets feedback (f), or is useless but brings the node an update (u).
  @ParameterizedTest
  @CsvSource({
    "-, true",
    "--, false",
    "-f-, true",
    "-f--, false",
    "--u, true",
    "-u-, true",
    "-u--, false"
  })
  void aNodeStopsAfterUselessRoundsInARow(String rounds, boolean isSpreading) {
    var state = OLD;
    var node = new Gossiper(STOP_AFTER_2, state, 0);
    for (int i = 0; i < rounds.length(); i++) {
      node.beginRound(state);
      if (rounds.charAt(i) == 'f') {
        assertThat(node.answer(new Message.Feedback())).isEmpty();
      }
      state = rounds.charAt(i) == 'u' ? NEW : state;
      node.endRound(state);
    }

    assertThat(node.isSpreading()).isEqualTo(isSpreading);
  }

  @Test
  void everySetOfNeighboursIsEquallyLikely() {
    var counts = new HashMap<List<Integer>, Integer>();
    for (int round = 1; round <= 20_000; round++) {
      counts.merge(
          IntStream.of(new PeerDraw(1, 1, round).choose(3, 5)).sorted().boxed().toList(),
          1,
          Integer::sum);
    }

    assertThat(counts.keySet())
        .hasSize(10)
        .allSatisfy(it -> assertThat(it).doesNotHaveDuplicates());
    assertThat(counts.values()).allSatisfy(it -> assertThat(it).isBetween(1_850, 2_150));
  }

  @Test
  void aNodeWithFewNeighboursCallsThemAll() {
    assertThat(new PeerDraw(1, 1, 1).choose(16, 3)).containsExactlyInAnyOrder(0, 1, 2);
    assertThat(new PeerDraw(1, 1, 1).choose(1, 0)).isEmpty();
  }

  @Test
  void theDrawIsTheOneThatSavedStoriesRelyOn() {
    assertThat(new PeerDraw(7, 3, 2).choose(4, 99)).containsExactly(27, 0, 93, 15);
  }
}
