package hearsay.verify.rule;

import java.util.List;

/// A broken property, with the states that show it. The last two of them should have been equal.
public record Violation(Property property, List<Row> rows) {
  /// A state and where it comes from, such as `n1` or `merge(n1, n2)`.
  public record Row(String label, String state) {
    /// Returns indented lines in which the states start in the same column.
    static List<String> aligned(List<Row> rows) {
      int width = rows.stream().mapToInt(row -> row.label.length()).max().orElse(0);
      return rows.stream()
          .map(row -> "  " + row.label + ": " + " ".repeat(width - row.label.length()) + row.state)
          .toList();
    }
  }

  public Violation {
    rows = List.copyOf(rows);
  }

  /// Returns the last two rows, which for a witness in a user's rule are values.
  public List<Row> values() {
    return rows.subList(rows.size() - 2, rows.size());
  }

  public Difference difference() {
    return Difference.between(rows.get(rows.size() - 2).state(), rows.getLast().state());
  }
}
