package hearsay.cluster.member;

import hearsay.cluster.clock.ClusterClock;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.net.transport.Interceptor;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// Puts the first moments of a node that restarts or joins in the order of their causes, while
/// messages move by themselves. The node replays its log before it is linked, and then it asks its
/// peers before they can ask it. Thread-safe, and needs no `CommandLock`.
public final class Startups implements Interceptor {
  private final ClusterClock clock;
  private final Map<PeerAddress, Replay> replays = new ConcurrentSkipListMap<>();

  /// For each node that has been linked, when its first messages arrive, in cluster time.
  private final Map<PeerAddress, Long> heardAtNanos = new ConcurrentHashMap<>();

  private record Replay(Clock.Timer timer, Runnable link) {}

  Startups(ClusterClock clock) {
    this.clock = clock;
  }

  /// Lets no message reach the node for `nanos` of cluster time, and then runs `link`, perhaps on
  /// the clock's thread.
  public synchronized void replay(PeerAddress node, long nanos, Runnable link) {
    replays.put(node, new Replay(clock.at(clock.nowNanos() + nanos, () -> endReplay(node)), link));
  }

  private synchronized void endReplay(PeerAddress node) {
    var replay = replays.remove(node);
    if (replay != null) {
      replay.timer().cancel();
      replay.link().run();
    }
  }

  public synchronized boolean isAnyReplaying() {
    return !replays.isEmpty();
  }

  /// Notes that the node is about to get its peers, who hear of it one message delay later.
  public void linked(PeerAddress node) {
    heardAtNanos.put(node, clock.nowNanos() + clock.hopClusterNanos());
  }

  /// Whether the node's first messages are still on their way.
  public boolean isUnheard(PeerAddress node) {
    var atNanos = heardAtNanos.get(node);
    return atNanos != null && clock.nowNanos() <= atNanos;
  }

  /// Links the nodes that still replay, and holds nothing back any more. Call it before a step, so
  /// that its result does not depend on how soon it comes.
  public synchronized void finish() {
    List.copyOf(replays.keySet()).forEach(this::endReplay);
    heardAtNanos.clear();
  }

  synchronized void nodeDown(PeerAddress node) {
    heardAtNanos.remove(node);
    var replay = replays.remove(node);
    if (replay != null) {
      replay.timer().cancel();
    }
  }

  /// A PULL carries its sender's state, so it would repair a node before the answer to the node's
  /// own PULL. That answer has the same state, or a later one.
  @Override
  public boolean onSend(PeerAddress from, PeerAddress to, Message message) {
    return !replays.containsKey(to) && !(message instanceof Message.Pull && isUnheard(to));
  }
}
