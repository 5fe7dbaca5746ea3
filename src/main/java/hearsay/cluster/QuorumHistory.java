package hearsay.cluster;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.PastInput;
import hearsay.engine.node.quorum.QuorumRequest;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Reads from a journal what each node's quorum protocol has been through, so that new nodes can
/// take over the open requests, and treat the messages in flight as the old nodes would have.
///
/// It starts at the oldest request that is open or has a read message in flight, or where manual
/// mode began if that is earlier: a late answer can cause a read repair, although its request has
/// ended.
final class QuorumHistory {
  /// An open request that its node has begun, at a journal position and in a state.
  record Begun(long position, PnCounter state) {}

  /// One run of a node, since it last started.
  private static final class Node {
    final List<PastInput> inputs = new ArrayList<>();

    /// The writes that the node has yet to apply, oldest first.
    final Deque<ClientRequest> unapplied = new ArrayDeque<>();

    PnCounter state;

    Node(ReplicaState state) {
      this.state = state.history();
    }
  }

  private final Function<String, PeerAddress> addresses;
  private final Function<ConsistencyLevel, Long> timeoutNanos;
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Map<FrameKey, Message.Quorum> messages = new HashMap<>();
  private final Map<Long, Begun> begun = new HashMap<>();
  private Consistency consistency;

  /// Reads the entries before `end`. `addresses` must also know the nodes that have left.
  QuorumHistory(
      Journal journal,
      ClusterSnapshot end,
      Function<String, PeerAddress> addresses,
      Function<ConsistencyLevel, Long> timeoutNanos) {
    this.addresses = addresses;
    this.timeoutNanos = timeoutNanos;
    var start = journal.snapshotAt(firstPosition(journal, end));
    consistency = start.consistency();
    start.nodes().values().stream()
        .filter(node -> !node.isExternal())
        .forEach(node -> nodes.put(node.name(), new Node(node.state())));
    announceReplicas();
    start.flights().values().forEach(flight -> remember(flight.frame(), flight.message()));
    journal.read(start.position(), (int) (end.position() - start.position())).forEach(this::read);
  }

  private static long firstPosition(Journal journal, ClusterSnapshot end) {
    long first = Objects.requireNonNullElse(end.environment().manualSince(), end.position());
    var open = new HashSet<>(end.requests().open().keySet());
    end.flights().values().stream()
        .flatMap(QuorumHistory::reader)
        .flatMap(node -> Stream.ofNullable(end.requests().lastReads().get(node)))
        .forEach(read -> open.add(read.id()));
    for (long at = end.position() - 1; !open.isEmpty() && at >= journal.begin(); at--) {
      if (journal.entry(at).event() instanceof JournalEvent.RequestStarted(var request)
          && open.remove(request.id())) {
        first = Math.min(first, at);
      }
    }
    return first;
  }

  /// Returns the node whose read the message belongs to, if any.
  private static Stream<String> reader(InFlightMessage flight) {
    if (flight.message() instanceof Message.Read) {
      return Stream.of(flight.link().from());
    }
    return flight.message() instanceof Message.ReadReply
        ? Stream.of(flight.link().to())
        : Stream.empty();
  }

  List<PastInput> inputs(String node) {
    var known = nodes.get(node);
    return known == null ? List.of() : known.inputs;
  }

  Optional<Begun> begun(ClientRequest request) {
    return Optional.ofNullable(begun.get(request.id()));
  }

  /// Whether the request is a write that has changed nothing yet.
  boolean isUnapplied(ClientRequest request) {
    var node = nodes.get(request.node());
    return node != null && node.unapplied.stream().anyMatch(it -> it.id() == request.id());
  }

  private void read(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.ConsistencyChanged it -> consistency = it.consistency();
      case JournalEvent.NodeStarted it when it.isLocal() -> {
        nodes.put(it.node(), new Node(it.state()));
        announceReplicas();
      }
      case JournalEvent.NodeRemoved it when nodes.remove(it.node()) != null -> announceReplicas();
      case JournalEvent.RequestStarted(var request) when request.isRead() ->
          at(request.node(), node -> begin(node, request, entry.position()));
      case JournalEvent.RequestStarted(var request) ->
          at(request.node(), node -> node.unapplied.add(request));
      case JournalEvent.OperationsApplied it ->
          at(it.node(), node -> applied(node, it, entry.position()));
      case JournalEvent.RequestEnded(var request) -> at(request.node(), node -> end(node, request));
      case JournalEvent.FrameSent it -> sent(it);
      case JournalEvent.FrameDelivered it -> at(it.link().to(), node -> received(node, it));
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  private void at(String name, Consumer<Node> action) {
    var node = nodes.get(name);
    if (node != null) {
      action.accept(node);
    }
  }

  private void announceReplicas() {
    var replicas = ReplicaSet.of(NodeNames.sorted(nodes.keySet()).stream().map(addresses).toList());
    nodes.values().forEach(node -> node.inputs.add(new PastInput.ReplicasChanged(replicas)));
  }

  /// A node applies its waiting writes in order, and may apply several at once.
  private void applied(Node node, JournalEvent.OperationsApplied event, long position) {
    node.state = event.after().history();
    long left = event.increments() + event.decrements();
    while (left > 0 && !node.unapplied.isEmpty()) {
      var write = node.unapplied.remove();
      left -= write.call().tally().increments() + write.call().tally().decrements();
      begin(node, write, position);
    }
  }

  private void begin(Node node, ClientRequest request, long position) {
    var level =
        request.isRead() && consistency.read().isLinearizable()
            ? ConsistencyLevel.LINEARIZABLE
            : ConsistencyLevel.of(request.required());
    var asked =
        new QuorumRequest(request.id(), !request.isRead(), level, timeoutNanos.apply(level));
    node.inputs.add(new PastInput.Started(asked, node.state));
    begun.put(request.id(), new Begun(position, node.state));
  }

  private void end(Node node, ClientRequest request) {
    node.unapplied.removeIf(it -> it.id() == request.id());
    node.inputs.add(new PastInput.Ended(request.id()));
    begun.remove(request.id());
  }

  private void sent(JournalEvent.FrameSent event) {
    remember(event.frame(), event.message());
    if (event.frame().copy() == 0 && event.message() instanceof Message.Quorum message) {
      var sent = new PastInput.Sent(addresses.apply(event.link().to()), message);
      at(event.link().from(), node -> node.inputs.add(sent));
    }
  }

  private void remember(FrameKey frame, Message message) {
    if (message instanceof Message.Quorum quorum) {
      messages.put(frame.original(), quorum);
    }
  }

  private void received(Node node, JournalEvent.FrameDelivered event) {
    node.state = event.after().history();
    var message = messages.get(event.frame().original());
    if (message != null) {
      var from = addresses.apply(event.link().from());
      node.inputs.add(new PastInput.Received(from, message, node.state));
    }
  }
}
