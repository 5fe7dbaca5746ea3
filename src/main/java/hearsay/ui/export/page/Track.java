package hearsay.ui.export.page;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import tools.jackson.databind.JsonNode;

/// One thing that a page shows, over time: playback times, each followed by the value from then on.
final class Track {
  private final List<Object> items = new ArrayList<>();

  /// Sets the value from a time on. It replaces any values that were set for then or later.
  void set(long millis, Object value) {
    while (!items.isEmpty() && changedMillis() >= millis) {
      items.subList(items.size() - 2, items.size()).clear();
    }
    if (items.isEmpty() || !items.getLast().equals(value)) {
      items.addAll(List.of(millis, value));
    }
  }

  /// The time of the latest value, or 0 if there is none.
  long changedMillis() {
    return items.isEmpty() ? 0 : (long) items.get(items.size() - 2);
  }

  Optional<Object> at(long millis) {
    int count = count(items.size(), index -> (long) items.get(index), millis);
    return count == 0 ? Optional.empty() : Optional.of(items.get(2 * count - 1));
  }

  /// Returns the value of a written track at a time, or a missing node before its first one.
  static JsonNode at(JsonNode track, long millis) {
    return track.path(2 * count(track, millis) - 1);
  }

  /// Returns the value at a time from a map of changes, which must begin no later.
  static <T> T at(NavigableMap<Long, T> changes, long millis) {
    return Objects.requireNonNull(changes.floorEntry(millis)).getValue();
  }

  /// Returns whether a written track gets a new value between two times, which are included.
  static boolean changes(JsonNode track, long fromMillis, long toMillis) {
    return count(track, toMillis) > count(track, fromMillis - 1);
  }

  /// Returns how many values a written track has had up to a time.
  private static int count(JsonNode track, long millis) {
    return count(track.size(), index -> track.path(index).asLong(), millis);
  }

  private static int count(int size, IntToLongFunction times, long millis) {
    int low = 0;
    int high = size / 2;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (times.applyAsLong(2 * middle) <= millis) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  List<Object> json() {
    return items;
  }
}
