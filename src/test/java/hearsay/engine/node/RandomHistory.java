package hearsay.engine.node;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/// Random updates, cuts, heals, crashes and joins on a [PushOnlyCluster]. Many of them happen while
/// the messages of the last one are still in flight.
final class RandomHistory {
  private static final int MAX_CUTS_AT_ONCE = 4;

  private final PushOnlyCluster cluster;
  private final Random random;
  private final int maxNodes;
  private final List<String> steps = new ArrayList<>();
  private boolean hasHealedOne;

  RandomHistory(PushOnlyCluster cluster, int maxNodes, long seed) {
    this.cluster = cluster;
    this.maxNodes = maxNodes;
    this.random = new Random(new Random(seed).nextLong());
  }

  /// Returns a running node. Half of the time it is one of the first three, whose trees so age.
  int author() {
    var running = cluster.running();
    return running.get(
        random.nextInt(random.nextBoolean() ? Math.min(3, running.size()) : running.size()));
  }

  /// Takes a random step, and then waits for no time, for a part of a flood, or until all is quiet.
  void step() {
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> update(author());
      case 4, 5 -> IntStream.rangeClosed(0, random.nextInt(MAX_CUTS_AT_ONCE)).forEach(_ -> cut());
      case 6 -> split();
      case 7 -> healOne();
      case 8 -> healAll();
      case 9 -> crash();
      case 10 -> restart();
      default -> join();
    }
    double hops = random.nextDouble() * List.of(0, 1, 4, 300).get(random.nextInt(4));
    steps.add("pass %.2f".formatted(hops));
    cluster.pass(hops);
  }

  void update(int node) {
    steps.add("n" + node + "+1");
    cluster.update(node);
  }

  private int anyNode() {
    return 1 + random.nextInt(cluster.size());
  }

  private int anyPeer(int node) {
    var peers = cluster.peers(node);
    return peers.get(random.nextInt(peers.size()));
  }

  void cutOneWay() {
    int node = anyNode();
    int peer = anyPeer(node);
    steps.add("cut n" + node + ">n" + peer);
    cluster.cut(node, peer);
  }

  private void cut() {
    int node = anyNode();
    int peer = anyPeer(node);
    steps.add("cut n" + node + "-n" + peer);
    cluster.cut(node, peer);
    cluster.cut(peer, node);
  }

  private void split() {
    var nodes = new ArrayList<>(IntStream.rangeClosed(1, cluster.size()).boxed().toList());
    if (random.nextBoolean()) {
      Collections.shuffle(nodes, random);
    }
    var side = Set.copyOf(nodes.subList(0, random.nextInt(1, nodes.size())));
    steps.add("split " + side.stream().sorted().toList());
    for (int node : nodes) {
      for (int peer : cluster.peers(node)) {
        if (side.contains(node) != side.contains(peer)) {
          cluster.cut(node, peer);
        }
      }
    }
  }

  /// Waits first, because a node in a crowd takes up only two of the links that open together.
  private void healOne() {
    cluster.pass(1);
    int node = anyNode();
    var cutOff = cluster.peers(node).stream().filter(peer -> cluster.isCut(node, peer)).toList();
    if (!cutOff.isEmpty()) {
      int peer = cutOff.get(random.nextInt(cutOff.size()));
      steps.add("heal n" + node + "-n" + peer);
      cluster.heal(node, peer);
      cluster.heal(peer, node);
      hasHealedOne = true;
    }
  }

  private void healAll() {
    steps.add("heal");
    hasHealedOne = false;
    for (int node = 1; node <= cluster.size(); node++) {
      for (int peer : cluster.peers(node)) {
        cluster.heal(node, peer);
      }
    }
  }

  private void crash() {
    if (cluster.running().size() > 1) {
      int node = author();
      steps.add("crash n" + node);
      cluster.crash(node);
    }
  }

  private void restart() {
    IntStream.rangeClosed(1, cluster.size())
        .filter(node -> !cluster.running().contains(node))
        .findFirst()
        .ifPresent(node -> {
          steps.add("restart n" + node);
          cluster.restart(node);
        });
  }

  /// A node that joined a crowd across a healed link could end up as the only path between its
  /// sides, over links that nobody has picked. That is beyond the promise.
  private void join() {
    boolean mayBridge = hasHealedOne && cluster.peers(1).size() >= NodeSettings.FEW_PEERS;
    if (cluster.size() < maxNodes && !mayBridge) {
      steps.add("join");
      cluster.join(1);
    }
  }

  @Override
  public String toString() {
    return String.join("; ", steps);
  }
}
