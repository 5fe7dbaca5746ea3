package hearsay.cli.rule;

import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.causality.Timestamp;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.EventState;
import hearsay.journal.spacetime.RunEvents;
import hearsay.verify.rule.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The output of `rule play --clocks`: each event's times, and its node's version and value.
final class ClockTable {
  private static final Texts HEADINGS = Texts.of(ClockTable.class, "clocks");

  private record Row(DiagramEvent event, Timestamp time, EventState state) {}

  private final RunEvents run;
  private final List<Bookmark> steps;
  private final List<Row> rows = new ArrayList<>();
  private final boolean hasDetail;

  /// Lists the events of a story's recording, which has a bookmark after each step and its gossip.
  ClockTable(Recording story, boolean hasDetail) {
    this.hasDetail = hasDetail;
    run = RunEvents.of(story.journal(), story.journal().end());
    steps = story.bookmarks();
    for (var it : run.events()) {
      var state = run.index().states().after(it.event());
      state.ifPresent(known -> rows.add(new Row(it.event(), it.time(), known)));
    }
  }

  List<String> lines() {
    var columns =
        Stream.of(
                column("step", this::step),
                column("node", it -> run.index().title(it.event().node())),
                column("name", it -> it.event().name()),
                column("lamport", it -> Long.toString(it.time().lamport())),
                column("vector", it -> it.time().vectorText(run.nodes())),
                stateColumn("version", it -> version(it).map(Timestamp::text).orElse("?")),
                stateColumn("value", it -> value(it).text()),
                column("operation", it -> handling(it.event())),
                stateColumn("detail", it -> hasDetail ? String.join("; ", detail(it)) : ""))
            .filter(column -> !column.isEmpty())
            .toList();
    return IntStream.rangeClosed(0, rows.size())
        .mapToObj(
            line -> columns.stream().map(it -> it.get(line)).collect(Collectors.joining("  ")))
        .map(String::stripTrailing)
        .toList();
  }

  /// Returns a column with cells only for the events that the diagram labels with their state.
  private List<String> stateColumn(String key, Function<Row, String> text) {
    return column(key, it -> it.event().hasLabel(EventLabels.STATE) ? text.apply(it) : "");
  }

  /// Returns a heading and its cells with equal widths, or nothing if all the cells are empty.
  private List<String> column(String key, Function<Row, String> text) {
    var cells = Stream.concat(Stream.of(HEADINGS.get(key)), rows.stream().map(text)).toList();
    int widest = cells.stream().mapToInt(ClockTable::width).max().orElseThrow();
    return cells.stream().skip(1).allMatch(String::isEmpty)
        ? List.of()
        : cells.stream().map(it -> it + " ".repeat(widest - width(it))).toList();
  }

  /// Counts the columns of a terminal, where an accent has none and an East Asian letter has two.
  private static int width(String text) {
    var spaced =
        text.replaceAll("[\\p{Mn}\\p{Cf}]", "")
            .replaceAll("[\\p{IsHan}\\p{InHiragana}\\p{InKatakana}\\p{IsHangul}]", "  ");
    return spaced.codePointCount(0, spaced.length());
  }

  private String step(Row row) {
    return steps.stream()
        .filter(it -> it.position() > row.event().first())
        .findFirst()
        .map(Bookmark::name)
        .orElse("");
  }

  /// Says which operation is buffered, delivered or discarded, in the diagram's words.
  private static String handling(DiagramEvent event) {
    var mark = event.mark();
    if (mark != null && mark.step() != null) {
      return mark.text();
    }
    return event.received().isEmpty() ? "" : event.received().getFirst().arrivalText();
  }

  private Optional<List<Long>> version(Row row) {
    return row.state().version().map(it -> it.vector(run.nodes()));
  }

  private static Value value(Row row) {
    return Ending.shown(row.state().node());
  }

  private List<String> detail(Row row) {
    return row.state().detail(run.nodes());
  }

  /// Unlike the table, JSON gives each delivery from a buffer a state of its own.
  void addTo(ObjectNode json) {
    var events = json.putArray("events");
    for (var whole : rows) {
      var state = run.index().states().beforeNextDelivery(whole.event()).orElse(whole.state());
      var row = new Row(whole.event(), whole.time(), state);
      var event = events.addObject().put("node", row.event().node());
      if (!row.event().name().isEmpty()) {
        event.put("name", row.event().name());
      }
      event.put("lamport", row.time().lamport());
      row.time().vector(run.nodes()).forEach(event.putArray("vector")::add);
      event.putNull("version");
      version(row).ifPresent(it -> it.forEach(event.putArray("version")::add));
      Ending.put(event, "value", value(row));
      if (hasDetail) {
        detail(row).forEach(event.putArray("detail")::add);
      }
    }
  }
}
