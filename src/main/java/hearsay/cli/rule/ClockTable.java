package hearsay.cli.rule;

import hearsay.base.text.Texts;
import hearsay.verify.rule.StoryClocks;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// The output of `rule play --clocks`: each event's Lamport time and vector time.
final class ClockTable {
  private static final Texts HEADINGS = Texts.of(ClockTable.class, "clocks");

  private ClockTable() {}

  static List<String> lines(StoryClocks clocks) {
    var rows = new ArrayList<List<String>>();
    rows.add(
        List.of(
            HEADINGS.get("step"),
            HEADINGS.get("node"),
            HEADINGS.get("lamport"),
            HEADINGS.get("vector")));
    for (var event : clocks.events()) {
      rows.add(
          List.of(
              event.step().toString(),
              event.node(),
              Long.toString(event.time().lamport()),
              event.time().vectorText(clocks.nodes())));
    }
    var format =
        "%-" + width(rows, 0) + "s  %-" + width(rows, 1) + "s  %" + width(rows, 2) + "s  %s";
    return rows.stream().map(row -> String.format(format, row.toArray())).toList();
  }

  private static int width(List<List<String>> rows, int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(1);
  }

  static void addTo(ObjectNode json, StoryClocks clocks) {
    var events = json.putArray("events");
    for (var event : clocks.events()) {
      var row = events.addObject().put("node", event.node()).put("lamport", event.time().lamport());
      event.time().vector(clocks.nodes()).forEach(row.putArray("vector")::add);
    }
  }
}
