package hearsay.engine.node;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Peer;
import hearsay.engine.node.peer.PeerTable;
import hearsay.engine.node.peer.Provenance;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// Small factories for tests of nodes.
public final class Nodes {
  static final long MILLIS = 1_000_000L;
  public static final long INTERVAL = 200 * MILLIS;

  /// Of as many nodes as the largest cluster has: each frame of a simulated one needs two.
  private static final List<PeerAddress> ADDRESSES =
      IntStream.rangeClosed(0, 1_000).mapToObj(Nodes::newAddress).toList();

  private Nodes() {}

  /// The address of the i-th node of a test, from 1.
  public static PeerAddress address(int i) {
    return i < ADDRESSES.size() ? ADDRESSES.get(i) : newAddress(i);
  }

  private static PeerAddress newAddress(int i) {
    return new PeerAddress("127.0.0.1", 20_000 + i);
  }

  public static List<PeerAddress> addresses(int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(Nodes::address).toList();
  }

  static ActorId actor(int i) {
    return new ActorId("n" + i, i);
  }

  public static NodeSettings settings(int i, Rule rule) {
    return NodeSettings.of(actor(i), address(i), rule);
  }

  /// Node 1 at time 0, with peers 2 to `size`, as quiet as a node is after its start.
  public static NodeCore node(Rule rule, int size) {
    var core = new NodeCore(settings(1, rule), new Random(7), 0);
    if (size > 1) {
      core.step(new Event.PeersLearned(addresses(2, size)), 0);
    }
    return core;
  }

  /// Adds a peer to a table.
  public static Peer added(PeerTable table, PeerAddress address, Provenance provenance) {
    var peer = new Peer(address, provenance);
    table.add(peer);
    return peer;
  }

  public static List<Message> sentTo(PeerAddress peer, List<Effect> effects) {
    return effects.stream()
        .filter(effect -> effect instanceof Effect.Send send && send.to().equals(peer))
        .map(effect -> ((Effect.Send) effect).message())
        .toList();
  }

  public static List<Effect.Send> sends(List<Effect> effects) {
    return only(Effect.Send.class, effects);
  }

  static <F extends NodeObservation> List<F> facts(Class<F> type, List<Effect> effects) {
    return only(Effect.Publish.class, effects).stream()
        .map(Effect.Publish::observation)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private static <E> List<E> only(Class<E> type, List<Effect> effects) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
