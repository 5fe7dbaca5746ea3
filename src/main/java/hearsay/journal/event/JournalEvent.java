package hearsay.journal.event;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// An event in the cluster. Events refer to local nodes by name and to external nodes by address.
/// The sub-interfaces let a switch ignore whole categories without a `default`.
public sealed interface JournalEvent {
  /// A cluster-wide event, such as a start, a pause or a warning.
  sealed interface ClusterEvent extends JournalEvent {}

  /// A change to a node's lifecycle, write-ahead log, replica ID or clock.
  sealed interface NodeEvent extends JournalEvent {
    String node();
  }

  /// The request or outcome of an update or a read.
  sealed interface OperationEvent extends JournalEvent {
    String node();
  }

  /// A step in a read or a quorum write. A write with W = 1 has no such events.
  sealed interface RequestEvent extends OperationEvent {
    ClientRequest request();

    @Override
    default String node() {
      return request().node();
    }
  }

  /// A step in the transmission of a frame.
  sealed interface FrameEvent extends JournalEvent {}

  /// A change to the topology, or to a link's faults or sockets.
  sealed interface LinkEvent extends JournalEvent {}

  /// An event of the failure detector, anti-entropy or the broadcast tree.
  sealed interface GossipEvent extends JournalEvent {
    String node();
  }

  sealed interface DiscoveryEvent extends JournalEvent {}

  /// The start of a new cluster, which replaces the previous one. A setting that has its default
  /// value is stored as null.
  ///
  /// @param isLogged whether the nodes have write-ahead logs
  /// @param ruleName the name of a custom rule, and null for a built-in one
  /// @param names what figures call n1, n2 and so on
  record ClusterStarted(
      Rule rule,
      String topology,
      long hopNanos,
      long seed,
      boolean isLogged,
      @Nullable InjectedBug bug,
      @Nullable GossipSettings customGossip,
      @Nullable String ruleName,
      @Nullable List<String> names)
      implements ClusterEvent {
    public ClusterStarted {
      bug = bug == InjectedBug.NONE ? null : bug;
      customGossip = GossipSettings.DEFAULT.equals(customGossip) ? null : customGossip;
      names = names == null || names.isEmpty() ? null : List.copyOf(names);
    }

    public ClusterStarted withNames(List<String> other) {
      return new ClusterStarted(
          rule, topology, hopNanos, seed, isLogged, bug, customGossip, ruleName, other);
    }

    public ClusterStarted(Rule rule, String topology, long hopNanos, long seed, boolean isLogged) {
      this(rule, topology, hopNanos, seed, isLogged, null, null, null, null);
    }
  }

  /// A node recovered its state from the write-ahead log. This event follows [NodeStarted].
  ///
  /// @param dropped describes the unreadable end of the log, if any
  record LogRecovered(String node, long records, Detail dropped) implements NodeEvent {}

  /// A write-ahead log record became durable.
  ///
  /// @param record the record's number since the log was opened, starting at 1
  /// @param changed the changed PN-counter entries, or the whole versioned counter
  record LogAppended(String node, long record, ActorId actor, CounterState changed)
      implements NodeEvent {}

  /// New nodes take over the run. They keep everything but their addresses, sockets and broadcast
  /// trees. A message in flight stays in flight, unless a [FrameLost] follows for it.
  ///
  /// @param addresses the new address of each local node
  record Continued(Map<String, PeerAddress> addresses, GossipSettings gossip)
      implements ClusterEvent {
    public Continued {
      addresses = Collections.unmodifiableMap(new TreeMap<>(addresses));
    }
  }

  /// In recordings before version 11: the cluster began with another cluster's state at a journal
  /// position, without its messages. This event follows [ClusterStarted].
  record Forked(
      long fromPosition, long fromNanos, OperationLedger operations, @Nullable Requests requests)
      implements ClusterEvent {}

  /// The consistency levels changed. Waiting requests keep the levels that they started with.
  record ConsistencyChanged(Consistency consistency) implements ClusterEvent {}

  /// A client started a request. For a write, this event follows [OperationClicked].
  record RequestStarted(ClientRequest request) implements RequestEvent {}

  /// The number of answers to a waiting request changed.
  record RequestProgressed(ClientRequest request) implements RequestEvent {}

  record RequestEnded(ClientRequest request) implements RequestEvent {}

  /// The amnesia bug was turned on or off. This bug makes a restarted node reuse its replica ID.
  record AmnesiaChanged(boolean isOn) implements ClusterEvent {}

  /// Manual delivery was turned on or off.
  record DeliveryChanged(boolean isManual) implements ClusterEvent {}

  /// An event of gossip in rounds. [RoundStarted] belongs to the tree's anti-entropy instead.
  sealed interface RoundEvent extends ClusterEvent {}

  /// The style of gossip changed, or whether its rounds wait for the user.
  ///
  /// @param seed the seed from which the nodes draw their peers
  record GossipChanged(GossipMode mode, boolean isManual, long seed) implements RoundEvent {}

  record GossipRoundBegan(int round) implements RoundEvent {}

  /// All messages of the round have arrived or are lost.
  record GossipRoundEnded(int round) implements RoundEvent {}

  /// A node has now pushed in vain for `count` rounds in a row.
  record UselessRounds(String node, int count) implements RoundEvent {}

  /// The user has taken a step. Its immediate effects precede this event.
  ///
  /// @param begin the journal position of the moment before the step
  record Stepped(Step step, long begin) implements ClusterEvent {}

  /// A story gives a name to the event of the step that has just been taken.
  ///
  /// @param target the journal position of that update, send or arrival
  record EventNamed(long target, String name) implements ClusterEvent {}

  /// A split gives names to its sides. Its cuts follow, so the sides never exist without them.
  ///
  /// @param names the name of each node's side, for the nodes whose side has one
  record SidesNamed(Map<String, String> names) implements ClusterEvent {
    public SidesNamed {
      names = Collections.unmodifiableMap(new TreeMap<>(names));
    }

    public static SidesNamed of(Step.Split split) {
      var names = new TreeMap<String, String>();
      for (int i = 0; i < split.groups().size(); i++) {
        for (var node : split.groups().get(i)) {
          names.put(node, split.name(i));
        }
      }
      names.values().removeIf(String::isEmpty);
      return new SidesNamed(names);
    }
  }

  /// Manual mode executes a move, which is a step or a part of one. Its effects follow.
  record Moved(Step.Move move) implements ClusterEvent {}

  /// The nodes started to use a discovery server.
  ///
  /// @param isEmbedded whether the server runs in this process
  /// @param note a notice for the user, such as a changed port; may be empty
  record DiscoveryStarted(String url, boolean isEmbedded, Detail note) implements DiscoveryEvent {}

  /// The embedded discovery server stopped. Nodes keep their current peers.
  record DiscoveryStopped(String url) implements DiscoveryEvent {}

  /// A node's request to the discovery server succeeded or failed.
  record DiscoveryContacted(String node, DiscoveryRequest request, boolean isOk, Detail detail)
      implements DiscoveryEvent {}

  /// An external node appeared on, or disappeared from, the discovery server's list.
  record DiscoveryListed(String node, boolean isListed) implements DiscoveryEvent {}

  enum DiscoveryRequest {
    REGISTER,
    HEARTBEAT,
    PEERS,
    DEREGISTER
  }

  /// A node cannot tell whether some operations reached its disk. It has not applied them in
  /// memory.
  record OperationsInDoubt(String node, long increments, long decrements, Detail reason)
      implements OperationEvent {}

  /// A node started, restarted or was first seen.
  ///
  /// @param address null for a node in an imported trace
  /// @param writtenNanos the timestamp of the node's inherited state, used by the last-writer-wins
  ///   bug
  record NodeStarted(
      String node,
      @Nullable PeerAddress address,
      ActorId actor,
      ReplicaState state,
      boolean isExternal,
      @Nullable Long writtenNanos)
      implements NodeEvent {
    public NodeStarted(
        String node,
        @Nullable PeerAddress address,
        ActorId actor,
        ReplicaState state,
        boolean isExternal) {
      this(node, address, actor, state, isExternal, null);
    }

    public boolean isLocal() {
      return !isExternal && address != null;
    }
  }

  record NodeCrashed(String node) implements NodeEvent {}

  /// The write-ahead log of a stopped node was deleted. Its restart has no [LogRecovered].
  record DiskErased(String node) implements NodeEvent {}

  /// An internal error stopped a node and closed its connections. The node can be restarted.
  record NodeFailed(String node, Detail reason) implements NodeEvent {}

  /// A custom rule failed on a node, which refused the update or message and keeps running.
  record RuleFailed(String node, Detail reason) implements NodeEvent {}

  record NodeRemoved(String node) implements NodeEvent {}

  /// A node's clock was set ahead of cluster time, or behind it if the offset is negative.
  record ClockChanged(String node, long offsetMillis) implements NodeEvent {}

  /// The user requested an operation. Operations that were submitted together share a `batch`.
  record OperationClicked(String node, Operation operation, long batch) implements OperationEvent {}

  /// A node applied and acknowledged operations. A non-null `note` marks a local event from an
  /// imported trace.
  ///
  /// @param update a cart's update, which counts as one increment of its history; null for a
  ///   counter
  /// @param broadcast the update of an operation-based counter, and otherwise null
  record OperationsApplied(
      String node,
      long increments,
      long decrements,
      ReplicaState before,
      ReplicaState after,
      @Nullable TraceNote note,
      @Nullable Update update,
      @Nullable StampedOperation broadcast)
      implements OperationEvent {
    public OperationsApplied(
        String node, long increments, long decrements, ReplicaState before, ReplicaState after) {
      this(node, increments, decrements, before, after, null, null, null);
    }

    /// Whether this event creates an update that can spread to other nodes.
    public boolean createsUpdate() {
      return note == null || increments > 0;
    }
  }

  /// A node refused operations. `operation` is null for a counter.
  record OperationsRefused(
      String node, long increments, long decrements, Detail reason, @Nullable Operation operation)
      implements OperationEvent {
    public OperationsRefused(String node, long increments, long decrements, Detail reason) {
      this(node, increments, decrements, reason, null);
    }
  }

  /// A frame is about to be written to a socket. If `frame.copy()` is not 0, the frame was dropped
  /// earlier and is now being injected again without its sender's involvement.
  ///
  /// @param note the description of a message from an imported trace, or null
  record FrameSent(FrameKey frame, Link link, Message message, int bytes, @Nullable TraceNote note)
      implements FrameEvent {
    public FrameSent(FrameKey frame, Link link, Message message, int bytes) {
      this(frame, link, message, bytes, null);
    }

    /// Whether an imported trace records neither the delivery nor the loss of this message.
    public boolean isOutcomeUnknown() {
      return note != null && note.isOutcomeUnknown();
    }
  }

  /// A frame was dropped before it was written to a socket.
  record FrameUnsent(Link link, MessageKind kind, Detail reason) implements FrameEvent {}

  /// A frame was read from the socket, and its delivery is delayed until cluster time `dueNanos`.
  ///
  /// @param name if not null, the frame waits under this name until the user delivers or drops it,
  ///   and `dueNanos` is when it began to wait
  record FrameHeld(
      FrameKey frame, Link link, MessageKind kind, long dueNanos, @Nullable String name)
      implements FrameEvent {
    public FrameHeld(FrameKey frame, Link link, MessageKind kind, long dueNanos) {
      this(frame, link, kind, dueNanos, null);
    }
  }

  /// A node processed a frame. `after` is the same object as `before` if the state did not change.
  ///
  /// @param handled what an operation-based counter did with the frame's operations, and with those
  ///   that they released from its buffer, in order; null for other rules
  record FrameDelivered(
      FrameKey frame,
      Link link,
      MessageKind kind,
      Reception reception,
      Detail reason,
      ReplicaState before,
      ReplicaState after,
      @Nullable TraceNote note,
      @Nullable List<Handling> handled)
      implements FrameEvent {

    public FrameDelivered(
        FrameKey frame,
        Link link,
        MessageKind kind,
        Reception reception,
        Detail reason,
        ReplicaState before,
        ReplicaState after) {
      this(frame, link, kind, reception, reason, before, after, null, null);
    }

    /// Returns [#handled], or an empty list.
    public List<Handling> handlings() {
      return handled == null ? List.of() : handled;
    }

    /// Returns the operations that had the outcome, in order.
    public List<StampedOperation> operations(Handling.Outcome outcome) {
      return handlings().stream()
          .filter(it -> it.outcome() == outcome)
          .map(Handling::operation)
          .toList();
    }

    /// Whether the message was a duplicate, released operations or resent new ones. Rounds with
    /// several peers often resend the same operations, so a redundant resend is routine.
    public boolean isRemarkable() {
      return kind == MessageKind.RESEND
          ? !operations(Handling.Outcome.DELIVERED).isEmpty()
          : !operations(Handling.Outcome.RELEASED).isEmpty()
              || !operations(Handling.Outcome.DISCARDED).isEmpty();
    }
  }

  record FrameLost(FrameKey frame, Link link, Detail reason) implements FrameEvent {}

  record PeerChanged(String node, String peer, PeerState state, Detail reason)
      implements GossipEvent {}

  record RoundStarted(String node, List<String> targets, long nextRoundAtNanos)
      implements GossipEvent {
    public RoundStarted {
      targets = List.copyOf(targets);
    }
  }

  record RoundRescheduled(String node, long nextRoundAtNanos) implements GossipEvent {}

  record TreeChanged(String node, String peer, List<ActorId> actors, boolean isEager)
      implements GossipEvent {
    public TreeChanged {
      actors = List.copyOf(actors);
    }
  }

  /// A node reached the limit on replica IDs. It rejects new IDs, so it may diverge permanently.
  record StateFilled(String node, int actors) implements NodeEvent {}

  /// A node switched to a new replica ID.
  ///
  /// @param moved the operations transferred to the new ID. It is null in older recordings, where
  ///   all operations were transferred.
  record ActorRenewed(
      String node, ActorId before, ActorId after, Detail reason, @Nullable Tally moved)
      implements NodeEvent {}

  /// The set of directed links was replaced.
  record TopologyChanged(String topology, Set<Link> links) implements LinkEvent {
    public TopologyChanged {
      links = Set.copyOf(links);
    }
  }

  record LinkFaultsChanged(Link link, LinkFaults faults) implements LinkEvent {}

  /// A socket opened. `verifiedPeer` is the peer's certified identity, or null without TLS.
  record SocketOpened(Link link, long connection, int localPort, @Nullable String verifiedPeer)
      implements LinkEvent {
    public SocketOpened(Link link, long connection, int localPort) {
      this(link, connection, localPort, null);
    }
  }

  record SocketClosed(Link link, long connection, Detail reason) implements LinkEvent {
    /// Whether the socket closed because its link was cut. The event for the cut may come later.
    public boolean isCut() {
      return reason.hasKey("cut");
    }
  }

  record Paused() implements ClusterEvent {}

  record Resumed() implements ClusterEvent {}

  /// The message delay changed to `hopNanos` of real time. `clockRate` is the number of cluster
  /// seconds per real second.
  record PaceChanged(long hopNanos, double clockRate) implements ClusterEvent {}

  /// A node rejected input because of a protocol violation or a TLS failure.
  record BytesRejected(String node, String remote, String rule, Detail text, long count)
      implements ClusterEvent {
    public boolean isTlsFailure() {
      return rule.startsWith("TLS_");
    }
  }

  record Warned(String node, Detail text) implements ClusterEvent {}
}
