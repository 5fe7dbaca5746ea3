package hearsay.engine.node.gossip;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.protocol.Message;
import java.util.Optional;

/// The messages that a [Gossiper] sends, for each of the two counters.
public final class GossipMessages {
  private GossipMessages() {}

  /// A push, or the reply to a pull.
  static Message state(ReplicaState state) {
    return switch (state) {
      case PnCounter it -> new Message.State(it);
      case VersionedCounter it -> new Message.Push(it);
      case WholeState _ -> throw Feature.GOSSIP_ROUNDS.refused();
    };
  }

  /// A pull, which must teach its receiver nothing. A PULL is always merged, so the versioned
  /// counter claims to have nothing.
  static Message request(ReplicaState state) {
    return switch (state) {
      case PnCounter it -> new Message.Query(it);
      case VersionedCounter _ -> new Message.Pull(VersionedCounter.ZERO);
      case WholeState _ -> throw Feature.GOSSIP_ROUNDS.refused();
    };
  }

  /// A push and a pull in one message.
  static Message exchange(ReplicaState state) {
    return switch (state) {
      case PnCounter it -> new Message.Request(null, null, it);
      case VersionedCounter it -> new Message.Pull(it);
      case WholeState _ -> throw Feature.GOSSIP_ROUNDS.refused();
    };
  }

  /// Returns what the sender of a message says that it has.
  static ReplicaState stated(Message message) {
    return switch (message) {
      case Message.State it -> it.entries();
      case Message.Request it -> it.entries();
      case Message.Query it -> it.known();
      case Message.Push it -> it.state();
      case Message.Pull it -> it.state();
      case Message _ -> PnCounter.empty();
    };
  }

  /// Returns the state that the receiver must merge. It is empty for a mere request or feedback,
  /// which are not *traffic*.
  public static Optional<ReplicaState> offered(Message message) {
    return message instanceof Message.Query
        ? Optional.empty()
        : Optional.of(stated(message)).filter(ReplicaState::hasUpdate);
  }
}
