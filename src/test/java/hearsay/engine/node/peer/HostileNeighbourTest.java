package hearsay.engine.node.peer;

import static hearsay.engine.node.Nodes.INTERVAL;
import static hearsay.engine.node.Nodes.address;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.contract.HeldEntries;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.Nodes;
import hearsay.engine.node.SimulatedCluster;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No sequence of legal frames grows a node beyond its bounds, keeps the news of those who belong
/// together from them, or parts them.
class HostileNeighbourTest {
  /// So many rounds it may take until a peer's news is there although pushes are lost and a
  /// stranger does what he can. Without him it is about as many.
  private static final int ROUNDS_UNTIL_HEARD = 20;

  /// A name that never answers is asked, and is told a few entries at most, while it is bothered
  /// for about ten seconds.
  private static final long MAX_UNREAD_BYTES = 200_000;

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Tag("long")
  @Sweep.Sample(every = 6)
  void besideAStrangerNewsArrivesAndAllNodesAgree(long seed) {
    var random = new Random(seed);
    var cluster = new SimulatedCluster(Rule.PN, 3 + random.nextInt(4), seed);
    var stranger = new HostileNeighbour(cluster, seed);
    cluster.loss = random.nextInt(3) * 0.15;

    for (int i = 0; i < 10; i++) {
      int node = 1 + random.nextInt(cluster.size());
      cluster.operate(node, 1, 0);
      var news =
          PnCounter.of(
              cluster.actor(node), ((PnCounter) cluster.state(node)).tally(cluster.actor(node)));
      boolean isHeard =
          runBeside(stranger, cluster, () -> isKnownToAll(cluster, news), ROUNDS_UNTIL_HEARD);
      assertThat(isHeard).as("seed %d: operation %d is heard by all", seed, i).isTrue();
    }
    cluster.loss = 0;
    boolean isConverged = cluster.runUntil(cluster::isConverged, 300 * INTERVAL);

    assertThat(isConverged).as("seed %d converges", seed).isTrue();
    assertThat(stranger.mostUnreadBytes()).as("seed %d", seed).isLessThan(MAX_UNREAD_BYTES);
    for (int node = 1; node <= cluster.size(); node++) {
      assertThat(HeldEntries.overgrown(cluster.core(node), PeerTable.MAX_PEERS)).isEmpty();
    }
  }

  /// Twice as many names as a table has places, each of which answers, and nobody listens there.
  @Test
  @Tag("long")
  void howeverManyNamesAnswerThePeersThatWereReachedStayAndNothingGrowsBeyondItsBound() {
    var core = Nodes.node(Rule.PN, 4);
    int names = 2 * PeerTable.MAX_PEERS;
    core.step(new Event.FrameReceived(address(60), new Message.Graft(List.of())), 0);
    core.step(new Event.ConnectionOpened(address(60)), 0);
    core.step(new Event.FrameReceived(address(60), new Message.Graft(List.of())), 0);

    for (int name = 100; name < 100 + names; name++) {
      var entries = PnCounter.of(new ActorId("invented", name), new Tally(1, 0));
      core.step(new Event.FrameReceived(address(name), new Message.Delta(entries)), name);
      core.step(new Event.FrameReceived(address(name), new Message.Graft(List.of())), name);
    }
    core.step(new Event.FrameReceived(address(50), new Message.Graft(List.of())), names);
    core.step(new Event.FrameReceived(address(50), new Message.Graft(List.of())), names);

    assertThat(core.peers())
        .extracting(PeerStatus::address)
        .contains(address(2), address(50), address(60));
    assertThat(core.peers()).hasSize(PeerTable.MAX_PEERS);
    assertThat(HeldEntries.overgrown(core, PeerTable.MAX_PEERS)).isEmpty();
  }

  @Test
  void howeverManyNamesNeverAnswerNothingGrowsBeyondItsBound() {
    var core = Nodes.node(Rule.PN, 4);

    for (int name = 100; name < 100 + 2 * PeerTable.MAX_PEERS; name++) {
      core.step(new Event.FrameReceived(address(name), new Message.Graft(List.of())), name);
    }

    assertThat(HeldEntries.overgrown(core, PeerTable.MAX_PEERS)).isEmpty();
  }

  /// Each of them asks to be told of every actor, and then all actors change at once.
  @Test
  void howeverManyNamesAskForAllNewsItGoesToFew() {
    var core = Nodes.node(Rule.PN, 4);
    var actors = IntStream.range(0, 500).mapToObj(i -> new ActorId("planted", i)).toList();
    core.step(new Event.FrameReceived(address(2), new Message.Delta(counted(actors, 1))), 0);
    for (int name = 100; name < 1_100; name++) {
      core.step(new Event.FrameReceived(address(name), new Message.Graft(actors)), name);
      core.step(new Event.FrameReceived(address(name), new Message.Graft(actors)), name);
      core.step(new Event.FrameReceived(address(name), new Message.Graft(actors)), name);
    }

    var effects =
        core.step(
            new Event.FrameReceived(address(2), new Message.Delta(counted(actors, 2))), INTERVAL);

    assertThat(Nodes.sends(effects))
        .extracting(Effect.Send::to)
        .doesNotHaveDuplicates()
        .hasSizeLessThanOrEqualTo(32);
  }

  private static PnCounter counted(List<ActorId> actors, long increments) {
    var counted = new PnCounterBuilder(actors.size());
    actors.forEach(actor -> counted.add(actor, increments, 0));
    return counted.build();
  }

  /// The digest may bear the name of somebody who never sent it.
  @Test
  void whoOnlyComparesIsAskedWhatItHasBeforeItIsShownAnything() {
    var core = rich(5_000);
    var digest = new Message.Digest(StateDigest.of(new ActorId("b", 1), PnCounter.empty()));

    for (int i = 0; i < 5; i++) {
      var effects = core.step(new Event.FrameReceived(address(9), digest), i * INTERVAL);

      assertThat(Nodes.sentTo(address(9), effects))
          .isNotEmpty()
          .allMatch(m -> m instanceof Message.Digest || m instanceof Message.DigestAck);
    }
  }

  /// The state has 5,000 entries, and 1,000 requests bear the name.
  @Test
  void whoNeverReadsIsToldFewEntriesHoweverOftenItsNameAsks() {
    var core = rich(5_000);
    var request = new Message.Request(null, null, PnCounter.empty());
    int told = 0;

    for (int i = 0; i < 1_000; i++) {
      told += toldTo(9, core, request, i * INTERVAL / 100);
    }

    assertThat(told).isBetween(1, 11 * ReplyBudget.CHALLENGE_ENTRIES);
  }

  @Test
  void whoShowsThatItReadsIsToldAllTheRest() {
    var core = rich(5_000);
    toldTo(9, core, new Message.Request(null, null, PnCounter.empty()), 0);
    var first =
        core.step(
            new Event.FrameReceived(address(9), new Message.Request(null, null, PnCounter.empty())),
            0);
    var known =
        Nodes.sentTo(address(9), first).stream()
            .filter(Message.State.class::isInstance)
            .map(m -> ((Message.State) m).entries())
            .findFirst()
            .orElseThrow();

    int told = toldTo(9, core, new Message.Request(null, null, known), INTERVAL);

    assertThat(known.size()).isEqualTo(ReplyBudget.CHALLENGE_ENTRIES);
    assertThat(told).isEqualTo(5_000 - known.size());
  }

  @Test
  void aPeerIsToldAWholeStatePageByPageInOneInterval() {
    var core = rich(5_000);
    int told = 0;

    for (int page = 0; page < 5; page++) {
      told += toldTo(2, core, page(1_000 * page, 1_000 * (page + 1)), page);
    }

    assertThat(told).isEqualTo(5_000);
  }

  @Test
  void aPeerIsToldALargeStateOnlySoManyEntriesASecondHoweverShortTheInterval() {
    var core = rich(10_000);
    var everything = new Message.Request(null, null, PnCounter.empty());
    long end = 50 * INTERVAL;
    long told = 0;

    for (long now = 0; now < end; now += INTERVAL / 4) {
      told += toldTo(2, core, everything, now);
    }

    long due = ReplyBudget.ENTRIES_PER_SECOND * end / 1_000_000_000;
    assertThat(told).isBetween(due / 2, due + 10_000);
  }

  /// So that the state is not searched for what the next requests lack.
  @Test
  void whoAsksForMoreThanItIsDueIsToldNothingMoreInThisInterval() {
    var core = rich(5_000);
    var everything = new Message.Request(null, null, PnCounter.empty());

    assertThat(toldTo(2, core, page(0, 10), 0)).isEqualTo(10);
    assertThat(toldTo(2, core, everything, 1)).isZero();
    assertThat(toldTo(2, core, page(10, 20), 2)).isZero();
    assertThat(toldTo(2, core, everything, INTERVAL)).isEqualTo(5_000);
  }

  /// Anybody can listen in a hundred names and read what they are told.
  @Test
  void whoWasOnlyClaimedIsToldAWholeStateSeldomHoweverWellItReads() {
    var core = rich(5_000);
    var everything = new Message.Request(null, null, PnCounter.empty());
    toldTo(9, core, everything, 0);
    toldTo(9, core, everything, 0);
    toldTo(9, core, new Message.Request(null, null, (PnCounter) core.state()), 0);
    int told = 0;

    for (int i = 1; i <= 10 * ReplyBudget.CLAIMED_INTERVALS; i++) {
      told += toldTo(9, core, everything, i * INTERVAL);
    }

    assertThat(told).isBetween(9 * 5_000, 11 * 5_000);
  }

  /// Each of thirty shows that it reads, and asks for the whole state again and again.
  @Test
  @Tag("long")
  void howeverManyClaimedNamesAskTheyAreToldOnlySoManyEntriesASecondTogether() {
    var core = rich(5_000);
    var everything = new Message.Request(null, null, PnCounter.empty());
    var nothing = new Message.Request(null, null, (PnCounter) core.state());
    long end = 2 * ReplyBudget.CLAIMED_INTERVALS * INTERVAL;
    long told = 0;

    for (long now = 0; now < end; now += INTERVAL / 4) {
      for (int name = 100; name < 130; name++) {
        told += toldTo(name, core, everything, now);
        told += toldTo(name, core, nothing, now);
      }
    }

    long due = ReplyBudget.ENTRIES_PER_SECOND * end / 1_000_000_000;
    assertThat(told).isBetween(due / 2, due + 5_000);
  }

  /// A request for the entries from `from` to before `to` that shows none of them.
  private static Message.Request page(int from, int to) {
    return new Message.Request(
        from == 0 ? null : new ActorId("a", from - 1), new ActorId("a", to - 1), PnCounter.empty());
  }

  private static NodeCore rich(int actors) {
    var entries = new PnCounterBuilder(actors);
    IntStream.range(0, actors).forEach(i -> entries.add(new ActorId("a", i), 1, 0));
    var core = Nodes.node(Rule.PN, 2);
    core.step(new Event.FrameReceived(address(2), new Message.State(entries.build())), 0);
    return core;
  }

  private static int toldTo(int peer, NodeCore core, Message message, long nowNanos) {
    return Nodes.sentTo(
            address(peer), core.step(new Event.FrameReceived(address(peer), message), nowNanos))
        .stream()
        .mapToInt(sent -> sent instanceof Message.State(var entries) ? entries.size() : 0)
        .sum();
  }

  private static boolean isKnownToAll(SimulatedCluster cluster, PnCounter news) {
    return IntStream.rangeClosed(1, cluster.size())
        .allMatch(node -> ((PnCounter) cluster.state(node)).covers(news));
  }

  private static boolean runBeside(
      HostileNeighbour stranger, SimulatedCluster cluster, BooleanSupplier condition, int rounds) {
    for (int i = 0; i < 20 * rounds; i++) {
      stranger.bother(3);
      if (cluster.runUntil(condition, INTERVAL / 20)) {
        return true;
      }
    }
    return false;
  }
}
