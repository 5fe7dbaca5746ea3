package hearsay.ui.model.gossip;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.text.GossipText;
import hearsay.verify.simulation.scale.GossipMeans;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Simulates each style of gossip in the background, for one setting at a time. Not thread-safe.
public final class SimulatedMeans {
  private static final Texts TEXTS = Texts.of(SimulatedMeans.class);

  /// The runs times the nodes of one mean. Small clusters are cheap, so they get more runs.
  private static final int NODE_RUNS = 30_000;

  private static final long SEED = 1;

  /// The mean rounds of each style without stopping.
  ///
  /// @param push the mode that `residue` is for
  /// @param residue the mean share of nodes that are never reached
  public record Result(
      int nodes, GossipMode push, Map<GossipStyle, Double> rounds, double residue) {
    /// Lists the styles with their rounds.
    public String roundsText() {
      return GossipStyle.IN_ROUNDS.stream()
          .map(style ->
              TEXTS.get(
                  "means.style", GossipText.of(style), Objects.requireNonNull(rounds.get(style))))
          .collect(Collectors.joining(" · "));
    }

    /// States the residue; empty without stopping.
    public String residueText() {
      return push.stops() ? TEXTS.get("means.residue", push.stopAfter(), 100 * residue) : "";
    }
  }

  private final Executor executor;
  private @Nullable CompletableFuture<Result> latest;

  SimulatedMeans(Executor executor) {
    this.executor = executor;
  }

  /// Returns the means if they are ready. Otherwise a later call will.
  Optional<Result> poll(int nodes, GossipMode mode) {
    if (isRunning()) {
      return Optional.empty();
    }
    var push = mode.withStyle(GossipStyle.PUSH);
    var ready =
        Optional.ofNullable(latest)
            .map(CompletableFuture::join)
            .filter(it -> it.nodes == nodes && it.push.equals(push));
    if (ready.isEmpty()) {
      latest = CompletableFuture.supplyAsync(() -> simulate(nodes, push), executor);
    }
    return ready;
  }

  private boolean isRunning() {
    return latest != null && !latest.isDone();
  }

  static Result simulate(int nodes, GossipMode push) {
    var rounds = new EnumMap<GossipStyle, Double>(GossipStyle.class);
    for (var style : GossipStyle.IN_ROUNDS) {
      rounds.put(style, means(nodes, new GossipMode(style, push.fanout(), 0)).rounds());
    }
    return new Result(nodes, push, rounds, push.stops() ? means(nodes, push).residue() : 0);
  }

  private static GossipMeans means(int nodes, GossipMode mode) {
    return new GossipSimulation(mode, nodes, 0).means(SEED, NODE_RUNS / nodes);
  }
}
