package hearsay.ui.export.page;

import java.util.ArrayList;
import java.util.List;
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

  /// Returns the value of a written track at a time, or a missing node before its first one.
  static JsonNode at(JsonNode track, long millis) {
    int later = 0;
    while (later < track.size() && track.path(later).asLong() <= millis) {
      later += 2;
    }
    return track.path(later - 1);
  }

  List<Object> json() {
    return items;
  }
}
