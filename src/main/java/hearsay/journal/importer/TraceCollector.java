package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.MalformedValueException;
import hearsay.journal.file.RecordingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The events and warnings collected while parsing a trace.
final class TraceCollector {
  private static final Texts TEXTS = Texts.of(TraceCollector.class);

  /// The maximum number of events in a trace file. The limit keeps the window responsive.
  static final int MAX_EVENTS = 200_000;

  static final int MAX_NODES = 1_000;

  /// The maximum number of events after inferred sends, receives and losses have been added.
  private static final int MAX_EXPANDED = 600_000;

  /// The maximum number of skipped lines that are reported individually.
  private static final int MAX_NAMED = 3;

  private static final long SECOND = 1_000_000_000L;

  private static final Set<TraceEvent.Kind> NETWORK_EVENTS =
      Set.of(TraceEvent.Kind.LOSE, TraceEvent.Kind.CUT, TraceEvent.Kind.HEAL);

  private record SkippedField(int count, String firstProblem) {}

  private final List<TraceEvent> events = new ArrayList<>();
  private final List<@Nullable Long> times = new ArrayList<>();
  private final Set<String> nodes = new HashSet<>();
  private final List<Long> lines = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private int skipped;
  private final Map<String, SkippedField> skippedFields = new LinkedHashMap<>();
  private final List<String> warnings = new ArrayList<>();

  /// Rejects a trace with too many events or nodes. `events` excludes inferred events.
  static void checkSize(int events, int nodes) throws RecordingException {
    if (events > MAX_EVENTS) {
      throw new RecordingException(TEXTS.get("trace.many_events", MAX_EVENTS));
    }
    if (nodes > MAX_NODES) {
      throw new RecordingException(TEXTS.get("trace.many_nodes", MAX_NODES));
    }
  }

  /// Adds an event. `atNanos` is null if the event has no timestamp.
  void add(long line, @Nullable Long atNanos, TraceEvent event) throws RecordingException {
    nodes.add(event.node());
    if (!event.peer().isEmpty()) {
      nodes.add(event.peer());
    }
    checkSize(0, nodes.size());
    if (events.size() == MAX_EXPANDED) {
      throw new RecordingException(TEXTS.get("trace.many_messages", MAX_EXPANDED));
    }
    lines.add(line);
    events.add(event);
    times.add(atNanos);
  }

  void skipLine(long line, String problem) {
    if (skipped++ < MAX_NAMED) {
      problems.add(TEXTS.get("trace.place", Long.toString(line), problem));
    }
  }

  /// Reports an unreadable field of an event that is shown without it.
  void skipField(long line, String field, BadLineException problem) {
    skippedFields.compute(
        field,
        (_, known) ->
            known == null
                ? new SkippedField(
                    1,
                    TEXTS.get(
                        "trace.place", Long.toString(line), String.valueOf(problem.getMessage())))
                : new SkippedField(known.count() + 1, known.firstProblem()));
  }

  boolean hasProblems() {
    return skipped > 0;
  }

  void reportUnmatched(TraceOrder order) {
    warnAbout(
        "trace.unmatched",
        IntStream.range(0, events.size())
            .filter(i -> events.get(i).endsMessage() && !order.isMatched(i))
            .mapToObj(lines::get)
            .toList());
  }

  /// Warns about the messages without an ID that were paired against the evidence of their texts.
  void reportCrossedTexts(TraceOrder order) {
    var sent =
        events.stream()
            .filter(event -> event.kind() == TraceEvent.Kind.SEND)
            .map(send -> List.of(send.peer(), send.text()))
            .collect(Collectors.toSet());
    var crossed = new ArrayList<Long>();
    for (int i = 0; i < events.size(); i++) {
      var end = events.get(i);
      if (end.kind() == TraceEvent.Kind.RECEIVE
          && order.isMatched(i)
          && end.messageId().isEmpty()
          && !end.text().isEmpty()
          && !end.text().equals(events.get(order.sendOf(i)).text())
          && sent.contains(List.of(end.node(), end.text()))) {
        crossed.add(lines.get(i));
      }
    }
    warnAbout("trace.crossed", crossed);
  }

  /// Warns about the events that are older than the one before them on their node. A loss or a cut
  /// may be logged by the network, and so has no place among the node's own events.
  void reportFallingTimes(long toleranceNanos) {
    var latest = new HashMap<String, Long>();
    var falling = new ArrayList<Long>();
    for (int i = 0; i < events.size(); i++) {
      var time = times.get(i);
      if (time != null && !NETWORK_EVENTS.contains(events.get(i).kind())) {
        var before = latest.put(events.get(i).node(), time);
        if (before != null && before - time > toleranceNanos) {
          falling.add(lines.get(i));
        }
      }
    }
    warnAbout("trace.time_falls", falling);
  }

  /// Warns about names that differ only in case, and about the events of a node that has crashed.
  void reportDoubtfulNodes() {
    var spellings = new HashMap<String, String>();
    var respelt = new TreeSet<Long>();
    var down = new HashSet<String>();
    var afterCrash = new TreeSet<Long>();
    for (int i = 0; i < events.size(); i++) {
      var event = events.get(i);
      for (var name : List.of(event.node(), event.peer())) {
        if (!spellings.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> name).equals(name)) {
          respelt.add(lines.get(i));
        }
      }
      if (event.kind() == TraceEvent.Kind.CRASH) {
        down.add(event.node());
      } else if (event.kind() == TraceEvent.Kind.START) {
        down.remove(event.node());
      } else if (down.contains(event.node()) && !NETWORK_EVENTS.contains(event.kind())) {
        afterCrash.add(lines.get(i));
      }
    }
    warnAbout("trace.respelt", List.copyOf(respelt));
    warnAbout("trace.after_crash", List.copyOf(afterCrash));
  }

  /// Adds a warning that lists the first few of `items`. Does nothing if `items` is empty.
  void warnAbout(String key, List<?> items) {
    if (!items.isEmpty()) {
      var shown =
          items.stream().map(item -> MalformedValueException.excerpt(item.toString())).toList();
      warn(TEXTS.get(key, NodeNames.joinTruncated(shown)));
    }
  }

  void warn(String text) {
    warnings.add(text);
  }

  String warnings() {
    var all = new ArrayList<String>();
    if (!problems.isEmpty()) {
      all.add(TEXTS.get("trace.left_out", skipped, String.join("; ", problems)));
    }
    skippedFields.forEach((field, skips) ->
        all.add(TEXTS.get("trace.field_left_out", skips.count(), field, skips.firstProblem())));
    all.addAll(warnings);
    return String.join(" ", all);
  }

  /// Returns the events, each with a timestamp. A missing timestamp is copied from the previous
  /// event. If the trace has no timestamps, events are one second apart.
  ///
  /// @throws RecordingException if there are no events
  List<TraceEvent> events() throws RecordingException {
    if (events.isEmpty()) {
      throw new RecordingException(
          TEXTS.get("trace.nothing", problems.isEmpty() ? "" : problems.getFirst()));
    }
    var first = times.stream().filter(time -> time != null).findFirst();
    if (first.isEmpty()) {
      warn(TEXTS.get("trace.no_times"));
    }
    long now = first.isEmpty() ? 0 : first.get();
    var timed = new ArrayList<TraceEvent>();
    for (int i = 0; i < events.size(); i++) {
      var time = times.get(i);
      if (time != null) {
        now = time;
      } else if (first.isEmpty() && i > 0 && !isSameBroadcast(i - 1, i)) {
        now += SECOND;
      }
      timed.add(events.get(i).at(now));
    }
    return timed;
  }

  /// Whether two events come from one send with a list of receivers.
  private boolean isSameBroadcast(int earlier, int later) {
    var one = events.get(earlier);
    var other = events.get(later);
    return lines.get(earlier).equals(lines.get(later))
        && one.kind() == TraceEvent.Kind.SEND
        && other.kind() == TraceEvent.Kind.SEND
        && one.node().equals(other.node())
        && one.messageId().equals(other.messageId());
  }
}
