package hearsay.verify.rule;

import hearsay.base.text.Detail;
import java.util.List;
import java.util.Optional;

/// A broken property, with the states that show it. The last two of them should have been equal.
///
/// @param contents the [Subject#content] of those two if a user's rule breaks a law, or else empty
public record Violation(Property property, List<Row> rows, List<String> contents) {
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
    contents = List.copyOf(contents);
  }

  /// Returns the last two rows, which for a witness in a user's rule are values.
  public List<Row> values() {
    return rows.subList(rows.size() - 2, rows.size());
  }

  /// Says where the last two states differ, unless the rows already show just that.
  public Optional<Detail> where() {
    var one = values().getFirst();
    var other = values().getLast();
    return contents.isEmpty()
        ? Optional.empty()
        : difference()
            .where(
                Detail.literal(one.label()),
                one.state(),
                Detail.literal(other.label()),
                other.state());
  }

  public Difference difference() {
    var printed = Difference.between(values().getFirst().state(), rows.getLast().state());
    return contents.isEmpty()
        ? printed
        : printed.orBetween(contents.getFirst(), contents.getLast());
  }
}
