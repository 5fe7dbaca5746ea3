package hearsay.engine.crdt;

/// A group of rules that can replace each other. A change of rule within a family keeps the
/// cluster's size, its storage and any comparison.
public enum RuleFamily {
  STATE_COUNTER(5, 1_000),
  OPERATION_COUNTER(3, 12),
  CUSTOM_COUNTER(5, 12),
  CART(3, 12);

  final int defaultNodes;
  final int maxNodes;

  RuleFamily(int defaultNodes, int maxNodes) {
    this.defaultNodes = defaultNodes;
    this.maxNodes = maxNodes;
  }
}
