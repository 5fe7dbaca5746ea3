package hearsay.engine.server;

import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeObserver;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Node observer that updates the metrics and prints notable events for the operator. The `ended`
/// future completes exceptionally if an internal error stops the node.
record NodeReporter(
    NodeMetrics metrics,
    Consumer<String> output,
    CompletableFuture<Void> ended,
    Set<String> listWarnings)
    implements NodeObserver {
  private static final int MAX_LIST_WARNINGS = 256;
  private static final List<String> LIST_KEYS =
      List.of("quorum.not_replica", "quorum.no_list", "quorum.not_listed", "quorum.other_size");

  NodeReporter(NodeMetrics metrics, Consumer<String> output, CompletableFuture<Void> ended) {
    this(metrics, output, ended, new HashSet<>());
  }

  @Override
  public void stepped(@Nullable FrameId cause, List<NodeObservation> observations, long nowNanos) {
    metrics.stepped(cause, observations, nowNanos);
    for (var observation : observations) {
      if (observation
          instanceof NodeObservation.ActorRenewed(var before, var after, var reason, _)) {
        output.accept("replica ID changed to %s (was %s): %s".formatted(after, before, reason));
      }
      if (observation instanceof NodeObservation.FrameHandled frame && frame.kind().isQuorum()) {
        warnOfDifferentList(frame);
      }
      if (observation instanceof NodeObservation.StateFilled(var actors)) {
        output.accept(
            ("the state has reached its limit of %d replica IDs, so this node may never converge"
                    + " with its peers")
                .formatted(actors));
      }
      if (observation instanceof NodeObservation.PeerChanged(var peer, var state, var reason)) {
        switch (state) {
          case ACTIVE -> output.accept("peer %s: %s".formatted(peer, reason));
          case GONE -> output.accept("peer %s is gone: %s".formatted(peer, reason));
          case SUSPECT -> {} // usually transient
        }
      }
    }
  }

  /// Prints each warning once.
  private void warnOfDifferentList(NodeObservation.FrameHandled frame) {
    if (!frame.reason().isEmpty() && LIST_KEYS.stream().anyMatch(frame.reason()::hasKey)) {
      var warning =
          "peer %s: %s (every replica needs the same --replicas)"
              .formatted(frame.from(), frame.reason());
      if (listWarnings.size() < MAX_LIST_WARNINGS && listWarnings.add(warning)) {
        output.accept(warning);
      }
    }
  }

  @Override
  public void frameDropped(FrameId id, PeerAddress from, LossReason reason) {
    metrics.frameDropped(id, from, reason);
  }

  @Override
  public void failed(Throwable cause) {
    ended.completeExceptionally(
        new IllegalStateException("the node stopped after an error: " + cause.getMessage(), cause));
  }
}
