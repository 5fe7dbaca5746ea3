package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;

/// The parser for ShiViz logs. [MessageInference] infers the messages from a log's vector clocks.
///
/// As in ShiViz, the first line may hold a parsing expression, and the second line may hold a
/// delimiter between executions. If there is no expression, [ShivizLayout] detects the layout.
final class ShivizTrace {
  private static final Texts TEXTS = Texts.of(ShivizTrace.class);

  /// The parsing expression for GoVector's layout.
  static final String CLOCK_FIRST = "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)";

  private static final String EXAMPLE = "a {\"a\":1,\"b\":2}";
  private static final Pattern GROUP = Pattern.compile("\\(\\?P?<(host|clock|event)>");
  private static final Pattern USUAL_DELIMITER = Pattern.compile("\\s*=== .* ===\\s*");

  record Entry(int first, int last, String host, String clock, String text) {}

  /// The file's lines. Header lines are blanked rather than removed, to preserve line numbers.
  private final List<String> lines;

  private final TraceCollector found;
  private final TreeSet<Integer> delimiters = new TreeSet<>();

  private ShivizTrace(List<String> lines, TraceCollector found) {
    this.lines = new ArrayList<>(lines);
    this.lines.add("");
    this.found = found;
  }

  /// Returns the index of the first non-blank line if that line is a parsing expression, or else
  /// -1.
  static int expressionIndex(List<String> lines) {
    int first = (int) lines.stream().takeWhile(String::isBlank).count();
    return first < lines.size() && GROUP.matcher(lines.get(first)).results().count() > 1
        ? first
        : -1;
  }

  static void read(List<String> lines, TraceCollector found) throws RecordingException {
    new ShivizTrace(lines, found).read();
  }

  private void read() throws RecordingException {
    int header = expressionIndex(lines);
    var expression = header < 0 ? "" : lines.set(header, "").strip();
    int second = Math.max(0, header) + 1;
    var delimiter = lines.get(second - 1).isBlank() ? lines.get(second).strip() : "";
    List<Entry> entries;
    try {
      entries = header < 0 ? detect() : parse(expression);
    } catch (BadLineException e) {
      throw RecordingException.atLine(header + 1L, String.valueOf(e.getMessage()));
    }
    TraceCollector.checkSize(entries.size(), 0);
    // People often omit the delimiter line, so that the first event is in its place.
    if (!delimiter.isEmpty() && !entries.isEmpty() && entries.getFirst().first() > second) {
      findDelimiters(delimiter, second);
    }
    if (delimiters.isEmpty() && hasRepeatedClock(entries)) {
      IntStream.range(0, lines.size()).filter(this::isUsualDelimiter).forEach(delimiters::add);
    }
    addFirstExecution(entries);
    found.warn(TEXTS.get("trace.no_times"));
  }

  /// Finds the events in a log that has no parsing expression. A line such as "=== start ===" is
  /// treated as a delimiter between executions if the log's vector clocks restart.
  private List<Entry> detect() {
    var startsOver =
        lines.stream().anyMatch(USUAL_DELIMITER.asMatchPredicate())
            && hasRepeatedClock(new ShivizLayout(lines).entries(new TraceCollector()));
    var body = new ArrayList<>(lines);
    IntStream.range(0, lines.size())
        .filter(i -> isUsualDelimiter(i) && (startsOver || lines.get(i).contains("Execution #")))
        .forEach(i -> body.set(i, ""));
    return new ShivizLayout(body).entries(found);
  }

  private boolean isUsualDelimiter(int index) {
    return USUAL_DELIMITER.matcher(lines.get(index)).matches();
  }

  private static boolean hasRepeatedClock(List<Entry> entries) {
    return entries.stream().map(entry -> entry.host() + entry.clock()).distinct().count()
        < entries.size();
  }

  private void findDelimiters(String expression, int index) {
    lines.set(index, "");
    try {
      var starts = lineStarts();
      find(anchored(expression)).forEach(match -> delimiters.add(lineAt(starts, match.start())));
    } catch (BadLineException e) {
      found.skipLine(index + 1L, String.valueOf(e.getMessage()));
    }
  }

  private static String anchored(String expression) {
    return "^(?:" + expression + ")[ \\t]*$";
  }

  private List<MatchResult> find(String expression) throws BadLineException {
    return JavaScriptRegex.findAll(JavaScriptRegex.compile(expression), String.join("\n", lines));
  }

  /// Finds the events that match a parsing expression. ShiViz adds line anchors only to expressions
  /// from uploaded files, so an expression may be written to work with or without anchors. Both
  /// forms are tried.
  private List<Entry> parse(String written) throws BadLineException {
    var expression = written.replace("\\r\\n", "\\n");
    var groups = JavaScriptRegex.compile(expression).namedGroups().keySet();
    if (!groups.containsAll(List.of("host", "clock", "event"))) {
      throw new BadLineException("trace.expression");
    }
    var whole = entries(find(anchored(expression)));
    long covered = whole.stream().mapToLong(entry -> entry.last() - entry.first() + 1L).sum();
    if (covered >= lines.stream().filter(line -> !line.isBlank()).count()) {
      return whole;
    }
    try {
      var partial = entries(find(expression));
      if (partial.isEmpty()) {
        throw new BadLineException("trace.no_match");
      }
      return countValid(partial) > countValid(whole) ? partial : whole;
    } catch (BadLineException e) {
      if (whole.isEmpty()) {
        throw e;
      }
      return whole;
    }
  }

  private static long countValid(List<Entry> entries) {
    return entries.stream().filter(entry -> clock(entry.clock()).containsKey(entry.host())).count();
  }

  private List<Entry> entries(List<MatchResult> matches) {
    var starts = lineStarts();
    return matches.stream()
        .map(match ->
            new Entry(
                lineAt(starts, match.start()),
                lineAt(starts, match.end() - 1),
                group(match, "host"),
                group(match, "clock"),
                group(match, "event")))
        .toList();
  }

  private static String group(MatchResult match, String name) {
    return Objects.requireNonNullElse(match.group(name), "").strip();
  }

  private List<Integer> lineStarts() {
    var starts = new ArrayList<>(List.of(0));
    lines.forEach(line -> starts.add(starts.getLast() + line.length() + 1));
    return starts;
  }

  private static int lineAt(List<Integer> starts, int offset) {
    int index = Collections.binarySearch(starts, offset);
    return index < 0 ? -index - 2 : index;
  }

  private void addFirstExecution(List<Entry> entries) throws RecordingException {
    delimiters.add(lines.size());
    var ends = entries.stream().map(entry -> delimiters.higher(entry.first())).distinct().toList();
    if (ends.size() > 1) {
      found.warn(TEXTS.get("trace.runs", ends.size(), String.valueOf(ends.getFirst())));
    }
    int end = ends.isEmpty() ? lines.size() : ends.getFirst();
    var messages = new MessageInference();
    int next = 0;
    for (var entry : entries.stream().takeWhile(one -> one.first() < end).toList()) {
      reportUnmatched(next, entry.first());
      next = entry.last() + 1;
      try {
        var host = TraceEvent.checkName(entry.host(), "host", EXAMPLE);
        messages.add(entry.first() + 1L, host, clock(entry.clock()), entry.text().strip());
      } catch (BadLineException e) {
        found.skipLine(entry.first() + 1L, String.valueOf(e.getMessage()));
      }
    }
    reportUnmatched(next, end);
    messages.addTo(found);
  }

  private void reportUnmatched(int from, int to) {
    IntStream.range(from, to)
        .filter(i -> !lines.get(i).isBlank() && !delimiters.contains(i) && !isUsualDelimiter(i))
        .findFirst()
        .ifPresent(i -> found.skipLine(i + 1L, TEXTS.get("trace.no_event", EXAMPLE)));
  }

  /// Parses a vector clock, or returns an empty map if it is invalid. Escaped quotes, as printed by
  /// the TLC model checker, are accepted.
  static Map<String, Long> clock(String text) {
    try {
      var clock = new LinkedHashMap<String, Long>();
      for (var entry : RecordingJson.MAPPER.readTree(text).properties()) {
        if (!entry.getValue().canConvertToLong()) {
          return Map.of();
        }
        clock.put(entry.getKey(), entry.getValue().longValue());
      }
      return Collections.unmodifiableMap(clock);
    } catch (JacksonException e) {
      return text.contains("\\\"") && !text.contains("\\\\\"")
          ? clock(text.replace("\\\"", "\""))
          : Map.of();
    }
  }
}
