package hearsay.verify.rule.program.jvm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/// The lines of the rule protocol, as the runner reads and writes them.
final class JsonLines {
  private static final JsonFactory JSON = new JsonFactory();

  private JsonLines() {}

  /// Returns a request's fields as text, with those of `op` among them.
  static Map<String, String> read(String line) {
    var fields = new HashMap<String, String>();
    try (var parser = JSON.createParser(ObjectReadContext.empty(), line)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token.isScalarValue()) {
          fields.put(parser.currentName(), parser.getString());
        }
      }
    }
    return fields;
  }

  static String write(Map<String, Object> reply) {
    var line = new StringBuilder();
    reply.forEach((name, value) -> {
      line.append(line.isEmpty() ? "{\"" : ",\"").append(name).append("\":");
      append(line, value);
    });
    return line.append('}').toString();
  }

  private static void append(StringBuilder line, Object value) {
    switch (value) {
      case String text -> {
        JsonStringEncoder.getInstance().quoteAsString(text, line.append('"'));
        line.append('"');
      }
      case List<?> list -> {
        line.append('[');
        for (int i = 0; i < list.size(); i++) {
          append(line.append(i == 0 ? "" : ","), list.get(i));
        }
        line.append(']');
      }
      default -> line.append(value);
    }
  }
}
