package hearsay.engine.node;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.PeerDraw;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.PastInput;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;

/// An input to [NodeCore#step].
public sealed interface Event {
  /// A request to apply local operations. The PN-counter accepts a batch. The versioned counter
  /// accepts exactly one operation, because its operations are order-dependent. This event is not
  /// allowed until the previous `Operate` has been answered.
  record Operate(long increments, long decrements) implements Event {
    public Operate {
      require(increments >= 0 && decrements >= 0, "operation counts must not be negative");
    }

    boolean isEmpty() {
      return increments == 0 && decrements == 0;
    }
  }

  /// A request to apply one operation at `timeMillis` on the node's clock, for a rule that takes no
  /// batches. It is answered like an [Operate].
  record Apply(Operation operation, long timeMillis) implements Event {}

  /// A request to wait until `level` replicas have all local operations acknowledged so far.
  /// [NodeObservation.QuorumChanged] reports the progress and the result under the caller's `id`.
  record ConfirmWrite(long id, ConsistencyLevel level, long timeoutNanos) implements Event {}

  /// A request to read from `level` replicas. It is answered like a [ConfirmWrite].
  record Read(long id, ConsistencyLevel level, long timeoutNanos) implements Event {}

  /// The client of a quorum request has gone, so the request ends as aborted.
  record Cancel(long id) implements Event {}

  /// The node takes over the quorum requests of an earlier node, which had this history. It must
  /// have had no request of its own. The requests that are still open get a new timeout.
  record RequestsInherited(List<PastInput> history) implements Event {
    public RequestsInherited {
      history = List.copyOf(history);
    }
  }

  /// The replicas, including this node, were configured. A change aborts pending quorum requests.
  ///
  /// @param isPeersOnly whether links exist only to peers. Other replicas then count towards N but
  ///   are never contacted.
  record ReplicasChanged(ReplicaSet replicas, boolean isPeersOnly) implements Event {
    public ReplicasChanged(ReplicaSet replicas) {
      this(replicas, false);
    }
  }

  /// A message arrived. `sender` is the sender's listening address, as stated by the sender.
  record FrameReceived(PeerAddress sender, Message message) implements Event {}

  /// Peers were added by command-line options or by the cluster topology.
  record PeersLearned(List<PeerAddress> peers) implements Event {
    public PeersLearned {
      peers = List.copyOf(peers);
    }
  }

  /// Discovery returned a complete peer list. Live peers missing from the list are kept.
  record PeersListed(List<PeerAddress> peers) implements Event {
    public PeersListed {
      peers = List.copyOf(peers);
    }
  }

  /// Peers were removed from the cluster or the topology.
  record PeersForgotten(List<PeerAddress> peers) implements Event {
    public PeersForgotten {
      peers = List.copyOf(peers);
    }
  }

  /// `alias` and `name` turned out to be addresses of the same node, which may be the local node.
  record PeerRenamed(PeerAddress alias, PeerAddress name) implements Event {}

  /// A connection attempt failed, or the link was cut.
  record PeerUnreachable(PeerAddress peer, Detail reason) implements Event {
    public PeerUnreachable(PeerAddress peer, String message) {
      this(peer, Detail.literal(message));
    }
  }

  /// An outgoing connection opened, which proves that the peer's address is not spoofed.
  record ConnectionOpened(PeerAddress peer) implements Event {}

  /// A connection ended unexpectedly. The node reconnects only to a configured or discovered peer.
  /// Any other peer must reconnect by itself, since another program may now have the peer's
  /// address.
  record ConnectionLost(PeerAddress peer) implements Event {}

  /// A connection on which the peer was sending has ended, or a cut has closed the one to the peer.
  /// The peer may only have closed an idle connection, so this is no reason to suspect it.
  record IncomingEnded(PeerAddress peer) implements Event {}

  /// A link was healed, or it reconnected after a failure. This event triggers anti-entropy and
  /// restores pruned broadcast links, so do not send it when an idle connection reopens.
  record LinkOpened(PeerAddress peer) implements Event {}

  /// The user requested an immediate anti-entropy round.
  record RoundRequested() implements Event {}

  /// Manual delivery was turned on or off. While it is on, the node sends only quorum messages and
  /// what [Share] asks for. It starts no rounds, suspects no peer, and never retries a request or
  /// lets it time out.
  record DeliveryChanged(boolean isManual) implements Event {}

  /// In manual mode, lets the node answer the next message, which belongs to an anti-entropy round.
  record AnswerAllowed() implements Event {}

  /// A request to send the whole state or, if `isWhole` is false, what the node pushes for its
  /// latest update.
  record Share(List<PeerAddress> peers, boolean isWhole) implements Event {
    public Share {
      peers = List.copyOf(peers);
    }
  }

  /// The style of gossip changed. In rounds, the node is as quiet as during manual delivery, apart
  /// from its calls and replies.
  ///
  /// @param uselessRounds see [Gossiper#uselessRounds]
  record GossipChanged(GossipMode mode, int uselessRounds) implements Event {}

  /// A phase of a gossip round. Every node must be given one phase before any is given the next.
  sealed interface RoundPhase extends Event {}

  /// The node fixes the state that it will send in this round. `neighbours` are ordered by number.
  record BeginRound(List<PeerAddress> neighbours) implements RoundPhase {
    public BeginRound {
      neighbours = List.copyOf(neighbours);
    }
  }

  record MakeCalls(PeerDraw draw) implements RoundPhase {}

  /// The node takes over a round in which an earlier node has already made its calls.
  ///
  /// @param state the earlier node's state when the round began
  /// @param uselessRounds its stop counter at that time
  /// @param hasReply whether it has received a reply since
  record ResumeRound(
      List<PeerAddress> neighbours, ReplicaState state, int uselessRounds, boolean hasReply)
      implements RoundPhase {
    public ResumeRound {
      neighbours = List.copyOf(neighbours);
    }
  }

  /// All messages of the round have arrived or are lost.
  record EndRound() implements RoundPhase {}

  /// The last [Effect.Persist] is on disk.
  record Persisted() implements Event {}

  /// The last [Effect.Persist] failed. If `isUnknown` is true, the record may be on disk anyway.
  record PersistFailed(Detail reason, boolean isUnknown) implements Event {
    public PersistFailed(String message, boolean isUnknown) {
      this(Detail.literal(message), isUnknown);
    }
  }

  /// The time returned by [NodeCore#nextWakeNanos] has been reached.
  record Tick() implements Event {}
}
