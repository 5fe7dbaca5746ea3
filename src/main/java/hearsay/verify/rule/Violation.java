package hearsay.verify.rule;

import java.util.List;

/// A broken property, with the states that show it. The last two of them should have been equal.
public record Violation(Property property, List<Row> rows) {
  /// A state and where it comes from, such as `n1` or `merge(n1, n2)`.
  public record Row(String label, String state) {}

  public Violation {
    rows = List.copyOf(rows);
  }
}
