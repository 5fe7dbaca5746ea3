package hearsay.journal.fold;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/// A write buffer for a persistent map. Repeated writes to one key update that map only once.
final class DraftMap<K, V> {
  private PMap<K, V> whole;
  private final Map<K, V> changed = new HashMap<>();
  private final Set<K> removed = new HashSet<>();

  DraftMap(PMap<K, V> start) {
    whole = start;
  }

  PMap<K, V> flush() {
    if (!removed.isEmpty()) {
      whole = whole.minusAll(removed);
      removed.clear();
    }
    if (!changed.isEmpty()) {
      whole = whole.plusAll(changed);
      changed.clear();
    }
    return whole;
  }

  @Nullable V get(K key) {
    var recent = changed.get(key);
    return recent != null || removed.contains(key) ? recent : whole.get(key);
  }

  void put(K key, V value) {
    changed.put(key, value);
    removed.remove(key);
  }

  void remove(K key) {
    changed.remove(key);
    if (whole.containsKey(key)) {
      removed.add(key);
    }
  }

  void replace(PMap<K, V> other) {
    changed.clear();
    removed.clear();
    whole = other;
  }
}
