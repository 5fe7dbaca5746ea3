package hearsay.teach.practice;

import hearsay.engine.crdt.Operation;
import org.jspecify.annotations.Nullable;

/// A point on a node's line.
///
/// @param node the node's index, counted from 0
/// @param update what the node applies, or null
/// @param source the index of the event whose message arrives here, or [#NONE]
record Event(String name, int node, @Nullable Operation update, boolean sends, int source) {
  static final int NONE = -1;

  boolean receives() {
    return source != NONE;
  }

  /// Whether no message leaves or arrives.
  boolean isLocal() {
    return !sends && !receives();
  }
}
