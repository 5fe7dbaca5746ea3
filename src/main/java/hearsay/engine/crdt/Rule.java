package hearsay.engine.crdt;

import java.util.List;
import java.util.Optional;

/// What a cluster replicates and how it merges. A node ignores messages meant for another rule.
public enum Rule {
  /// The positive-negative counter, which keeps one entry per replica. Merging takes the maximum of
  /// each total, so no operation is lost.
  PN("pn", DataType.PN),
  /// Versioned counter: the highest version wins, so concurrent operations can be lost.
  VERSIONED("versioned", DataType.VERSIONED),
  /// A cart in which the last writer wins.
  LWW("lww", DataType.CART),
  /// A cart that keeps concurrent versions as siblings and shows their union.
  SIBLINGS("siblings", DataType.CART),
  /// A cart that is an observed-remove set, in which an add wins over a concurrent remove.
  OR_SET("or-set", DataType.CART),
  /// A counter whose functions the user wrote.
  CUSTOM_COUNTER("custom-counter", DataType.CUSTOM_COUNTER),
  /// A cart whose functions the user wrote.
  CUSTOM_CART("custom-cart", DataType.CART),
  /// The operation-based counter, with one constant for each [DeliveryOrder]. Its state is a
  /// [PnCounter] of the operations that the node has applied, but nodes never merge states.
  OPERATIONS_ARRIVAL("operations-arrival", DataType.PN),
  OPERATIONS_FIFO("operations-fifo", DataType.PN),
  OPERATIONS_CAUSAL("operations", DataType.PN);

  /// The rules that an option, a lesson, a preset or a setting can name.
  public static final List<Rule> BUILT_IN =
      List.of(
          PN,
          VERSIONED,
          LWW,
          SIBLINGS,
          OR_SET,
          OPERATIONS_ARRIVAL,
          OPERATIONS_FIFO,
          OPERATIONS_CAUSAL);

  /// The built-in counters that replicate their state.
  public static final List<Rule> COUNTERS = List.of(PN, VERSIONED);

  public static final List<Rule> CARTS = List.of(LWW, SIBLINGS, OR_SET);

  public static final List<Rule> OPERATIONS =
      List.of(OPERATIONS_ARRIVAL, OPERATIONS_FIFO, OPERATIONS_CAUSAL);

  private static final int MAX_COUNTER_NODES = 1_000;
  private static final int MAX_OTHER_NODES = 12;
  private static final int DEFAULT_COUNTER_NODES = 5;
  private static final int DEFAULT_OTHER_NODES = 3;

  private final String keyword;
  private final DataType type;

  Rule(String keyword, DataType type) {
    this.keyword = keyword;
    this.type = type;
  }

  /// Parses a [#keyword], a [#storedName] or a constant's name, ignoring case. Only the rules in
  /// [#BUILT_IN] can be named.
  public static Optional<Rule> parse(String text) {
    return BUILT_IN.stream()
        .filter(
            rule ->
                rule.keyword.equalsIgnoreCase(text)
                    || rule.storedName().equalsIgnoreCase(text)
                    || rule.name().equalsIgnoreCase(text.replace('-', '_')))
        .findFirst();
  }

  /// Returns the name that users type in options, lessons and presets.
  public String keyword() {
    return keyword;
  }

  /// Returns the name in the HTTP API, the metrics and the settings file.
  public String storedName() {
    return switch (type) {
      case VERSIONED -> "part0";
      case PN, CART, CUSTOM_COUNTER -> keyword;
    };
  }

  /// Whether the user wrote the rule, so that a cluster needs its code to run.
  public boolean isCustom() {
    return this == CUSTOM_COUNTER || this == CUSTOM_CART;
  }

  public DataType type() {
    return type;
  }

  /// Returns the order in which nodes apply operations, or empty if they replicate their state.
  public Optional<DeliveryOrder> deliveryOrder() {
    return switch (this) {
      case OPERATIONS_ARRIVAL -> Optional.of(DeliveryOrder.ARRIVAL);
      case OPERATIONS_FIFO -> Optional.of(DeliveryOrder.FIFO);
      case OPERATIONS_CAUSAL -> Optional.of(DeliveryOrder.CAUSAL);
      case PN, VERSIONED, LWW, SIBLINGS, OR_SET, CUSTOM_COUNTER, CUSTOM_CART -> Optional.empty();
    };
  }

  public boolean isOperationBased() {
    return OPERATIONS.contains(this);
  }

  /// Whether this is one of the [#COUNTERS]. Only they take updates in batches and serve reads.
  public boolean isStateBasedCounter() {
    return this == PN || this == VERSIONED;
  }

  /// Whether a cluster keeps its size and storage when it changes between the two rules.
  public boolean isAlternativeTo(Rule other) {
    return isStateBasedCounter()
        ? other.isStateBasedCounter()
        : type == other.type && !other.isStateBasedCounter();
  }

  /// Whether a state may hold the time of an update.
  public boolean usesClocks() {
    return this == LWW || isCustom();
  }

  /// Whether the final state may depend on the order in which messages arrive.
  public boolean dependsOnArrival() {
    return this == VERSIONED || isCustom();
  }

  public boolean hasAntiEntropy() {
    return this != OPERATIONS_ARRIVAL;
  }

  /// Whether a node that follows this rule can have the state.
  public boolean accepts(ReplicaState state) {
    return state.rule() == (isOperationBased() ? PN : this);
  }

  public boolean supportsQuorums() {
    return this == PN;
  }

  /// Whether nodes can have a write-ahead log.
  public boolean supportsLog() {
    return isStateBasedCounter();
  }

  /// Whether nodes of other processes can take part.
  public boolean supportsExternalNodes() {
    return isStateBasedCounter();
  }

  public boolean supportsInjectedBugs() {
    return this == PN;
  }

  public int maxNodes() {
    return isStateBasedCounter() ? MAX_COUNTER_NODES : MAX_OTHER_NODES;
  }

  public int defaultNodes() {
    return type.isCounter() && !isOperationBased() ? DEFAULT_COUNTER_NODES : DEFAULT_OTHER_NODES;
  }
}
