package hearsay.ui.graph.model;

import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.WholeState;
import hearsay.journal.description.Description;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.description.Description.Row;
import hearsay.journal.description.PrintedText;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/// The distinct states of the running nodes, as a rule file prints them.
///
/// @param payloads in the order of the first node that has each
/// @param differsAt the first index at which their texts differ, or 0
record PrintedStates(List<String> payloads, int differsAt) {
  /// Greek, because the sides of a partition have Latin letters. Look-alikes are left out.
  private static final String LETTERS = "αβγδεζθλμξπσφψω";

  static PrintedStates of(ClusterSnapshot snapshot, Replicas replicas) {
    if (!snapshot.rule().isCustom()) {
      return new PrintedStates(List.of(), 0);
    }
    var lines = new LinkedHashMap<String, char[]>();
    for (var name : NodeNames.sorted(snapshot.nodes().keySet())) {
      var node = snapshot.node(name).orElseThrow();
      if (node.isRunning() && node.state() instanceof WholeState state) {
        for (var row : Description.of(state, null, replicas).rows(Kind.PRINTED)) {
          lines.putIfAbsent(state.payload(), PrintedText.line(row.content()).toCharArray());
        }
      }
    }
    var differsAt =
        lines.values().stream()
            .mapToInt(line -> Arrays.mismatch(line, lines.firstEntry().getValue()))
            .filter(index -> index >= 0)
            .min()
            .orElse(0);
    return new PrintedStates(List.copyOf(lines.keySet()), differsAt);
  }

  /// Puts a printed state on one line, and gives it its letter if the nodes' states differ.
  Row row(Row printed, ReplicaState state, ReplicaState earlier) {
    var payload = ((WholeState) state).payload();
    var letter = payloads.size() < 2 ? "" : letter(payloads.indexOf(payload));
    var cell =
        Cell.of(PrintedText.line(printed.content()), Cell.NEUTRAL)
            .with(StateChange.holds(earlier, payload) ? Set.of() : Set.of(Mark.CHANGED));
    return new Row(Kind.PRINTED, (printed.label() + " " + letter).strip(), letter, List.of(cell));
  }

  private static String letter(int index) {
    return index < LETTERS.length()
        ? LETTERS.substring(index, index + 1)
        : Integer.toString(index + 1);
  }
}
