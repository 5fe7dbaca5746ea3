package hearsay.engine.crdt;

import static hearsay.engine.crdt.RuleSpec.Trait.CUSTOM;
import static hearsay.engine.crdt.RuleSpec.Trait.DEPENDS_ON_ARRIVAL;
import static hearsay.engine.crdt.RuleSpec.Trait.NO_ANTI_ENTROPY;
import static hearsay.engine.crdt.RuleSpec.Trait.NO_REMOVE;
import static hearsay.engine.crdt.RuleSpec.Trait.NO_STATE_MESSAGES;
import static hearsay.engine.crdt.RuleSpec.Trait.TIMESTAMPS;
import static hearsay.engine.crdt.RuleSpec.cart;
import static hearsay.engine.crdt.RuleSpec.counter;
import static hearsay.engine.crdt.RuleSpec.operations;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a cluster replicates and how it merges. A node ignores messages meant for another rule.
///
/// This is the one list of rules: parsers, menus, help and the file formats all read it. Released
/// keywords and wire codes must never change.
public enum Rule {
  /// The positive-negative counter, which keeps one entry per replica. Merging takes the maximum of
  /// each total, so no operation is lost.
  PN(counter("pn", DataType.PN).supporting(Feature.values())),
  /// Versioned counter: the highest version wins, so concurrent operations can be lost.
  VERSIONED(
      counter("versioned", DataType.VERSIONED)
          .supporting(Feature.LOG, Feature.SIMULATOR, Feature.GOSSIP_ROUNDS)
          .supporting(Feature.STANDALONE_NODES, Feature.DISCOVERY, Feature.EXTERNAL_NODES)
          .with(DEPENDS_ON_ARRIVAL)),
  /// A cart in which the last writer wins.
  LWW(cart("lww", 0).with(TIMESTAMPS)),
  /// A cart that keeps concurrent versions as siblings and shows their union.
  SIBLINGS(cart("siblings", 1)),
  /// A cart that is an observed-remove set, in which an add wins over a concurrent remove.
  OR_SET(cart("or-set", 2)),
  /// A counter whose functions the user wrote.
  CUSTOM_COUNTER(
      new RuleSpec("custom-counter", RuleFamily.CUSTOM_COUNTER, DataType.CUSTOM_COUNTER)
          .with(CUSTOM, TIMESTAMPS, DEPENDS_ON_ARRIVAL)),
  /// A cart whose functions the user wrote.
  CUSTOM_CART(cart("custom-cart", 3).with(CUSTOM, TIMESTAMPS, DEPENDS_ON_ARRIVAL)),
  /// The operation-based counter, with one constant for each [DeliveryOrder]. Its state is a
  /// [PnCounter] of the operations that the node has applied, but nodes never merge states.
  OPERATIONS_ARRIVAL(operations("operations-arrival", DeliveryOrder.ARRIVAL).with(NO_ANTI_ENTROPY)),
  OPERATIONS_FIFO(operations("operations-fifo", DeliveryOrder.FIFO)),
  OPERATIONS_CAUSAL(operations("operations", DeliveryOrder.CAUSAL));

  /// The rules that an option, a lesson, a preset or a setting can name.
  public static final List<Rule> BUILT_IN =
      Stream.of(values()).filter(rule -> !rule.isCustom()).toList();

  /// The built-in rules that menus and help list; see [#listedAs].
  public static final List<Rule> LISTED = BUILT_IN.stream().map(Rule::listedAs).distinct().toList();

  /// The words for a rule in stories and lessons: the keywords of [#LISTED].
  public static final List<String> NAMES = LISTED.stream().map(Rule::keyword).toList();

  public static final List<Rule> COUNTERS = builtIn(RuleFamily.STATE_COUNTER);
  public static final List<Rule> CARTS = builtIn(RuleFamily.CART);
  public static final List<Rule> OPERATIONS = builtIn(RuleFamily.OPERATION_COUNTER);

  @SuppressWarnings("ImmutableEnumChecker") // nothing changes it after the constant's declaration
  private final RuleSpec spec;

  Rule(RuleSpec spec) {
    this.spec = spec;
  }

  private static List<Rule> builtIn(RuleFamily family) {
    return BUILT_IN.stream().filter(rule -> rule.family() == family).toList();
  }

  /// Parses the [#keyword] of a built-in rule, ignoring case.
  public static Optional<Rule> parse(String text) {
    return BUILT_IN.stream().filter(rule -> rule.keyword().equalsIgnoreCase(text)).findFirst();
  }

  /// Lists the keywords of rules for a message, as in `lww, siblings`.
  public static String keywords(List<Rule> rules) {
    return String.join(", ", rules.stream().map(Rule::keyword).toList());
  }

  /// Returns the name that users type in options, lessons and presets.
  public String keyword() {
    return spec.keyword;
  }

  /// Returns the rule as stories and lessons write it, such as `or-set` or `operations fifo`.
  public String notation() {
    return listedAs().keyword() + deliveryOrder().map(order -> " " + order.keyword()).orElse("");
  }

  /// Returns the byte that stands for a cart's rule in a message, or -1 for any other rule.
  public int wireCode() {
    return spec.wireCode;
  }

  public RuleFamily family() {
    return spec.family;
  }

  public DataType type() {
    return spec.type;
  }

  /// Returns the order in which nodes apply operations, or empty if they replicate their state.
  public Optional<DeliveryOrder> deliveryOrder() {
    return Optional.ofNullable(spec.order);
  }

  /// Returns the rule that stands for this one in lists, where the delivery order is a separate
  /// choice.
  public Rule listedAs() {
    return isOperationBased() ? OPERATIONS_CAUSAL : this;
  }

  /// Returns the rule that a user means by naming this one and an order, unless the two conflict.
  public Optional<Rule> withOrder(DeliveryOrder order) {
    return Optional.of(order.rule()).filter(rule -> this == rule || this == rule.listedAs());
  }

  /// Whether this rule runs if the user names none.
  public boolean isDefault() {
    return this == PN;
  }

  /// Whether the user wrote the rule, so that a cluster needs its code to run.
  public boolean isCustom() {
    return spec.traits.contains(CUSTOM);
  }

  public boolean isOperationBased() {
    return spec.order != null;
  }

  /// Whether this is one of the [#COUNTERS]. Only they take updates in batches and serve reads.
  public boolean isStateBasedCounter() {
    return spec.family == RuleFamily.STATE_COUNTER;
  }

  /// Whether a state may hold the time of an update.
  public boolean usesClocks() {
    return spec.traits.contains(TIMESTAMPS);
  }

  /// Whether the final state may depend on the order in which messages arrive.
  public boolean dependsOnArrival() {
    return spec.traits.contains(DEPENDS_ON_ARRIVAL);
  }

  public boolean hasAntiEntropy() {
    return !spec.traits.contains(NO_ANTI_ENTROPY);
  }

  /// Whether a node can send its state, as in the steps `n1>n2` and `n1>m1`.
  public boolean sendsStates() {
    return !spec.traits.contains(NO_STATE_MESSAGES);
  }

  /// Whether this is a cart from which users can remove items.
  public boolean hasRemove() {
    return spec.type == DataType.CART && !spec.traits.contains(NO_REMOVE);
  }

  /// Whether users can make this update.
  public boolean allows(Operation operation) {
    return operation instanceof Operation.Remove ? hasRemove() : spec.type.accepts(operation);
  }

  /// Whether a node that follows this rule can have the state.
  public boolean accepts(ReplicaState state) {
    return state.rule() == (isOperationBased() ? PN : this);
  }

  public boolean supports(Feature feature) {
    return spec.features.contains(feature);
  }

  public boolean supportsQuorums() {
    return supports(Feature.QUORUMS);
  }

  public boolean supportsLog() {
    return supports(Feature.LOG);
  }

  public boolean supportsExternalNodes() {
    return supports(Feature.EXTERNAL_NODES);
  }

  public boolean supportsInjectedBugs() {
    return supports(Feature.INJECTED_BUGS);
  }

  public int maxNodes() {
    return spec.family.maxNodes;
  }

  public int defaultNodes() {
    return spec.family.defaultNodes;
  }
}
