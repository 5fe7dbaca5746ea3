package hearsay.journal.importer;

import hearsay.journal.file.MalformedValueException;
import hearsay.journal.file.RecordingException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Inference of messages from vector clocks (Fidge 1988; Mattern 1989).
///
/// If the entry for host B in the clock of host A increases to n, then A is assumed to have
/// received a message that B sent at its n-th event. No message is inferred if a message from a
/// third host already explains the increase.
///
/// The clocks are shown as logged. A warning names the lines in which they break a rule of vector
/// clocks, and therefore differ from what the messages imply.
final class MessageInference {
  private static final long SECOND = 1_000_000_000L;

  private final List<Stamp> stamps = new ArrayList<>();
  private final Map<String, TreeMap<Long, Stamp>> hosts = new HashMap<>();

  /// The receiving events, keyed by the number of the sending event.
  private final Map<Integer, List<Stamp>> targets = new HashMap<>();

  private final Map<Fault, TreeSet<Long>> faultyLines = new EnumMap<>(Fault.class);

  private enum Fault {
    FALLS("trace.clock_falls"),
    SKIPS("trace.clock_skips"),
    NOT_MERGED("trace.clock_not_merged"),
    CIRCULAR("trace.clock_circular"),
    UNKNOWN_SEND("trace.unknown");

    private final String key;

    Fault(String key) {
      this.key = key;
    }
  }

  /// What an event's clock adds to the earlier ones of its host.
  ///
  /// @param sources the events from which it receives a message
  /// @param sum the sum of the highest entries that the host has had, which rises with each event
  private record Advance(List<Stamp> sources, long sum) {}

  /// An event with its vector clock. `number` is the event's index, and `own` is `clock.get(host)`.
  private record Stamp(
      int number, long line, String host, long own, Map<String, Long> clock, String text) {
    long count(String other) {
      return clock.getOrDefault(other, 0L);
    }

    boolean covers(Map<String, Long> other) {
      return other.entrySet().stream().allMatch(it -> count(it.getKey()) >= it.getValue());
    }

    boolean happenedAfter(Stamp other) {
      return count(other.host) >= other.own;
    }
  }

  /// Adds an event, whose own entry in `clock` must be positive and new for its host.
  void add(long lineNumber, String host, Map<String, Long> clock, String text)
      throws BadLineException {
    long own = clock.getOrDefault(host, -1L);
    var name = MalformedValueException.excerpt(host);
    if (own < 1) {
      throw new BadLineException(own == 0 ? "trace.clock_zero" : "trace.clock", name);
    }
    var line = hosts.computeIfAbsent(host, _ -> new TreeMap<>());
    var earlier = line.get(own);
    if (earlier != null) {
      throw new BadLineException("trace.clock_repeats", name, Long.toString(earlier.line()));
    }
    var stamp = new Stamp(stamps.size(), lineNumber, host, own, clock, text);
    line.put(own, stamp);
    stamps.add(stamp);
  }

  /// Adds the events and inferred messages to `found`, with timestamps one second apart. File order
  /// is used if it respects causality; otherwise events are ordered by the sums of their clocks.
  void addTo(TraceCollector found) throws RecordingException {
    TraceCollector.checkSize(stamps.size(), hosts.size());
    var advances = new Advance[stamps.size()];
    for (var line : hosts.values()) {
      var highest = new HashMap<String, Long>();
      line.values().forEach(stamp -> advances[stamp.number()] = advance(stamp, highest));
    }
    var isInOrder = true;
    for (var stamp : stamps) {
      var from = advances[stamp.number()].sources();
      from.forEach(
          source -> targets.computeIfAbsent(source.number(), _ -> new ArrayList<>()).add(stamp));
      var before = before(stamp);
      isInOrder &=
          (before == null || before.number() < stamp.number())
              && from.stream().allMatch(source -> source.number() < stamp.number());
    }
    var sums = Stream.of(advances).map(Advance::sum).distinct().sorted().toList();
    var moments = new HashMap<Long, Integer>();
    sums.forEach(sum -> moments.put(sum, moments.size()));
    var order = new ArrayList<>(stamps);
    if (!isInOrder) {
      order.sort(Comparator.comparingLong(stamp -> advances[stamp.number()].sum()));
    }
    for (var stamp : order) {
      var advance = advances[stamp.number()];
      long moment = isInOrder ? stamp.number() : moments.getOrDefault(advance.sum(), 0);
      var clock = Map.copyOf(stamp.clock());
      for (var event : events(stamp, advance.sources())) {
        found.add(stamp.line(), moment * SECOND, event.stamped(clock));
      }
    }
    faultyLines.forEach((fault, lines) -> found.warnAbout(fault.key, List.copyOf(lines)));
  }

  /// Compares a clock with the `highest` entries of its host so far, and raises these.
  private Advance advance(Stamp stamp, Map<String, Long> highest) {
    var sources = sources(stamp, highest);
    report(Fault.SKIPS, stamp, stamp.own() > highest.getOrDefault(stamp.host(), 0L) + 1);
    report(Fault.FALLS, stamp, !stamp.covers(highest));
    report(Fault.NOT_MERGED, stamp, sources.stream().anyMatch(it -> !stamp.covers(it.clock())));
    report(Fault.CIRCULAR, stamp, sources.stream().anyMatch(it -> it.happenedAfter(stamp)));
    stamp.clock().forEach((host, count) -> highest.merge(host, Math.max(0, count), Math::max));
    return new Advance(sources, highest.values().stream().mapToLong(Long::longValue).sum());
  }

  private void report(Fault fault, Stamp stamp, boolean isPresent) {
    if (isPresent) {
      faultyLines.computeIfAbsent(fault, _ -> new TreeSet<>()).add(stamp.line());
    }
  }

  private List<TraceEvent> events(Stamp stamp, List<Stamp> sources) {
    var events = new ArrayList<TraceEvent>();
    for (var source : sources) {
      events.add(end(stamp, TraceEvent.Kind.RECEIVE, source, name(source, stamp), source));
    }
    events.add(TraceEvent.of(stamp.host(), TraceEvent.Kind.OWN, stamp.text(), "", ""));
    for (var target : targets.getOrDefault(stamp.number(), List.of())) {
      events.add(end(stamp, TraceEvent.Kind.SEND, stamp, name(stamp, target), target));
    }
    return events;
  }

  private static TraceEvent end(
      Stamp at, TraceEvent.Kind kind, Stamp source, String name, Stamp other) {
    return TraceEvent.of(at.host(), kind, source.text(), name, other.host());
  }

  private static String name(Stamp source, Stamp target) {
    return source.number() + ">" + target.number();
  }

  private @Nullable Stamp before(Stamp stamp) {
    var before = hosts.getOrDefault(stamp.host(), new TreeMap<>()).lowerEntry(stamp.own());
    return before == null ? null : before.getValue();
  }

  @SuppressWarnings("ReferenceEquality") // each event has exactly one Stamp
  private List<Stamp> sources(Stamp stamp, Map<String, Long> highest) {
    var known = new ArrayList<Stamp>();
    var unknown = new ArrayList<String>();
    for (var other : stamp.clock().keySet()) {
      if (!other.equals(stamp.host()) && stamp.count(other) > highest.getOrDefault(other, 0L)) {
        var last = hosts.getOrDefault(other, new TreeMap<>()).get(stamp.count(other));
        if (last == null) {
          unknown.add(other);
        } else {
          known.add(last);
        }
      }
    }
    for (var host : unknown) {
      report(
          Fault.UNKNOWN_SEND,
          stamp,
          known.stream().noneMatch(one -> one.count(host) >= stamp.count(host)));
    }
    return known.stream()
        .filter(one -> known.stream().noneMatch(other -> other != one && other.happenedAfter(one)))
        .toList();
  }
}
