package hearsay.journal.description;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.ReplicaState;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a state or a message holds, as a value and labelled rows in the current language. Views
/// draw it without knowing the rule.
///
/// @param value the number, or the items of a cart
public record Description(String value, List<Row> rows) {
  public Description {
    rows = List.copyOf(rows);
  }

  /// One line, such as the entries, a sibling or the buffer.
  ///
  /// @param label what the cells are; may be empty
  public record Row(String label, List<Cell> cells) {
    public Row {
      cells = List.copyOf(cells);
    }

    public String text() {
      return Stream.concat(Stream.of(label), cells.stream().map(Cell::text))
          .filter(part -> !part.isEmpty())
          .collect(Collectors.joining(" "));
    }
  }

  /// @param replica the replica that the cell belongs to, which gives it its colour
  public record Cell(String text, @Nullable ActorId replica) {}

  /// Describes a state, with the buffer of its node if the rule has one.
  public static Description of(
      ReplicaState state, @Nullable DeliveryBuffer buffer, Replicas replicas) {
    return new Describer(replicas).state(state, buffer);
  }

  /// Returns the rows as plain text.
  public List<String> lines() {
    return rows.stream().map(Row::text).toList();
  }
}
