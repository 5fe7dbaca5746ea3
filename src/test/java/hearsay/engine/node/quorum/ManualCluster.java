package hearsay.engine.node.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.Effect;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.quorum.QuorumStatus.Phase;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Node cores whose messages, disk writes and clock advance only when a test says so. The nodes do
/// not gossip until [#startGossip] is called.
final class ManualCluster {
  static final long TIMEOUT_NANOS = 2_000_000_000L;

  record Packet(Node from, Node to, Message message) {}

  final List<Node> nodes;
  final List<Packet> inFlight = new ArrayList<>();
  private final Map<Long, QuorumStatus> statuses = new HashMap<>();
  private long nowNanos;
  private long lastId;

  ManualCluster(int size) {
    nodes = IntStream.range(0, size).mapToObj(Node::new).toList();
    nodes.forEach(node -> node.start(RecoveredState.none(Rule.PN)));
  }

  List<PeerAddress> addresses() {
    return nodes.stream().map(node -> node.address).toList();
  }

  QuorumStatus status(long id) {
    return statuses.get(id);
  }

  Phase phase(long id) {
    return status(id).phase();
  }

  int result(long id) {
    assertEquals(Phase.CONFIRMED, phase(id));
    return status(id).state().value().intValueExact();
  }

  /// Delivers the matching messages, including those sent in response. Others stay in flight.
  void deliver(Predicate<Packet> matches) {
    for (int i = 0; i < inFlight.size(); ) {
      if (matches.test(inFlight.get(i))) {
        var packet = inFlight.remove(i);
        packet.to().step(new Event.FrameReceived(packet.from().address, packet.message()));
      } else {
        i++;
      }
    }
  }

  void deliver(MessageKind kind) {
    deliver(packet -> packet.message().kind() == kind);
  }

  /// Delivers the messages within a group and loses all others.
  void exchange(Node... group) {
    deliver(packet -> List.of(group).containsAll(List.of(packet.from(), packet.to())));
    inFlight.clear();
  }

  void advance(long nanos) {
    nowNanos += nanos;
    for (var node : nodes) {
      if (node.core.nextWakeNanos() <= nowNanos) {
        node.step(new Event.Tick());
      }
    }
  }

  void startGossip() {
    nodes.forEach(node -> node.step(new Event.PeersLearned(addresses())));
    for (int round = 0; round < 10; round++) {
      advance(NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS);
      deliver(_ -> true);
    }
  }

  final class Node {
    final PeerAddress address;
    NodeCore core;

    Node(int index) {
      address = new PeerAddress("127.0.0.1", 7001 + index);
    }

    void start(RecoveredState recovered) {
      var actor = new ActorId("n" + address.port(), ++nowNanos);
      var settings = NodeSettings.of(actor, address, recovered.state().rule()).with(recovered);
      core = new NodeCore(settings, new Random(address.port()), nowNanos);
      step(new Event.ReplicasChanged(ReplicaSet.of(addresses())));
    }

    void startWithLog(PnCounter state) {
      start(new RecoveredState(state, RecoveredState.Kind.LOG));
    }

    void step(Event event) {
      for (var effect : core.step(event, nowNanos)) {
        if (effect instanceof Effect.Send(var to, var message)) {
          inFlight.add(new Packet(this, nodes.get(to.port() - 7001), message));
        } else if (effect instanceof Effect.Publish(NodeObservation.QuorumChanged(var status))) {
          var previous = statuses.put(status.id(), status);
          assertTrue(previous == null || !previous.isFinal(), "a request ends only once");
        }
      }
    }

    long write(int amount, ConsistencyLevel level) {
      step(new Event.Operate(Math.max(amount, 0), Math.max(-amount, 0)));
      return confirm(level);
    }

    long confirm(ConsistencyLevel level) {
      step(new Event.ConfirmWrite(++lastId, level, TIMEOUT_NANOS));
      return lastId;
    }

    long read(ConsistencyLevel level) {
      step(new Event.Read(++lastId, level, TIMEOUT_NANOS));
      return lastId;
    }

    int value() {
      return core.state().asCounter().value().intValueExact();
    }
  }
}
