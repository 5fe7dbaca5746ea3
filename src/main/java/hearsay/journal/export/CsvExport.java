package hearsay.journal.export;

import hearsay.base.text.CsvLine;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// The CSV export (RFC 4180) of node values over time. The file has a row for the initial values
/// and a row for each change. The columns hold the time in seconds, the journal position and each
/// node's value. A cell is empty while its node is absent, is down or has not reported a value.
final class CsvExport {
  private final List<String> names;
  private final Appendable out;
  private List<String> shown = List.of();
  private ClusterSnapshot snapshot;

  private CsvExport(List<String> names, ClusterSnapshot start, Appendable out) {
    this.names = names;
    this.snapshot = start;
    this.out = out;
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  static void write(ExportRange range, Appendable out) throws IOException {
    var start = range.start();
    var table = new CsvExport(names(range, start), start, out);
    table.header(range.journal().latest());
    table.row(range.startSeconds());
    range.forEach(entry -> {
      var before = table.snapshot;
      table.snapshot = ClusterFold.apply(before, entry);
      if (table.snapshot.nodes() != before.nodes()
          || (entry.event() instanceof JournalEvent.LinkEvent && before.hasSeenExternal())) {
        table.row(range.seconds(entry));
      }
    });
  }

  private static List<String> names(ExportRange range, ClusterSnapshot start) throws IOException {
    var names = new TreeSet<>(NodeNames.ORDER);
    names.addAll(start.nodes().keySet());
    new ExportRange(range.journal(), range.from(), range.to(), part -> {})
        .forEach(entry -> {
          if (entry.event() instanceof JournalEvent.NodeStarted started) {
            names.add(started.node());
          }
        });
    return List.copyOf(names);
  }

  private void header(ClusterSnapshot last) throws IOException {
    var cells = new ArrayList<>(List.of("seconds", "position"));
    for (var name : names) {
      // External nodes choose their own names, which may collide.
      var title = CsvLine.escapeFormulas(last.displayName(name));
      cells.add(
          cells.contains(title) || names.contains(title) ? CsvLine.escapeFormulas(name) : title);
    }
    out.append(CsvLine.of(cells));
  }

  private void row(BigDecimal seconds) throws IOException {
    var values = names.stream().map(this::value).toList();
    if (!values.equals(shown)) {
      shown = values;
      var cells = new ArrayList<String>();
      cells.add(seconds.toPlainString());
      cells.add(Long.toString(snapshot.position()));
      cells.addAll(values);
      out.append(CsvLine.of(cells));
    }
  }

  private String value(String name) {
    return snapshot
        .node(name)
        .filter(node -> !node.isDown() && !snapshot.isGone(node) && node.hasKnownValue())
        .map(ExportedValue::of)
        .orElse("");
  }
}
