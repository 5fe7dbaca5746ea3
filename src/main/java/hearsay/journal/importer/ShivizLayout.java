package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.export.ShivizExport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Detects the layout of a vector clock log that has no parsing expression. An event's text may be
/// on the line before its clock (ShiViz's default), the line after it (GoVector) or the same line.
final class ShivizLayout {
  private static final Texts TEXTS = Texts.of(ShivizLayout.class);

  private static final Pattern CLOCK =
      Pattern.compile(
          "\\{(?:\\s*+\\\\?\"(?:[^\"\\\\]|\\\\[^\"])++\\\\?\"\\s*+:\\s*+\\d++(?:\\.0)?\\s*+,?)++\\s*+}");

  /// The text that GoVector logs as the first event of every host.
  private static final String GOVECTOR_START = "Initialization Complete";

  /// A log line with a vector clock. `host` is empty unless a host name precedes the clock.
  private record ClockLine(String prefix, String host, String clock, String suffix) {}

  private final List<String> lines;

  private final Map<Integer, ClockLine> clocks = new LinkedHashMap<>();

  ShivizLayout(List<String> lines) {
    this.lines = lines;
    var hosts = new HashSet<String>();
    for (int i = 0; i < lines.size(); i++) {
      var line = parse(lines.get(i));
      if (line != null && !line.host().isEmpty()) {
        hosts.add(line.host());
        clocks.put(i, line);
      } else if (line != null && hosts.contains(line.prefix())) {
        clocks.put(i, new ClockLine("", line.prefix(), line.clock(), line.suffix()));
      }
    }
  }

  static boolean hasClock(String text) {
    var line = parse(text);
    return line != null && !line.host().isEmpty();
  }

  private static @Nullable ClockLine parse(String line) {
    var clock = CLOCK.matcher(line);
    if (!clock.find()) {
      return null;
    }
    var before = line.substring(0, clock.start()).strip();
    var host =
        ShivizTrace.clock(clock.group()).keySet().stream()
            .filter(key -> endsWithName(before, key))
            .max(Comparator.comparingInt(String::length))
            .orElse("");
    var prefix = before.substring(0, before.lastIndexOf(host));
    return new ClockLine(prefix, host, clock.group(), line.substring(clock.end()).strip());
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
                && clocks.values().stream().noneMatch(line -> line.prefix().isEmpty()));
    if (!isInline) {
      clocks.values().removeIf(line -> !line.suffix().isEmpty());
    }
    int offset = isInline || clocks.isEmpty() ? 0 : textOffset(found);
    var entries = new ArrayList<ShivizTrace.Entry>();
    clocks.forEach(
        (index, line) -> {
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
