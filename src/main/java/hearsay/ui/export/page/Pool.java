package hearsay.ui.export.page;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Values that a page stores once, and refers to by index.
final class Pool<T> {
  private final Map<T, Integer> indexes = new LinkedHashMap<>();

  int indexOf(T value) {
    return indexes.computeIfAbsent(value, _ -> indexes.size());
  }

  List<T> values() {
    return List.copyOf(indexes.keySet());
  }
}
