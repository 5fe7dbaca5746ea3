package hearsay.journal.causality;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The Lamport time and vector time of an event, as [LogicalClocks] assigns them. It never changes.
public final class Timestamp {
  /// The time of a node before its first event.
  public static final Timestamp ZERO = new Timestamp(0, new long[0], Map.of());

  private final long lamport;

  /// An array saves memory in large clusters. Entries beyond its end are zero.
  final long[] counts;

  /// Each node's index in `counts`, shared by all timestamps of a run.
  private final Map<String, Integer> indexes;

  Timestamp(long lamport, long[] counts, Map<String, Integer> indexes) {
    this.lamport = lamport;
    this.counts = counts;
    this.indexes = indexes;
  }

  public long lamport() {
    return lamport;
  }

  /// Returns the node's entry in the vector.
  public long count(String node) {
    int index = indexes.getOrDefault(node, counts.length);
    return index < counts.length ? counts[index] : 0;
  }

  /// Returns the vector's entries in the order of `nodes`.
  public List<Long> vector(List<String> nodes) {
    return nodes.stream().map(this::count).toList();
  }

  /// Returns the vector as a textbook prints it, such as `(2, 1, 0)`.
  public String vectorText(List<String> nodes) {
    return text(vector(nodes));
  }

  public static String text(List<?> vector) {
    return vector.stream().map(String::valueOf).collect(Collectors.joining(", ", "(", ")"));
  }

  /// Returns the largest entry of the vectors for each of `nodes`.
  public static List<Long> maximum(List<Timestamp> times, List<String> nodes) {
    return nodes.stream()
        .map(node -> times.stream().mapToLong(time -> time.count(node)).max().orElse(0))
        .toList();
  }

  /// Returns the vector's entries that are not zero.
  public Map<String, Long> entries() {
    var entries = new LinkedHashMap<String, Long>();
    indexes.forEach((node, index) -> {
      if (index < counts.length && counts[index] > 0) {
        entries.put(node, counts[index]);
      }
    });
    return Collections.unmodifiableMap(entries);
  }

  /// Whether this event happens before the other: no entry is larger, and the vectors differ.
  public boolean isBefore(Timestamp other) {
    var entries = entries();
    return !entries.equals(other.entries())
        && entries.entrySet().stream().allMatch(it -> it.getValue() <= other.count(it.getKey()));
  }

  @Override
  public String toString() {
    return lamport + " " + entries();
  }
}
