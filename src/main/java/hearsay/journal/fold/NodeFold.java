package hearsay.journal.fold;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.BuggyState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.Environment;
import hearsay.journal.snapshot.LogRecord;
import hearsay.journal.snapshot.NodeActivityText;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePVector;

/// The part of [ClusterFold] that updates nodes. Events for unknown nodes are ignored.
final class NodeFold {
  private final DraftMap<String, NodeSnapshot> nodes;

  NodeFold(PMap<String, NodeSnapshot> nodes) {
    this.nodes = new DraftMap<>(nodes);
  }

  PMap<String, NodeSnapshot> nodes() {
    return nodes.flush();
  }

  @Nullable NodeSnapshot get(String node) {
    return nodes.get(node);
  }

  boolean isExternal(String name) {
    var node = nodes.get(name);
    return node != null && node.isExternal();
  }

  /// Whether the node is external or unknown. The journal records no events inside such a node.
  boolean isUnobserved(String name) {
    return nodes.get(name) == null || isExternal(name);
  }

  boolean isDown(String name) {
    var node = nodes.get(name);
    return node != null && node.isDown();
  }

  boolean isExternalLink(Link link) {
    return get(link.from()) != null
        && get(link.to()) != null
        && isExternal(link.from()) != isExternal(link.to());
  }

  List<NodeSnapshot> localNodes() {
    return nodes().values().stream().filter(node -> !node.isExternal()).toList();
  }

  /// Adds a node that has started. `lost` counts the operations lost from the node's earlier runs.
  void started(JournalEvent.NodeStarted event, Environment environment, Tally lost, long atNanos) {
    // With early acknowledgement the log lags behind, so keep the initial state as record 0.
    var begun =
        environment.bug() == InjectedBug.EARLY_ACK && event.state().version().signum() > 0
            ? TreePVector.singleton(
                new LogRecord(0, event.actor(), event.state().asCounter(), atNanos))
            : TreePVector.<LogRecord>empty();
    var before = nodes.get(event.node());
    nodes.put(
        event.node(),
        new NodeSnapshot(
            event.node(),
            event.address(),
            event.actor(),
            lifecycle(event),
            event.state(),
            null,
            startActivity(event, environment.isAmnesiac()),
            atNanos,
            atNanos,
            atNanos,
            HashTreePMap.empty(),
            lost,
            begun,
            event.writtenNanos(),
            before == null ? null : before.clockOffset(),
            before == null ? null : before.erased()));
  }

  private Detail startActivity(JournalEvent.NodeStarted event, boolean isAmnesiac) {
    var before = nodes.get(event.node());
    boolean isEmpty = event.state().version().signum() == 0;
    boolean isForgetful =
        isEmpty && isAmnesiac && before != null && before.actor().equals(event.actor());
    return NodeActivityText.started(before != null, isEmpty, isForgetful);
  }

  private static NodeSnapshot.Lifecycle lifecycle(JournalEvent.NodeStarted event) {
    if (event.isExternal()) {
      return NodeSnapshot.Lifecycle.FOREIGN;
    }
    return event.isLocal() ? NodeSnapshot.Lifecycle.RUNNING : NodeSnapshot.Lifecycle.TRACED;
  }

  /// Applies the event only if it comes from an imported trace. Returns whether it was applied.
  boolean applyTraced(JournalEvent.OperationsApplied event, long atNanos) {
    var note = event.note();
    if (note == null) {
      return false;
    }
    update(
        event.node(),
        draft -> {
          draft.state = event.after();
          draft.setActivity(Detail.literal(note.text()), atNanos);
          if (note.value() != null) {
            draft.reported =
                new StateDigest(
                    draft.actor, note.value(), event.after().version(), event.after().hash());
          }
        });
    return true;
  }

  void crashed(String node, long atNanos) {
    update(
        node,
        draft -> {
          draft.stop(NodeSnapshot.Lifecycle.CRASHED);
          draft.setActivity(Detail.of("card.crashed"), atNanos);
        });
  }

  void failed(JournalEvent.NodeFailed event, long atNanos) {
    update(
        event.node(),
        draft -> {
          draft.setActivity(event.reason(), atNanos);
          draft.stop(NodeSnapshot.Lifecycle.FAILED);
        });
  }

  void erased(String node) {
    update(node, NodeDraft::erase);
  }

  void logged(JournalEvent.LogAppended event, long atNanos) {
    var record = new LogRecord(event.record(), event.actor(), event.changed(), atNanos);
    update(event.node(), draft -> draft.logged(record));
  }

  void recovered(JournalEvent.LogRecovered event, long atNanos) {
    update(
        event.node(),
        draft -> {
          var isDamaged = !event.dropped().isEmpty();
          draft.setActivity(NodeActivityText.recovered(draft.state.version(), isDamaged), atNanos);
        });
  }

  void clockChanged(JournalEvent.ClockChanged event) {
    update(
        event.node(),
        draft -> draft.clockOffset = event.offsetMillis() == 0 ? null : event.offsetMillis());
  }

  void moved(String node, PeerAddress address) {
    update(node, draft -> draft.address = address);
  }

  void removed(String node) {
    nodes.remove(node);
  }

  void changed(String node, ReplicaState state) {
    update(node, draft -> draft.state = state);
  }

  /// Estimates a write's last-writer-wins timestamp. The estimate is used until the node sends a
  /// message with the actual timestamp.
  void wrote(NodeSnapshot node, long atNanos) {
    var before = node.buggyState();
    update(
        node.name(),
        draft -> draft.writtenNanos = before.written(before.counter(), atNanos).writtenNanos());
  }

  /// Copies the message's last-writer-wins timestamp to the node, provided that the message carries
  /// the node's current state.
  void updateTimestamp(String name, Message message, boolean isOwn) {
    var node = nodes.get(name);
    var sent = BuggyState.of(PnOperations.carried(message));
    if (node != null
        && sent.counter().equals(node.state())
        && sent.writtenNanos() > (isOwn ? 0 : node.buggyState().writtenNanos())) {
      update(name, draft -> draft.writtenNanos = sent.writtenNanos());
    }
  }

  void setActivity(String node, Detail what, long atNanos) {
    update(node, draft -> draft.setActivity(what, atNanos));
  }

  void changed(String node, ReplicaState state, Detail what, long atNanos) {
    update(
        node,
        draft -> {
          draft.state = state;
          draft.setActivity(what, atNanos);
        });
  }

  void renewed(JournalEvent.ActorRenewed event, long atNanos) {
    update(
        event.node(),
        draft -> {
          draft.actor = event.after();
          draft.setActivity(event.reason(), atNanos);
        });
  }

  /// Sets each node's count of lost operations. Nodes absent from `byNode` get a count of zero.
  void lost(Map<String, Tally> byNode) {
    nodes().keySet().forEach(node -> lost(node, byNode.getOrDefault(node, Tally.ZERO)));
  }

  /// Whether the delivery may change which operations are lost. With PN-counters, losses change
  /// only if the sender is external or the receiver gets back its own earlier operations.
  boolean mayChangeLosses(JournalEvent.FrameDelivered event) {
    var to = nodes.get(event.link().to());
    return (isUnobserved(event.link().from()) && isAnyLost())
        || (to != null
            && !event
                .before()
                .history()
                .tally(to.actor())
                .equals(event.after().history().tally(to.actor())));
  }

  boolean isAnyLost() {
    return nodes().values().stream().anyMatch(node -> !node.lost().equals(Tally.ZERO));
  }

  void lost(String node, Tally lost) {
    var old = nodes.get(node);
    if (old != null && !old.lost().equals(lost)) {
      update(node, draft -> draft.lost = lost);
    }
  }

  void peerChanged(String node, String peer, PeerState state) {
    update(node, draft -> draft.peers = draft.peers.plus(peer, state));
  }

  void roundStarted(String node, long atNanos, long nextNanos) {
    update(
        node,
        draft -> {
          draft.lastRoundAtNanos = atNanos;
          draft.nextRoundAtNanos = nextNanos;
        });
  }

  void roundRescheduled(String node, long nextNanos) {
    update(node, draft -> draft.nextRoundAtNanos = nextNanos);
  }

  void inferState(String node, Message message) {
    update(
        node,
        draft -> {
          draft.setSilent(false);

          switch (message) {
            case Message.Pull pull -> draft.state = pull.state();
            case Message.Push push -> draft.state = push.state();
            case Message.Digest digest -> applyDigest(draft, digest.summary());
            case Message.DigestAck ack -> applyDigest(draft, ack.summary());
            case Message.Request request -> merge(draft, request.entries());
            case Message.Delta delta -> merge(draft, delta.entries());
            case Message.State state -> merge(draft, state.entries());
            case Message.Quorum quorum -> merge(draft, quorum.entries());
            case Message.Prune _,
                Message.Graft _,
                Message.OfRounds _,
                Message.Whole _,
                Message.OfOperations _ -> {}
          }
        });
  }

  /// Records an external node's digest. If the version has decreased or the replica ID has changed,
  /// the node has restarted, and the state inferred for it is discarded.
  private void applyDigest(NodeDraft node, StateDigest summary) {
    var before = node.reported;
    boolean isNew =
        before != null
            && (summary.version().compareTo(before.version()) < 0
                || !summary.actor().equals(before.actor()));
    if (isNew && isInferredFromEntries(node)) {
      node.state = PnCounter.empty();
    }
    node.reported = summary;
    // A fingerprint that matches a local node reveals the full state.
    if (isInferredFromEntries(node) && !node.state.hash().equals(summary.hash())) {
      localNodes().stream()
          .filter(own -> own.state().hash().equals(summary.hash()))
          .findAny()
          .ifPresent(own -> merge(node, own.state().history()));
    }
  }

  /// Marks an external node as silent while the discovery server does not list it. Returns whether
  /// the node is external.
  boolean listed(JournalEvent.DiscoveryListed event) {
    var isExternal = isExternal(event.node());
    if (isExternal) {
      update(event.node(), draft -> draft.setSilent(!event.isListed()));
    }
    return isExternal;
  }

  private static void merge(NodeDraft node, PnCounter entries) {
    if (isInferredFromEntries(node)) {
      node.state = node.state.history().merge(entries);
    }
  }

  private static boolean isInferredFromEntries(NodeDraft node) {
    return switch (node.state) {
      case PnCounter _ -> true;
      case VersionedCounter _, WholeState _ -> false;
    };
  }

  private void update(String node, Consumer<NodeDraft> change) {
    var old = nodes.get(node);
    if (old != null) {
      var draft = new NodeDraft(old);
      change.accept(draft);
      nodes.put(node, draft.snapshot());
    }
  }
}
