package hearsay.ui.model.settings;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// A three-way merge of settings in their JSON form. Whatever is equal in `before` and `after`
/// keeps its stored value.
final class SettingsMerge {
  /// The sections whose values the user chooses together, so that a mixture would be meaningless.
  private static final Set<String> INDIVISIBLE = Set.of("start", "notes");

  private SettingsMerge() {}

  /// Applies the differences between `before` and `after` to `stored`.
  static void apply(JsonNode before, JsonNode after, ObjectNode stored) {
    before.propertyNames().stream().filter(name -> !after.has(name)).forEach(stored::remove);
    after.forEachEntry((name, value) -> {
      var old = before.path(name);
      if (value.equals(old)) {
        return;
      }
      if (stored.get(name) instanceof ObjectNode section && !INDIVISIBLE.contains(name)) {
        apply(old, value, section);
      } else if (stored.get(name) instanceof ArrayNode list) {
        var limit = name.equals("recentFiles") ? UserActivity.MAX_RECENT_FILES : Integer.MAX_VALUE;
        var merged = merge(items(old), items(value), items(list), limit);
        list.removeAll().addAll(merged);
      } else {
        stored.set(name, value);
      }
    });
  }

  /// Puts the items that were added or moved forwards ahead of the stored ones. An item that is
  /// missing from a full list was only displaced, so it is not deleted.
  private static List<JsonNode> merge(
      List<JsonNode> before, List<JsonNode> after, List<JsonNode> stored, int limit) {
    var kept = new LinkedHashSet<>(stored);
    if (after.size() < limit) {
      before.stream().filter(item -> !after.contains(item)).forEach(kept::remove);
    }
    int moved = after.size();
    for (var item : before.reversed()) {
      if (moved > 0 && after.get(moved - 1).equals(item)) {
        moved--;
      }
    }
    return Stream.concat(after.stream().limit(moved), kept.stream())
        .distinct()
        .limit(limit)
        .toList();
  }

  private static List<JsonNode> items(JsonNode array) {
    return array.valueStream().toList();
  }
}
