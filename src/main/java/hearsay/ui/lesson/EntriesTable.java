package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.control.FormControls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/// The PN-counter states of a small cluster, with a row per node and a column per replica ID.
final class EntriesTable extends GridPane {
  private static final Texts TEXTS = Texts.of(EntriesTable.class);

  /// The maximum number of rows and of columns shown before the table is cut off with an ellipsis.
  private static final int LIMIT = 6;

  private List<List<String>> shown = List.of();

  EntriesTable() {
    getStyleClass().add("entries-table");
    getStylesheets().add(FormControls.styleSheet("lesson.css"));
    setMinWidth(0);
  }

  void show(ClusterSnapshot cluster) {
    var states = new LinkedHashMap<String, PnCounter>();
    for (var node : cluster.running()) {
      if (node.state().rule().type().hasHistory() && states.size() <= LIMIT) {
        states.put(node.name(), node.state().history());
      }
    }
    var rows = rows(states, Replicas.of(cluster));
    if (rows.equals(shown)) {
      return;
    }
    shown = rows;
    getChildren().clear();
    for (int row = 0; row < rows.size(); row++) {
      for (int column = 0; column < rows.get(row).size(); column++) {
        var cell = new Label(rows.get(row).get(column));
        cell.getStyleClass().add(row == 0 || column == 0 ? "entries-heading" : "entries-totals");
        add(cell, column, row);
      }
    }
  }

  /// Returns the cell texts, starting with the row of headings.
  private static List<List<String>> rows(Map<String, PnCounter> states, Replicas replicas) {
    var all = new TreeSet<ActorId>();
    states.values().forEach(state -> state.forEach((id, _) -> all.add(id)));
    var headings = new ArrayList<>(List.of(TEXTS.get("entries.heading")));
    all.forEach(id -> headings.add(replicas.label(id)));
    var rows = new ArrayList<>(List.of(limited(headings, "…")));
    states.forEach((node, state) -> {
      var entries = new HashMap<ActorId, Tally>();
      state.forEach(entries::put);
      var row = new ArrayList<>(List.of(TEXTS.get("entries.state", node)));
      for (var id : all) {
        var entry = entries.getOrDefault(id, Tally.ZERO);
        row.add(entry.increments() + (entry.decrements() == 0 ? "" : " −" + entry.decrements()));
      }
      rows.add(limited(row, "…"));
    });
    return limited(rows, List.of("…"));
  }

  private static <T> List<T> limited(List<T> items, T ellipsis) {
    if (items.size() > LIMIT + 1) {
      items.subList(LIMIT + 1, items.size()).clear();
      items.add(ellipsis);
    }
    return items;
  }
}
