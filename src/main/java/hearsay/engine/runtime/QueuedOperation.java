package hearsay.engine.runtime;

import java.util.concurrent.CompletableFuture;

/// A requested update and the future for its outcome.
record QueuedOperation(long increments, long decrements, CompletableFuture<Outcome> answer) {}
