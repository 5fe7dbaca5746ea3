package hearsay.bench;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.SplittableRandom;

/// How much two nodes send until they agree again after a partition, in entries for each that
/// differs. Counted, not timed: the nodes run on a clock of their own. Two that never met show each
/// other all they have; here they have met.
final class Repair implements Benchmark {
  /// The last are more than a node admits from its peers: these two remember them from before.
  private static final int[] ACTORS = {10, 100, 1_000, 10_000, 100_000};

  /// Each side hears of half of them.
  private static final int DIFFERING = 10;

  private static final long HOP_NANOS = 1_000_000;

  @Override
  public List<Figure> run(Effort effort) {
    var figures = new ArrayList<Figure>();
    for (var actors : ACTORS) {
      var sent = new Pair(actors).repair();
      figures.add(
          Figure.of(
                  String.format(Locale.ROOT, "repair among %,d actors", actors),
                  Journalling.OFF,
                  Unit.ENTRIES_PER_DIFFERENCE,
                  (double) sent / DIFFERING)
              .noting("%d differed; both knew the same before".formatted(DIFFERING)));
    }
    return figures;
  }

  /// Two nodes that knew the same until they were cut off from each other. Each has a neighbour
  /// that is heard and never answers: it brings the news of its side.
  private static final class Pair {
    private static final long CUT_NANOS = 20_000_000_000L;

    private final PeerAddress[] addresses = {
      new PeerAddress("127.0.0.1", 20_001), new PeerAddress("127.0.0.1", 20_002)
    };
    private final PeerAddress neighbour = new PeerAddress("127.0.0.1", 20_003);
    private final NodeCore[] nodes = new NodeCore[2];
    private final Queue<Delivery> underWay = new ArrayDeque<>();
    private final boolean[] hasFailed = new boolean[2];
    private boolean isCut;
    private long nowNanos;
    private long entriesSent;

    private record Delivery(int to, Event event) {}

    Pair(int actors) {
      var state = new PnCounterBuilder(actors);
      for (var i = 0; i < actors; i++) {
        state.add(actor(i), 1, 0);
      }
      var memory = new RecoveredState(state.build(), RecoveredState.Kind.NONE, true);
      for (var side = 0; side < 2; side++) {
        var settings =
            NodeSettings.of(new ActorId("node", side + 1), addresses[side], Rule.PN).with(memory);
        nodes[side] = new NodeCore(settings, new SplittableRandom(side), nowNanos);
      }
      for (var side = 0; side < 2; side++) {
        step(side, new Event.PeersLearned(List.of(addresses[1 - side], neighbour)));
      }
    }

    private static ActorId actor(int i) {
      return new ActorId("actor", i + 1);
    }

    long repair() {
      run(CUT_NANOS);
      isCut = true;
      for (var i = 0; i < DIFFERING; i++) {
        var news = new Message.Delta(PnCounter.of(actor(i), new Tally(2, 0)));
        step(i % 2, new Event.FrameReceived(neighbour, news));
      }
      run(CUT_NANOS);
      isCut = false;
      entriesSent = 0;
      while (!nodes[0].state().equals(nodes[1].state())) {
        next();
      }
      return entriesSent;
    }

    private void run(long nanos) {
      for (var end = nowNanos + nanos; nowNanos < end; ) {
        next();
      }
    }

    private void next() {
      var next = underWay.poll();
      if (next == null) {
        nowNanos = Math.min(nodes[0].nextWakeNanos(), nodes[1].nextWakeNanos());
        step(0, new Event.Tick());
        step(1, new Event.Tick());
      } else {
        nowNanos += HOP_NANOS;
        step(next.to(), next.event());
      }
    }

    private void step(int side, Event event) {
      for (var effect : nodes[side].step(event, nowNanos)) {
        if (effect instanceof Effect.Send(var to, var message) && !to.equals(neighbour)) {
          underWay.add(
              isCut
                  ? new Delivery(side, new Event.PeerUnreachable(to, "cut off"))
                  : new Delivery(1 - side, new Event.FrameReceived(addresses[side], message)));
          if (!isCut && hasFailed[side]) {
            underWay.add(new Delivery(side, new Event.LinkOpened(to)));
          }
          hasFailed[side] = isCut;
          entriesSent +=
              switch (message) {
                case Message.Request _, Message.State _, Message.Delta _ -> message.size();
                case Message.Digest _,
                    Message.DigestAck _,
                    Message.Prune _,
                    Message.Graft _,
                    Message.Quorum _,
                    Message.Query _,
                    Message.Feedback _,
                    Message.Pull _,
                    Message.Push _ ->
                    0;
                case Message.Whole _, Message.OfOperations _ ->
                    throw new AssertionError("not a counter");
              };
        }
      }
    }
  }
}
