package hearsay.journal.importer;

import hearsay.base.text.Texts;
import hearsay.journal.file.SessionException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Inference of messages from vector clocks (Fidge 1988; Mattern 1989).
///
/// If the entry for host B in the clock of host A increases to n, then A is assumed to have
/// received a message that B sent at its n-th event. No message is inferred if a message from a
/// third host already explains the increase.
final class MessageInference {
  private static final Texts TEXTS = Texts.of(MessageInference.class);

  private static final long SECOND = 1_000_000_000L;

  private final List<Stamp> stamps = new ArrayList<>();
  private final Map<String, TreeMap<Long, Stamp>> hosts = new HashMap<>();

  /// The receiving events, keyed by the number of the sending event.
  private final Map<Integer, List<Stamp>> targets = new HashMap<>();

  private int missing;

  /// An event with its vector clock. `number` is the event's index, and `own` is `clock.get(host)`.
  private record Stamp(
      int number, long line, String host, long own, Map<String, Long> clock, String text) {
    long count(String other) {
      return clock.getOrDefault(other, 0L);
    }

    boolean happenedAfter(Stamp other) {
      return count(other.host) >= other.own;
    }

    /// Returns the sum of the clock entries, which increases along every causal chain.
    long sum() {
      return clock.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /// Adds an event and returns true. Returns false without adding it if `clock.get(host)` is
  /// missing, or if another event of `host` already has that clock value.
  boolean add(long lineNumber, String host, Map<String, Long> clock, String text) {
    long own = clock.getOrDefault(host, 0L);
    var line = hosts.computeIfAbsent(host, _ -> new TreeMap<>());
    if (own < 1 || line.containsKey(own)) {
      return false;
    }
    var stamp = new Stamp(stamps.size(), lineNumber, host, own, clock, text);
    line.put(own, stamp);
    stamps.add(stamp);
    return true;
  }

  /// Adds the events and inferred messages to `found`, with timestamps one second apart. File order
  /// is used if it respects causality; otherwise events are ordered by the sums of their clocks.
  void addTo(TraceCollector found) throws SessionException {
    TraceCollector.checkSize(stamps.size(), hosts.size());
    var sources = new ArrayList<List<Stamp>>();
    var isInOrder = true;
    for (var stamp : stamps) {
      var from = sources(stamp);
      sources.add(from);
      from.forEach(
          source -> targets.computeIfAbsent(source.number(), _ -> new ArrayList<>()).add(stamp));
      var before = before(stamp);
      isInOrder &=
          (before == null || before.number() < stamp.number())
              && from.stream().allMatch(source -> source.number() < stamp.number());
    }
    var sums = stamps.stream().map(Stamp::sum).distinct().sorted().toList();
    var moments = new HashMap<Long, Integer>();
    sums.forEach(sum -> moments.put(sum, moments.size()));
    var order = new ArrayList<>(stamps);
    if (!isInOrder) {
      order.sort(Comparator.comparingLong(Stamp::sum));
    }
    for (var stamp : order) {
      long moment = isInOrder ? stamp.number() : moments.getOrDefault(stamp.sum(), 0);
      var clock = Map.copyOf(stamp.clock());
      for (var event : events(stamp, sources.get(stamp.number()))) {
        found.add(stamp.line(), moment * SECOND, event.stamped(clock));
      }
    }
    if (missing > 0) {
      found.warn(TEXTS.get("trace.unknown", missing));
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
  private List<Stamp> sources(Stamp stamp) {
    var before = before(stamp);
    var known = new ArrayList<Stamp>();
    var unknown = new ArrayList<String>();
    for (var other : stamp.clock().keySet()) {
      if (!other.equals(stamp.host())
          && stamp.count(other) > (before == null ? 0 : before.count(other))) {
        var last = hosts.getOrDefault(other, new TreeMap<>()).get(stamp.count(other));
        if (last == null) {
          unknown.add(other);
        } else {
          known.add(last);
        }
      }
    }
    for (var host : unknown) {
      missing += known.stream().anyMatch(one -> one.count(host) >= stamp.count(host)) ? 0 : 1;
    }
    return known.stream()
        .filter(one -> known.stream().noneMatch(other -> other != one && other.happenedAfter(one)))
        .toList();
  }
}
