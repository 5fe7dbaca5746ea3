package hearsay.verify.simulation.scale;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;

/// A rumour-spreading strategy, with a formula for the number of rounds it needs to reach every
/// node.
public enum Dissemination {
  /// Each node forwards the rumour once to all its neighbours. In a random graph of degree `d`, the
  /// number of informed nodes initially grows by a factor of `d − 1` per hop (Bollobás and
  /// Fernandez de la Vega: The diameter of random regular graphs, 1982).
  HEARSAY(GossipStyle.TREE),
  /// Each node exchanges state with one random peer per round. The number of informed nodes
  /// initially triples each round (Karp, Schindelhauer, Shenker, Vöcking: Randomized rumor
  /// spreading, 2000). In the last rounds, the fraction of uninformed nodes is squared each round
  /// (Demers et al.: Epidemic algorithms for replicated database maintenance, 1987, section 1.3).
  PUSH_PULL(GossipStyle.PUSH_PULL),
  /// Each informed node pushes the rumour to one random peer per round. The expected number of
  /// rounds is log₂ n + ln n + 1.18 for n nodes (Pittel: On spreading a rumor, 1987; constant from
  /// Daknama, Panagiotou, Reisser: Asymptotics for push on the complete graph, 2020).
  PUSH(GossipStyle.PUSH),
  /// Each node asks one random peer per round. The fraction of uninformed nodes is squared each
  /// round, so it falls from 1 − 1/n to 1/n in log₂ n + log₂ ln n rounds. The formula adds one
  /// round for the uncertain start; this constant is fitted to simulations.
  PULL(GossipStyle.PULL);

  private final GossipStyle style;

  Dissemination(GossipStyle style) {
    this.style = style;
  }

  GossipMode mode() {
    return GossipMode.of(style);
  }

  /// Returns how many peers a node calls in a round. Hearsay floods all links but the sender's.
  public int fanout() {
    return this == HEARSAY ? ScalePoint.LINKS - 1 : mode().fanout();
  }

  /// Returns the expected number of rounds needed to reach all nodes. `nodes` must be at least 2.
  public double theory(double nodes) {
    return switch (this) {
      case HEARSAY -> log(fanout(), nodes) + log(fanout(), Math.log(nodes));
      case PUSH_PULL -> log(3, nodes) + log(2, Math.log(nodes));
      case PUSH -> log(2, nodes) + Math.log(nodes) + 1.18;
      case PULL -> log(2, nodes) + log(2, Math.log(nodes)) + 1;
    };
  }

  private static double log(double base, double value) {
    return Math.log(value) / Math.log(base);
  }
}
