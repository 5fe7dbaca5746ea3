package hearsay.engine.runtime;

import hearsay.engine.node.Event;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A requested update and the future for its outcome.
///
/// @param update the update, if the data type applies them one by one; null for a built-in counter
record QueuedOperation(
    long increments,
    long decrements,
    Event.@Nullable Apply update,
    CompletableFuture<Outcome> answer) {}
