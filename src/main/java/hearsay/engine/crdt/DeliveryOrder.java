package hearsay.engine.crdt;

import java.util.Locale;

/// When a node of the operation-based counter applies an operation that has arrived.
public enum DeliveryOrder {
  /// At once, every time it arrives. This is best-effort broadcast, which repairs nothing.
  ARRIVAL,
  /// Once, after its author's earlier operations.
  FIFO,
  /// Once, after all operations that its author had delivered.
  CAUSAL;

  /// Returns the name that users type.
  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether a node compares vectors, and buffers an operation that arrives too early.
  public boolean hasBuffer() {
    return this != ARRIVAL;
  }

  /// Returns the operation-based counter that delivers in this order.
  public Rule rule() {
    return Rule.OPERATIONS.stream()
        .filter(it -> it.deliveryOrder().orElseThrow() == this)
        .findFirst()
        .orElseThrow();
  }
}
