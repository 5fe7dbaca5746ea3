package hearsay.engine.runtime;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.protocol.PeerAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A listener for one node. Implementations must be fast and must not block or throw.
public interface NodeObserver {
  NodeObserver NONE = new NodeObserver() {};

  /// Called on the node's event loop after each step, before the step's messages and replies are
  /// sent. An observer of several nodes therefore sees causes before effects.
  ///
  /// @param cause the frame that the step handled, or null
  default void stepped(
      @Nullable FrameId cause, List<NodeObservation> observations, long nowNanos) {}

  /// Called on the log writer's thread when a record is durable, before its operations are reported
  /// to [#stepped]. The arguments are those of [hearsay.engine.wal.Log#append].
  default void logged(ActorId actor, CounterState changed) {}

  /// Called on any thread when a frame is dropped because the mailbox is full or the node has
  /// stopped.
  default void frameDropped(FrameId id, PeerAddress from, LossReason reason) {}

  /// Called when a step or the log throws an unexpected exception. [#stopped] is called afterwards.
  default void failed(Throwable cause) {}

  /// Called once after the node's last step, before its transport closes.
  default void stopped() {}
}
