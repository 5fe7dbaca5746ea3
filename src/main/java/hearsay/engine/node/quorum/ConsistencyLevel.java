package hearsay.engine.node.quorum;

import static hearsay.base.contract.Contract.require;

import java.util.Locale;
import java.util.Optional;

/// How many replicas must answer a write (W) or a read (R), including the node that was asked.
///
/// @param count the number of replicas for [Kind#COUNT], otherwise 0
public record ConsistencyLevel(Kind kind, int count) {
  public static final ConsistencyLevel ONE = of(1);
  public static final ConsistencyLevel MAJORITY = new ConsistencyLevel(Kind.MAJORITY, 0);
  public static final ConsistencyLevel ALL = new ConsistencyLevel(Kind.ALL, 0);
  public static final ConsistencyLevel LINEARIZABLE = new ConsistencyLevel(Kind.LINEARIZABLE, 0);

  public enum Kind {
    COUNT,
    MAJORITY,
    ALL,
    /// A majority must report the same state. This applies only to reads.
    LINEARIZABLE
  }

  public ConsistencyLevel {
    require(kind == Kind.COUNT ? count >= 1 : count == 0, "the count does not fit the kind");
  }

  public static ConsistencyLevel of(int count) {
    return new ConsistencyLevel(Kind.COUNT, count);
  }

  /// Parses a positive number or the name of a level, ignoring case and surrounding spaces.
  public static Optional<ConsistencyLevel> parse(String text) {
    var word = text.strip().toLowerCase(Locale.ROOT);
    return switch (word) {
      case "majority" -> Optional.of(MAJORITY);
      case "all" -> Optional.of(ALL);
      case "linearizable" -> Optional.of(LINEARIZABLE);
      default ->
          word.matches("0*[1-9][0-9]{0,8}")
              ? Optional.of(of(Integer.parseInt(word)))
              : Optional.empty();
    };
  }

  /// Returns the number of answers needed. A fixed count may exceed `replicas`.
  public int required(int replicas) {
    return switch (kind) {
      case COUNT -> count;
      case MAJORITY, LINEARIZABLE -> replicas / 2 + 1;
      case ALL -> replicas;
    };
  }

  /// Whether a node answers alone, however many replicas there are.
  public boolean isLocal() {
    return count == 1;
  }

  public boolean isLinearizable() {
    return kind == Kind.LINEARIZABLE;
  }

  /// Returns the text that [#parse] accepts.
  @Override
  public String toString() {
    return kind == Kind.COUNT ? Integer.toString(count) : kind.name().toLowerCase(Locale.ROOT);
  }
}
