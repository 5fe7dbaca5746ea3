package hearsay.journal.causality;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The Lamport clocks (Lamport, "Time, clocks, and the ordering of events in a distributed system",
/// 1978) and vector clocks (Fidge 1988; Mattern 1989) of a run's nodes. The caller decides what
/// counts as an event. A node keeps its clocks when it restarts. Not thread-safe.
public final class LogicalClocks {
  /// An event with the arithmetic that gave it its time.
  ///
  /// @param before the time of the node's previous event
  /// @param received the times of the messages that the event receives
  public record Tick(String node, Timestamp before, List<Timestamp> received, Timestamp time) {
    public Tick {
      received = List.copyOf(received);
    }
  }

  private final Map<String, Integer> indexes = new LinkedHashMap<>();
  private final Map<String, Timestamp> latest = new HashMap<>();

  /// Counts an event, given the times that these clocks gave the sends of what it receives.
  public Tick tick(String node, List<Timestamp> received) {
    return advance(node, received, after(node, now(node), received));
  }

  /// Returns the time of an event that follows the time `before` on its node. It moves no clock.
  public Timestamp after(String node, Timestamp before, List<Timestamp> received) {
    int own = index(node);
    var counts = Arrays.copyOf(before.counts, indexes.size());
    for (var message : received) {
      for (int i = 0; i < message.counts.length; i++) {
        counts[i] = Math.max(counts[i], message.counts[i]);
      }
    }
    counts[own]++;
    return stamp(before, received, counts);
  }

  /// Counts an event whose vector is given, as in an imported trace.
  public Tick tickTo(String node, List<Timestamp> received, Map<String, Long> vector) {
    vector.keySet().forEach(this::index);
    var counts = new long[indexes.size()];
    vector.forEach((other, count) -> counts[index(other)] = count);
    return advance(node, received, stamp(now(node), received, counts));
  }

  /// Sets a node's clocks back to before an event, so that it can be counted again.
  public void undo(Tick tick) {
    latest.put(tick.node(), tick.before());
  }

  private Timestamp stamp(Timestamp before, List<Timestamp> received, long[] counts) {
    long lamport = before.lamport();
    for (var message : received) {
      lamport = Math.max(lamport, message.lamport());
    }
    return new Timestamp(lamport + 1, counts, indexes);
  }

  private Tick advance(String node, List<Timestamp> received, Timestamp time) {
    var before = now(node);
    latest.put(node, time);
    return new Tick(node, before, received, time);
  }

  private Timestamp now(String node) {
    return latest.getOrDefault(node, Timestamp.ZERO);
  }

  private int index(String node) {
    return indexes.computeIfAbsent(node, _ -> indexes.size());
  }
}
