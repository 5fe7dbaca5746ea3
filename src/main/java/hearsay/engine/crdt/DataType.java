package hearsay.engine.crdt;

/// The kind of state that a [Rule] replicates. Code that depends on it either asks one of these
/// questions or switches without a `default`, so that a new type is a compile error wherever it
/// needs handling.
public enum DataType {
  /// Totals for each replica, whether nodes merge them or add up operations.
  PN,
  VERSIONED,
  CART,
  /// A counter that the user wrote. It has a history and is replicated whole, like a cart.
  CUSTOM_COUNTER;

  /// Whether the state is a [CounterState], whose value is a number.
  public boolean isCounter() {
    return switch (this) {
      case PN, VERSIONED, CUSTOM_COUNTER -> true;
      case CART -> false;
    };
  }

  public boolean accepts(Operation operation) {
    return switch (this) {
      case PN, VERSIONED, CUSTOM_COUNTER -> operation instanceof Operation.OnCounter;
      case CART -> operation instanceof Operation.OnCart;
    };
  }

  /// Whether a state has one entry per replica, and so tells which updates its node has seen.
  public boolean hasHistory() {
    return switch (this) {
      case PN, CART, CUSTOM_COUNTER -> true;
      case VERSIONED -> false;
    };
  }

  /// Whether the state is a [WholeState]. Its updates are applied one by one, each with a
  /// timestamp.
  public boolean isReplicatedWhole() {
    return switch (this) {
      case PN, VERSIONED -> false;
      case CART, CUSTOM_COUNTER -> true;
    };
  }

  /// Whether the user can set the clocks that give updates their timestamps.
  public boolean hasClocks() {
    return switch (this) {
      case PN, VERSIONED, CUSTOM_COUNTER -> false;
      case CART -> true;
    };
  }
}
