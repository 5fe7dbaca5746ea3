package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Nodes in virtual time without anti-entropy: no round is ever due, and the digests that greet a
/// link are discarded. As over TCP, a link keeps its order, a receiver sees a connection end, and a
/// sender notices a cut or a crash only when it sends. Nodes are numbered from 1.
final class PushOnlyCluster {
  /// The window's message delay in cluster time.
  static final long HOP_NANOS = 40 * Nodes.MILLIS;

  /// Real sockets deliver the messages of one hop in any order.
  private static final long JITTER_NANOS = HOP_NANOS / 1_000;

  private static final long NEVER_NANOS = Long.MAX_VALUE / 1_000;

  private record Pair(int from, int to) {}

  private static final class Connection {
    long lastDueNanos;
  }

  private final Topology topology;
  private final long seed;
  private final Random random;
  private final Agenda agenda = new Agenda();
  private final SortedMap<Integer, SimulatedNode> running = new TreeMap<>();
  private final Map<Pair, Connection> connections = new HashMap<>();
  private final Set<Pair> cuts = new HashSet<>();
  private final Map<MessageKind, Integer> sent = new EnumMap<>(MessageKind.class);
  private SortedMap<Integer, SortedSet<Integer>> peers = new TreeMap<>();
  private long nowNanos;
  private boolean isManual;

  PushOnlyCluster(Topology topology, int nodes, long seed) {
    this.topology = topology;
    this.seed = seed;
    this.random = new Random(seed);
    join(nodes);
  }

  int size() {
    return peers.size();
  }

  List<Integer> running() {
    return List.copyOf(running.keySet());
  }

  List<Integer> peers(int node) {
    return List.copyOf(peers.get(node));
  }

  boolean isCut(int from, int to) {
    return cuts.contains(new Pair(from, to));
  }

  /// Adds nodes, and rewires the others as the topology demands. As in the window, a node that
  /// joins during a split takes one side.
  void join(int count) {
    var before = peers;
    var side = before.isEmpty() ? Set.<Integer>of() : distances(running.firstKey()).keySet();
    for (int node : before.keySet()) {
      if (!side.contains(node) && side.stream().allMatch(it -> isCut(it, node))) {
        cuts.add(new Pair(node, before.size() + 1));
        cuts.add(new Pair(before.size() + 1, node));
      }
    }
    peers = new TreeMap<>();
    for (int node = 1; node <= before.size() + count; node++) {
      peers.put(node, new TreeSet<>());
    }
    var names = peers.keySet().stream().map(String::valueOf).toList();
    for (Link link : topology.links(names, seed)) {
      peers.get(Integer.valueOf(link.from())).add(Integer.valueOf(link.to()));
    }
    peers.tailMap(before.size() + 1).keySet().forEach(this::start);
    peers.forEach((node, now) -> {
      var old = before.getOrDefault(node, new TreeSet<>());
      for (int gone : old.stream().filter(peer -> !now.contains(peer)).toList()) {
        close(new Pair(node, gone));
        step(node, new Event.PeersForgotten(List.of(Nodes.address(gone))));
      }
      var added = now.stream().filter(peer -> !old.contains(peer)).toList();
      step(node, new Event.PeersLearned(added.stream().map(Nodes::address).toList()));
      added.forEach(peer -> announce(node, peer));
    });
  }

  private void start(int node) {
    var usual = Nodes.settings(node, Rule.PN);
    var settings =
        new NodeSettings(
            new ActorId("n" + node, random.nextLong()),
            usual.address(),
            usual.rule(),
            NEVER_NANOS,
            usual.fanout(),
            usual.maxSyncPeers(),
            usual.recovered(),
            usual.bug(),
            null);
    running.put(
        node, new SimulatedNode(new NodeCore(settings, new Random(random.nextLong()), nowNanos)));
    step(node, new Event.DeliveryChanged(isManual));
  }

  void crash(int node) {
    running.remove(node);
    for (int peer : peers.get(node)) {
      close(new Pair(node, peer));
      if (connections.remove(new Pair(peer, node)) != null) {
        later(0, peer, new Event.ConnectionLost(Nodes.address(node)));
      }
    }
  }

  void restart(int node) {
    start(node);
    step(node, new Event.PeersLearned(peers(node).stream().map(Nodes::address).toList()));
    for (int peer : peers.get(node)) {
      announce(peer, node);
      announce(node, peer);
    }
  }

  /// Cuts one direction of a link.
  void cut(int from, int to) {
    cuts.add(new Pair(from, to));
    if (close(new Pair(from, to))) {
      later(HOP_NANOS / 4, from, new Event.IncomingEnded(Nodes.address(to)));
    }
  }

  void heal(int from, int to) {
    if (cuts.remove(new Pair(from, to))) {
      announce(from, to);
    }
  }

  /// Switches manual mode on or off. While it is on, the nodes are told of no cut or crash.
  void setManual(boolean manual) {
    isManual = manual;
    running().forEach(node -> step(node, new Event.DeliveryChanged(isManual)));
  }

  private void announce(int from, int to) {
    if (!isCut(from, to)) {
      step(from, new Event.LinkOpened(Nodes.address(to)));
    }
  }

  private boolean close(Pair pair) {
    boolean wasOpen = connections.remove(pair) != null;
    if (wasOpen) {
      later(HOP_NANOS / 4, pair.to(), new Event.IncomingEnded(Nodes.address(pair.from())));
    }
    return wasOpen;
  }

  void update(int node) {
    step(node, new Event.Operate(1, 0));
  }

  /// Lets this many hops' time pass.
  void pass(double hops) {
    long endNanos = nowNanos + (long) (hops * HOP_NANOS);
    while (runNext(endNanos)) {}
    nowNanos = endNanos;
  }

  /// Runs until no message is left, and returns the numbers of those sent since the last call.
  Map<MessageKind, Integer> settle() {
    long endNanos = nowNanos + 1_000 * HOP_NANOS;
    while (runNext(endNanos)) {}
    pass(1);
    var counts = Map.copyOf(sent);
    sent.clear();
    return counts;
  }

  /// Runs until every node that is connected to the author has its updates, and returns how many
  /// hops' time that took, or -1 if some node never got them.
  int hopsUntilAllHave(int author) {
    long startNanos = nowNanos;
    var core = running.get(author).core;
    var own = core.state().history().tally(core.actor());
    var lacking = new ArrayDeque<>(distances(author).keySet());
    while (!lacking.isEmpty()) {
      if (running.get(lacking.peek()).core.state().history().tally(core.actor()).covers(own)) {
        lacking.remove();
      } else if (!runNext(startNanos + 1_000 * HOP_NANOS)) {
        return -1;
      }
    }
    // The jitter of a long path adds up to less than a fifth of a hop.
    return (int) Math.ceil((double) (nowNanos - startNanos) / HOP_NANOS - 0.2);
  }

  /// Returns the length of the shortest path to each running node that the author can reach.
  Map<Integer, Integer> distances(int author) {
    var distances = new TreeMap<>(Map.of(author, 0));
    var queue = new ArrayDeque<>(List.of(author));
    while (!queue.isEmpty()) {
      int node = queue.remove();
      for (int peer : peers.get(node)) {
        if (carries(node, peer) && distances.putIfAbsent(peer, distances.get(node) + 1) == null) {
          queue.add(peer);
        }
      }
    }
    return distances;
  }

  private boolean carries(int from, int to) {
    return running.containsKey(to) && !isCut(from, to) && peers.get(from).contains(to);
  }

  private boolean runNext(long untilNanos) {
    var next = agenda.next(untilNanos);
    if (next != null) {
      nowNanos = Math.max(nowNanos, next.atNanos());
      next.action().run();
    }
    return next != null;
  }

  private void later(long delayNanos, int node, Event event) {
    var life = running.get(node);
    agenda.add(
        nowNanos + delayNanos,
        () -> {
          if (life != null && life.equals(running.get(node))) {
            step(node, event);
          }
        });
  }

  private void step(int node, Event event) {
    var life = running.get(node);
    if (life == null) {
      return;
    }
    if (event instanceof Event.Tick) {
      life.wakeNanos = Long.MAX_VALUE;
    }
    var failed = new ArrayList<PeerAddress>();
    for (var send : Nodes.sends(life.core.step(event, nowNanos))) {
      var pair = new Pair(node, send.to().port() - Nodes.address(0).port());
      if (send.message().kind() != MessageKind.DIGEST && !send(pair, send.message())) {
        failed.add(send.to());
      }
    }
    long wakeNanos = life.core.nextWakeNanos();
    if (wakeNanos < life.wakeNanos) {
      life.wakeNanos = wakeNanos;
      later(wakeNanos - nowNanos, node, new Event.Tick());
    }
    failed.forEach(peer -> step(node, new Event.PeerUnreachable(peer, "no connection")));
  }

  private boolean send(Pair pair, Message message) {
    if (!carries(pair.from(), pair.to())) {
      return false;
    }
    sent.merge(message.kind(), 1, Integer::sum);
    var connection = connections.computeIfAbsent(pair, _ -> new Connection());
    connection.lastDueNanos =
        Math.max(connection.lastDueNanos, nowNanos + HOP_NANOS + random.nextLong(JITTER_NANOS));
    agenda.add(
        connection.lastDueNanos,
        () -> {
          if (connection.equals(connections.get(pair))) {
            step(pair.to(), new Event.FrameReceived(Nodes.address(pair.from()), message));
          }
        });
    return true;
  }
}
