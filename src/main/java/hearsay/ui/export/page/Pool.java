package hearsay.ui.export.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Values that a page stores once, and refers to by index.
final class Pool<T> {
  private final Map<T, Integer> indexes = new HashMap<>();
  private final List<T> values = new ArrayList<>();

  int indexOf(T value) {
    return indexes.computeIfAbsent(
        value,
        _ -> {
          values.add(value);
          return values.size() - 1;
        });
  }

  T get(int index) {
    return values.get(index);
  }

  List<T> values() {
    return List.copyOf(values);
  }
}
