package hearsay.verify.simulation.scale;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.gossip.GossipMessages;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.Gossiper;
import hearsay.engine.node.gossip.PeerDraw;
import hearsay.engine.protocol.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Spreads one update from n1 over a mesh of [Gossiper]s, without sockets. Without loss, real nodes
/// with the same seed make the same calls.
///
/// @param loss the probability with which each message is lost, below 1
public record GossipSimulation(GossipMode mode, int nodes, double loss) {
  private static final PnCounter UPDATE = PnCounter.empty().plus(new ActorId("n1", 1), 1, 0);

  /// The result of one run, which ends when all nodes are reached or, with stopping, have stopped.
  ///
  /// @param informed how many nodes had the update at first, and after each round
  /// @param states the messages that carried the update, including lost ones
  /// @param messages all calls and replies
  public record Outcome(long seed, List<Integer> informed, long states, long messages) {
    /// Returns the round in which the last node was reached.
    public int rounds() {
      return informed.indexOf(informed.getLast());
    }
  }

  /// Hears of each round. Runs and rounds count from 1.
  public interface Progress {
    Progress IGNORED = (_, _, _) -> {};

    void roundEnded(int run, int round, int informed);
  }

  public GossipSimulation {
    require(mode.hasRounds(), "the tree has no rounds");
    require(nodes >= 2, "gossip needs two nodes");
    require(loss >= 0 && loss < 1, "some messages must arrive");
  }

  public Outcome run(long seed) {
    return new Mesh(seed).run(1, Progress.IGNORED);
  }

  /// Averages the runs with the seeds `seed`, `seed + 1` and so on.
  public GossipMeans means(long seed, int runs) {
    return means(seed, runs, Progress.IGNORED);
  }

  public GossipMeans means(long seed, int runs, Progress progress) {
    require(runs >= 1, "a mean needs a run");
    var sum = new GossipMeans.Sum(nodes, new Mesh(seed).run(1, progress));
    for (int run = 2; run <= runs; run++) {
      sum.add(new Mesh(seed + run - 1).run(run, progress));
    }
    return sum.means();
  }

  private final class Mesh {
    private final long seed;
    private final SplittableRandom losses;
    private final Gossiper[] gossipers = new Gossiper[nodes];
    private final ReplicaState[] replicas = new ReplicaState[nodes];

    /// A node's neighbours by position. Those from its own position on stand for the next node.
    private final List<Integer> others = IntStream.range(0, nodes - 1).boxed().toList();

    private int informed = 1;
    private long states;
    private long messages;

    Mesh(long seed) {
      this.seed = seed;
      losses = new SplittableRandom(seed);
      Arrays.setAll(replicas, node -> node == 0 ? UPDATE : PnCounter.empty());
      Arrays.setAll(gossipers, node -> new Gossiper(mode, replicas[node], 0));
    }

    Outcome run(int number, Progress progress) {
      var curve = new ArrayList<>(List.of(informed));
      while (mode.stops()
          ? Stream.of(gossipers).anyMatch(Gossiper::isSpreading)
          : informed < nodes) {
        play(curve.size());
        progress.roundEnded(number, curve.size(), informed);
        curve.add(informed);
      }
      return new Outcome(seed, List.copyOf(curve), states, messages);
    }

    private void play(int round) {
      for (int node = 0; node < nodes; node++) {
        gossipers[node].beginRound(replicas[node]);
      }
      for (int node = 0; node < nodes; node++) {
        var call = gossipers[node].call(new PeerDraw(seed, node + 1, round), others);
        if (call.isPresent()) {
          for (int other : call.get().peers()) {
            send(node, other < node ? other : other + 1, call.get().message());
          }
        }
      }
      for (int node = 0; node < nodes; node++) {
        gossipers[node].endRound(replicas[node]);
      }
    }

    private void send(int from, int to, Message message) {
      var offered = GossipMessages.offered(message);
      messages++;
      states += offered.isPresent() ? 1 : 0;
      if (losses.nextDouble() < loss) {
        return;
      }
      if (offered.isPresent() && replicas[to].lacks(offered.get())) {
        replicas[to] = offered.get();
        informed++;
      }
      gossipers[to].answer(message).ifPresent(reply -> send(/* from= */ to, /* to= */ from, reply));
    }
  }
}
