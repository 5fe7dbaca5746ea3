package hearsay.verify.simulation.scale;

/// A rumour-spreading strategy, with a formula for the number of rounds it needs to reach every
/// node.
public enum Dissemination {
  /// Each node forwards the rumour once to all its neighbours. In a random graph of degree `d`, the
  /// number of informed nodes initially grows by a factor of `d − 1` per hop (Bollobás and
  /// Fernandez de la Vega: The diameter of random regular graphs, 1982).
  HEARSAY,
  /// Each node exchanges state with one random peer per round. The number of informed nodes
  /// initially triples each round (Karp, Schindelhauer, Shenker, Vöcking: Randomized rumor
  /// spreading, 2000). In the last rounds, the fraction of uninformed nodes is squared each round
  /// (Demers et al.: Epidemic algorithms for replicated database maintenance, 1987, section 1.3).
  PUSH_PULL,
  /// Each informed node pushes the rumour to one random peer per round. The expected number of
  /// rounds is log₂ n + ln n + 1.18 for n nodes (Pittel: On spreading a rumor, 1987; constant from
  /// Daknama, Panagiotou, Reisser: Asymptotics for push on the complete graph, 2020).
  PUSH;

  /// Returns the expected number of rounds needed to reach all nodes. `nodes` must be at least 2.
  public double theory(double nodes) {
    return switch (this) {
      case HEARSAY -> log(ScalePoint.LINKS - 1, nodes) + log(ScalePoint.LINKS - 1, Math.log(nodes));
      case PUSH_PULL -> log(3, nodes) + log(2, Math.log(nodes));
      case PUSH -> log(2, nodes) + Math.log(nodes) + 1.18;
    };
  }

  private static double log(double base, double value) {
    return Math.log(value) / Math.log(base);
  }
}
