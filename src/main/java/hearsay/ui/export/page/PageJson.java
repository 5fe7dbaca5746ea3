package hearsay.ui.export.page;

import java.util.stream.Stream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Creates the JSON objects that a page's scripts read.
final class PageJson {
  private PageJson() {}

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /// Stores many objects that have the same fields, with each field's name only once. `objectsOf()`
  /// in `data.js` restores them.
  static ObjectNode table(Stream<ObjectNode> objects) {
    var table = object();
    var fields = table.putArray("fields");
    var rows = table.putArray("rows");
    objects.forEachOrdered(object -> {
      if (fields.isEmpty()) {
        object.propertyNames().forEach(fields::add);
      }
      rows.addArray().addAll(object.values());
    });
    return table;
  }
}
