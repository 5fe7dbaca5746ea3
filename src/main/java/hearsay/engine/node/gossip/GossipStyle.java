package hearsay.engine.node.gossip;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// How updates spread between nodes.
public enum GossipStyle {
  /// Flooding, which prunes itself to a broadcast tree. Anti-entropy repairs what it misses.
  TREE,
  /// In each round, every node that holds an update sends its state to random neighbours.
  PUSH,
  /// In each round, every node asks random neighbours for what it lacks.
  PULL,
  /// In each round, every node exchanges its state with random neighbours.
  PUSH_PULL;

  /// The styles that work in rounds.
  public static final List<GossipStyle> IN_ROUNDS = List.of(PUSH, PULL, PUSH_PULL);

  /// Returns the name in options, stories and lessons.
  public String keyword() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Parses a [#keyword], ignoring case and the kind of dash.
  public static Optional<GossipStyle> parse(String text) {
    var plain = text.replaceAll("\\p{Pd}", "-");
    return Stream.of(values()).filter(it -> it.keyword().equalsIgnoreCase(plain)).findFirst();
  }
}
