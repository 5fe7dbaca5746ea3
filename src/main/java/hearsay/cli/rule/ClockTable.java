package hearsay.cli.rule;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.analysis.StepLog;
import hearsay.journal.event.NodeNames;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.verify.rule.StoryClocks;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/// The output of `rule play --clocks`: each event's Lamport time and vector time.
final class ClockTable {
  private static final Texts HEADINGS = Texts.of(ClockTable.class, "clocks");

  private ClockTable() {}

  /// Returns the events of a recording as its diagram shows them. Gossip belongs to the last step.
  static StoryClocks of(Journal journal) {
    var index = DiagramReader.readAll(journal, journal.end());
    var clocks = index.clocks(FrameFilter.UPDATES);
    var steps = StepLog.of(journal);
    var nodes = new TreeSet<>(NodeNames.ORDER);
    nodes.addAll(journal.latest().nodes().keySet());
    steps.forEach(it -> nodes.addAll(it.step().nodes()));
    var events = new ArrayList<StoryClocks.Event>();
    for (var event : DiagramEvent.between(index, FrameFilter.UPDATES, 0, Double.MAX_VALUE)) {
      var step =
          steps.reversed().stream()
              .filter(it -> it.begin() <= event.first())
              .findFirst()
              .map(it -> it.step().toString())
              .orElse("");
      clocks
          .flatMap(it -> it.of(event.key()))
          .ifPresent(it -> events.add(new StoryClocks.Event(step, event.node(), it.time())));
    }
    return new StoryClocks(List.copyOf(nodes), events);
  }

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
              event.step(),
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
