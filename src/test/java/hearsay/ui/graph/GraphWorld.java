package hearsay.ui.graph;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.file.migration.LegacyDetails;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A cluster that exists only in its journal, told event by event.
public final class GraphWorld {
  public static final long HOP_NANOS = 1_200_000_000;

  public final List<String> names = new ArrayList<>();
  public long nowNanos;
  private final Journal journal = new Journal(() -> nowNanos);
  private final Map<String, PnCounter> states = new HashMap<>();
  private long connections;

  /// A mesh of n1, n2 ….
  public static GraphWorld mesh(int nodes) {
    return of(Topology.MESH, nodes);
  }

  public static GraphWorld of(Topology topology, int nodes) {
    var world = new GraphWorld();
    var words = topology.text();
    world.journal.append(new JournalEvent.ClusterStarted(Rule.PN, words, HOP_NANOS, 1, false));
    for (var i = 1; i <= nodes; i++) {
      world.start("n" + i, 20_000 + i);
    }
    world.journal.append(new JournalEvent.TopologyChanged(words, topology.links(world.names, 1)));
    return world;
  }

  private void start(String node, int port) {
    names.add(node);
    states.put(node, PnCounter.empty());
    journal.append(
        new JournalEvent.NodeStarted(
            node, new PeerAddress("127.0.0.1", port), actor(node), PnCounter.empty(), false));
  }

  static ActorId actor(String node) {
    return new ActorId(node, 1);
  }

  /// The node has heard of so many actors that are gone.
  public GraphWorld knowing(String node, int actors) {
    for (int i = 0; i < actors; i++) {
      states.put(node, states.get(node).plus(actor("gone" + i), 1, 0));
    }
    return this;
  }

  public GraphWorld click(String node) {
    var before = states.get(node);
    var after = before.plus(actor(node), 1, 0);
    states.put(node, after);
    journal.append(new JournalEvent.OperationsApplied(node, 1, 0, before, after));
    return this;
  }

  public GraphWorld sever(List<String> from, List<String> to) {
    from.forEach(one -> to.forEach(other -> sever(one, other)));
    return this;
  }

  public GraphWorld sever(String from, String to) {
    journal.append(new JournalEvent.LinkFaultsChanged(new Link(from, to), LinkFaults.SEVERED));
    return this;
  }

  public GraphWorld fault(String from, String to, LinkFaults faults) {
    journal.append(new JournalEvent.LinkFaultsChanged(new Link(from, to), faults));
    return this;
  }

  /// Of a foreign node also how its link comes about.
  public GraphWorld heal(String from, String to) {
    journal.append(new JournalEvent.LinkFaultsChanged(new Link(from, to), LinkFaults.NONE));
    return this;
  }

  /// A socket for this direction.
  public GraphWorld open(String from, String to) {
    journal.append(new JournalEvent.SocketOpened(new Link(from, to), ++connections, 40_000));
    return this;
  }

  /// The same, encrypted.
  public GraphWorld openSafely(String from, String to) {
    var link = new Link(from, to);
    journal.append(new JournalEvent.SocketOpened(link, ++connections, 40_000, to));
    return this;
  }

  /// One for each direction of each link.
  public GraphWorld openAll() {
    snapshot().links().keySet().forEach(link -> open(link.from(), link.to()));
    return this;
  }

  /// A node pushes its peer news of another from now on, or no more.
  public GraphWorld tree(String node, String peer, String origin, boolean isEager) {
    journal.append(new JournalEvent.TreeChanged(node, peer, List.of(actor(origin)), isEager));
    return this;
  }

  /// The first so many from all others, in both directions.
  public GraphWorld split(int first) {
    var rest = names.subList(first, names.size());
    return sever(names.subList(0, first), rest).sever(rest, names.subList(0, first));
  }

  /// Takes the step that splits all nodes into two sides, in this order.
  public GraphWorld split(List<String> first, List<String> second) {
    var begin = end();
    sever(first, second).sever(second, first);
    var step = new Step.Split(List.of(Set.copyOf(first), Set.copyOf(second)));
    journal.append(new JournalEvent.Stepped(step, begin));
    return this;
  }

  public GraphWorld severBoth(String one, String other) {
    return sever(one, other).sever(other, one);
  }

  public GraphWorld crash(String node) {
    journal.append(new JournalEvent.NodeCrashed(node));
    return this;
  }

  /// From now on nodes register with an embedded server, or with one elsewhere.
  public GraphWorld discovery(boolean isEmbedded) {
    journal.append(
        new JournalEvent.DiscoveryStarted("http://127.0.0.1:8000", isEmbedded, Detail.NONE));
    return this;
  }

  public GraphWorld stopDiscovery() {
    journal.append(new JournalEvent.DiscoveryStopped("http://127.0.0.1:8000"));
    return this;
  }

  public GraphWorld contact(
      String node, JournalEvent.DiscoveryRequest errand, boolean isOk, String detail) {
    journal.append(
        new JournalEvent.DiscoveryContacted(node, errand, isOk, LegacyDetails.parse(detail)));
    return this;
  }

  public GraphWorld register(String... registering) {
    for (var node : registering) {
      contact(node, JournalEvent.DiscoveryRequest.REGISTER, true, "4 peers");
    }
    return this;
  }

  /// A node of somebody else, named by its address.
  public GraphWorld foreign(int port) {
    var address = new PeerAddress("127.0.0.1", port);
    journal.append(
        new JournalEvent.NodeStarted(
            address.toString(),
            address,
            new ActorId(address.toString(), 0),
            PnCounter.empty(),
            true));
    return this;
  }

  /// What a foreign node says of its state.
  public GraphWorld tell(String foreign, String to, PnCounter state) {
    var summary = StateDigest.of(new ActorId(foreign, 7), state);
    journal.append(
        new JournalEvent.FrameSent(
            new FrameKey(-1, 0, 0), new Link(foreign, to), new Message.Digest(summary), 60));
    return this;
  }

  /// A frame that will take `flightNanos`.
  public FrameKey send(String from, String to, long flightNanos) {
    var frame = new FrameKey(++connections, 0, 0);
    var link = new Link(from, to);
    journal.append(
        new JournalEvent.FrameSent(frame, link, new Message.Delta(states.get(from)), 60));
    journal.append(
        new JournalEvent.FrameHeld(frame, link, MessageKind.DELTA, nowNanos + flightNanos));
    return frame;
  }

  public void lose(FrameKey frame, String from, String to) {
    journal.append(
        new JournalEvent.FrameLost(frame, new Link(from, to), Detail.literal("severed")));
  }

  public void deliver(FrameKey frame, String from, String to, Reception reception) {
    var state = states.get(to);
    journal.append(
        new JournalEvent.FrameDelivered(
            frame,
            new Link(from, to),
            MessageKind.DELTA,
            reception,
            Detail.literal("its version is not higher"),
            state,
            state));
  }

  public ClusterSnapshot snapshot() {
    return journal.latest();
  }

  public List<JournalEntry> entriesSince(long position) {
    return journal.read(position, Integer.MAX_VALUE);
  }

  public long end() {
    return journal.end();
  }

  public CardPlan plan() {
    return CardLayout.plan(
        1280,
        650,
        snapshot().nodes().keySet(),
        "mesh",
        Map.of(),
        TextSize.of(hearsay.ui.model.settings.DetailLevel.LECTURE, false, 1),
        CardForm.COUNTER);
  }
}
