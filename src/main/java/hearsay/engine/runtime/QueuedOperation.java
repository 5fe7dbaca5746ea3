package hearsay.engine.runtime;

import hearsay.engine.node.Event;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A requested update and the future for its outcome.
///
/// @param update the update of a cart, which counts as one increment; null for a counter
record QueuedOperation(
    long increments,
    long decrements,
    Event.@Nullable Apply update,
    CompletableFuture<Outcome> answer) {
  QueuedOperation(long increments, long decrements, CompletableFuture<Outcome> answer) {
    this(increments, decrements, null, answer);
  }
}
