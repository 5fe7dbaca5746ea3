package hearsay.journal.description;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.Broadcasts;
import java.util.List;

/// A broadcast operation as cards, messages and the inspector write it: "m2 −1 (1, 1, 0)".
///
/// @param name the name of its message if it has one, and otherwise its author and number, "n2·1"
/// @param colour the index of its author's colour
public record OperationLabel(String name, String amount, String vector, int colour) {
  /// A vector with more columns is written without spaces.
  private static final int MAX_SPACED_COLUMNS = 5;

  public static OperationLabel of(StampedOperation operation, Broadcasts all, Replicas replicas) {
    return new OperationLabel(
        all.name(operation).orElse(replicas.label(operation.author()) + "·" + operation.number()),
        NodeNames.signed(operation.tally()),
        vector(operation.vector(), all),
        replicas.colour(operation.author()));
  }

  public static String vector(PnCounter vector, Broadcasts all) {
    var text = all.text(vector);
    return all.columns().size() > MAX_SPACED_COLUMNS ? text.replace(" ", "") : text;
  }

  public String title() {
    return name + " " + amount;
  }

  public Description.Row row(Description.Kind kind) {
    return new Description.Row(
        kind, title(), title(), List.of(Description.Cell.of("V=" + vector, colour)));
  }

  public String text() {
    return title() + " " + vector;
  }
}
