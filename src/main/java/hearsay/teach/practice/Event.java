package hearsay.teach.practice;

import hearsay.engine.crdt.Operation;
import hearsay.engine.protocol.MessageKind;
import org.jspecify.annotations.Nullable;

/// A point on a node's line, with all that the figure shows of it.
///
/// @param node the node's index, counted from 0
/// @param life how often the node has lost its state before
/// @param update what the node applies, or null
/// @param timeMillis the update's timestamp, if its rule has any
/// @param source the index of the event whose message arrives here, or [#NONE]
/// @param message the message that arrives here or, if none does, the one that leaves
record Event(
    String name,
    int node,
    int life,
    @Nullable Operation update,
    long timeMillis,
    boolean sends,
    int source,
    Message message) {
  static final int NONE = -1;

  /// What an arrow says about its message.
  ///
  /// @param name empty if it has none
  /// @param quorumKind null unless it belongs to a quorum request
  record Message(String name, @Nullable MessageKind quorumKind) {
    static final Message UNNAMED = new Message("", null);
  }

  Event(String name, int node, @Nullable Operation update, boolean sends, int source) {
    this(name, node, 0, update, 0, sends, source, Message.UNNAMED);
  }

  boolean receives() {
    return source != NONE;
  }

  /// Whether no message leaves or arrives.
  boolean isLocal() {
    return !sends && !receives();
  }

  boolean sendsUpdate() {
    return sends && update != null;
  }
}
