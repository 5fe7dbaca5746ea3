package hearsay.journal.importer;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import hearsay.base.text.Texts;
import hearsay.journal.export.ShivizExport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Detects the layout of a vector clock log that has no parsing expression. An event's text may be
/// on the line before its clock (ShiViz's default), the line after it (GoVector) or the same line.
/// The text may itself hold JSON that looks like a clock, such as the state of a G-counter.
final class ShivizLayout {
  private static final Texts TEXTS = Texts.of(ShivizLayout.class);

  private static final Pattern CLOCK =
      Pattern.compile(
          "\\{(?:\\s*+\\\\?\"(?:[^\"\\\\]|\\\\[^\"])++\\\\?\"\\s*+:\\s*+\\d++(?:\\.0)?\\s*+,?)++\\s*+}");

  /// The text that GoVector logs as the first event of every host.
  private static final String GOVECTOR_START = "Initialization Complete";

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]++");
  private static final Pattern LETTERS = Pattern.compile("\\p{L}{2}");

  /// A log line with a vector clock. `host` is empty unless a host name precedes the clock.
  ///
  /// @param separator what stands between the host and the clock
  private record ClockLine(
      String prefix, String host, String separator, String clock, String suffix) {
    /// Returns the pattern of words and punctuation before the clock, which a logger repeats.
    String shape() {
      return WORD.matcher(prefix).replaceAll("w").replaceAll("\\s+", " ") + "@" + separator;
    }

    /// Identifies the event of this host that is `distance` events later.
    Stamp stamp(int distance) {
      return new Stamp(host, ShivizTrace.clock(clock).getOrDefault(host, 0L) + distance);
    }
  }

  /// An event's number among those of its host.
  private record Stamp(String host, long number) {}

  private final List<String> lines;

  private final Map<Integer, ClockLine> clocks = new LinkedHashMap<>();

  ShivizLayout(List<String> lines) {
    this.lines = lines;
    var hosts = new HashSet<String>();
    var readings = lines.stream().map(ShivizLayout::readings).toList();
    var isClockLast = isClockLast(readings);
    for (int i = 0; i < lines.size(); i++) {
      for (var line : isClockLast ? readings.get(i).reversed() : readings.get(i)) {
        if (!line.host().isEmpty()) {
          hosts.add(line.host());
          clocks.putIfAbsent(i, line);
        } else if (hosts.contains(line.prefix())) {
          clocks.putIfAbsent(i, new ClockLine("", line.prefix(), "", line.clock(), line.suffix()));
        }
      }
    }
  }

  /// Whether the clock ends most of the lines that have only one.
  private static boolean isClockLast(List<List<ClockLine>> readings) {
    return readings.stream()
            .map(all -> all.stream().filter(line -> !line.host().isEmpty()).toList())
            .filter(withHost -> withHost.size() == 1)
            .mapToInt(withHost -> withHost.getFirst().suffix().isEmpty() ? 1 : -1)
            .sum()
        > 0;
  }

  /// Whether the line has a clock that is not merely quoted inside a JSON object.
  static boolean hasClock(String text) {
    return readings(text).stream()
        .anyMatch(line ->
            !line.host().isEmpty()
                && !(line.clock().contains("\\\"") && line.prefix().contains("{\"")));
  }

  /// Reads the line with its first and with its last JSON object as the clock.
  private static List<ClockLine> readings(String line) {
    var all = CLOCK.matcher(line).results().toList();
    var ends = all.size() > 2 ? List.of(all.getFirst(), all.getLast()) : all;
    return ends.stream().map(clock -> parse(line, clock)).toList();
  }

  private static ClockLine parse(String line, MatchResult clock) {
    var before = line.substring(0, clock.start()).strip();
    var host =
        ShivizTrace.clock(clock.group()).keySet().stream()
            .filter(key -> endsWithName(before, key))
            .max(Comparator.comparingInt(String::length))
            .orElse("");
    var prefix = before.substring(0, before.lastIndexOf(host));
    var separator = before.substring(prefix.length() + host.length());
    return new ClockLine(
        prefix, host, separator, clock.group(), line.substring(clock.end()).strip());
  }

  private static boolean endsWithName(String text, String name) {
    int start = text.lastIndexOf(name);
    return start >= 0
        && (start == 0 || " \t/[(<=|:,;".indexOf(text.charAt(start - 1)) >= 0)
        && text.substring(start + name.length()).chars().allMatch(c -> " ])>:|,;".indexOf(c) >= 0);
  }

  /// Pairs each vector clock with its event text, and warns if the log's layout had to be guessed.
  List<ShivizTrace.Entry> entries(TraceCollector found) {
    var isInline =
        2 * clocks.values().stream().filter(line -> !line.suffix().isEmpty()).count()
                > clocks.size()
            || (2 * Math.max(countTexts(-1), countTexts(1)) < clocks.size()
                && clocks.values().stream().noneMatch(line -> line.prefix().isEmpty())
                && !alternatesWithText());
    if (!isInline) {
      clocks.values().removeIf(line -> !line.suffix().isEmpty());
      removeOddShapes();
      removeMisfits(found);
    }
    int offset = isInline || clocks.isEmpty() ? 0 : textOffset(found);
    var entries = new ArrayList<ShivizTrace.Entry>();
    clocks.forEach((index, line) -> {
      var text = text(index + offset);
      int other = text.isEmpty() ? index : index + offset;
      var inline = line.suffix().isEmpty() ? line.prefix() : line.suffix();
      entries.add(
          new ShivizTrace.Entry(
              Math.min(index, other),
              Math.max(index, other),
              line.host(),
              line.clock(),
              isInline ? inline : text));
    });
    return entries;
  }

  /// Whether at least half of the lines have no words before their host, while others do.
  private boolean alternatesWithText() {
    long wordy = clocks.values().stream().filter(it -> LETTERS.matcher(it.prefix()).find()).count();
    return wordy > 0 && 2 * wordy <= clocks.size();
  }

  /// Takes a line as text if it is unlike the usual clock lines and stands next to one, unless it
  /// is the event that its host's sequence lacks.
  private void removeOddShapes() {
    var shapes = clocks.values().stream().collect(groupingBy(ClockLine::shape, counting()));
    if (shapes.size() < 2) {
      return;
    }
    var order =
        Map.Entry.<String, Long>comparingByValue()
            .thenComparingInt(each -> -each.getKey().length())
            .thenComparing(Map.Entry::getKey);
    var shape = Collections.max(shapes.entrySet(), order).getKey();
    var usual = new LinkedHashMap<>(clocks);
    usual.values().removeIf(line -> !line.shape().equals(shape));
    Set<Stamp> stamps = usual.values().stream().map(line -> line.stamp(0)).collect(toSet());
    clocks
        .entrySet()
        .removeIf(each ->
            !usual.containsKey(each.getKey())
                && (usual.containsKey(neighbour(each.getKey(), -1))
                    || usual.containsKey(neighbour(each.getKey(), 1)))
                && (stamps.contains(each.getValue().stamp(0))
                    || !stamps.contains(each.getValue().stamp(1))));
  }

  /// In a log whose events have texts, takes a line between two clocks as text if it does not fit
  /// its host's sequence. If it fits, it may be either, and the user is told.
  private void removeMisfits(TraceCollector found) {
    var enclosed = clocks.keySet().stream().filter(this::isEnclosed).toList();
    if (enclosed.isEmpty() || 2 * enclosed.size() > clocks.size()) {
      return;
    }
    var counts = clocks.values().stream().collect(groupingBy(line -> line.stamp(0), counting()));
    var doubtful = new ArrayList<Integer>();
    for (int index : enclosed) {
      var line = clocks.get(index);
      if (line == null || !isEnclosed(index)) {
        continue;
      }
      var own = line.stamp(0);
      if (counts.getOrDefault(own, 0L) > 1
          || (own.number() != 1 && !counts.containsKey(line.stamp(-1)))) {
        clocks.remove(index);
        counts.merge(own, -1L, Long::sum);
      } else {
        doubtful.add(index + 1);
      }
    }
    found.warnAbout("trace.clock_or_text", doubtful);
  }

  /// Whether a clock line follows another directly, with no text after it either.
  private boolean isEnclosed(int index) {
    return clocks.containsKey(index - 1)
        && (clocks.containsKey(index + 1) || neighbour(index, 1) >= lines.size());
  }

  /// Returns the index of the nearest line in this direction that is not blank.
  private int neighbour(int index, int direction) {
    int other = index + direction;
    while (other >= 0 && other < lines.size() && lines.get(other).isBlank()) {
      other += direction;
    }
    return other;
  }

  /// Returns the offset in lines from a vector clock to its event text. The offset is negative if
  /// the text precedes the clock.
  private int textOffset(TraceCollector found) {
    int distance = countTexts(-1) + countTexts(1) == 0 ? 2 : 1; // double-spaced or not
    int first = clocks.keySet().iterator().next();
    if (text(first - distance).endsWith(GOVECTOR_START)) {
      return -distance;
    }
    if (text(first + distance).endsWith(GOVECTOR_START)) {
      return distance;
    }
    int side = Long.signum(countTexts(distance) - countTexts(-distance));
    int sideAtStart = text(first - distance).isEmpty() ? 1 : -1;
    int chosen = side == 0 ? sideAtStart : side;
    int last = Collections.max(clocks.keySet());
    boolean hasTextAtBothEnds = sideAtStart < 0 && !text(last + distance).isEmpty();
    if (side == 0
        && hasTextAtBothEnds
        && startsLikeAnEvent(text(last + distance), first, last)
        && !startsLikeAnEvent(text(first - distance), first, last)) {
      chosen = 1; // the text above the first clock is a banner
    }
    if (side != sideAtStart || hasTextAtBothEnds) {
      found.warn(
          chosen > 0
              ? TEXTS.get("trace.clock_first", ShivizExport.EXPRESSION)
              : TEXTS.get("trace.text_first", ShivizTrace.CLOCK_FIRST));
    }
    return chosen * distance;
  }

  /// Whether `text` starts with the same word as some event between lines `first` and `last`.
  private boolean startsLikeAnEvent(String text, int first, int last) {
    return IntStream.range(first, last)
        .mapToObj(index -> firstWord(text(index)))
        .anyMatch(firstWord(text)::equals);
  }

  private static String firstWord(String text) {
    return text.split(" ", 2)[0];
  }

  private long countTexts(int offset) {
    return clocks.keySet().stream().filter(index -> !text(index + offset).isEmpty()).count();
  }

  private String text(int index) {
    return index < 0 || index >= lines.size() || clocks.containsKey(index)
        ? ""
        : lines.get(index).strip();
  }
}
