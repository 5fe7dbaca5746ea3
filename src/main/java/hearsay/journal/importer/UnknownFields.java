package hearsay.journal.importer;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// The unknown fields of JSON events that lack an ID or a time. One of these fields may hold it
/// under another name, unless its value is always the same.
final class UnknownFields {
  /// The maximum number of field names that are tracked. Further names are not reported.
  private static final int MAX_FIELDS = 100;

  private final Map<String, JsonNode> firstValues = new HashMap<>();
  private final Set<String> varying = new LinkedHashSet<>();

  void add(String field, JsonNode value) {
    if (firstValues.size() < MAX_FIELDS) {
      firstValues.putIfAbsent(field, value);
    }
    if (!firstValues.getOrDefault(field, value).equals(value)) {
      varying.add(field);
    }
  }

  List<String> varying() {
    return List.copyOf(varying);
  }
}
