package hearsay.verify.rule.program;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// One line from a rule's program. A field of the wrong type reads as absent.
record Reply(Map<String, Object> fields) {
  private static final JsonFactory JSON = new JsonFactory();

  /// Stands for a value of a type that the protocol does not use.
  private static final Object OTHER = new Object();

  /// Returns the reply, unless the line is anything other than one JSON object.
  static Optional<Reply> parse(String line) {
    var json = line.startsWith("\uFEFF") ? line.substring(1) : line;
    try (var parser = JSON.createParser(ObjectReadContext.empty(), json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      var fields = new HashMap<String, Object>();
      for (var name = parser.nextName(); name != null; name = parser.nextName()) {
        if (parser.nextToken() != JsonToken.VALUE_NULL) {
          fields.put(name, value(parser));
        }
      }
      return parser.nextToken() == null ? Optional.of(new Reply(fields)) : Optional.empty();
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }

  private static Object value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT -> parser.getBigIntegerValue();
      case VALUE_TRUE -> true;
      case START_ARRAY -> {
        var elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          elements.add(value(parser));
        }
        yield elements;
      }
      default -> {
        parser.skipChildren();
        yield OTHER;
      }
    };
  }

  @Nullable String text(String name) {
    return fields.get(name) instanceof String text ? text : null;
  }

  boolean isTrue(String name) {
    return fields.get(name) instanceof Boolean it && it;
  }

  @Nullable BigInteger integer(String name) {
    return fields.get(name) instanceof BigInteger integer ? integer : null;
  }

  @Nullable List<String> texts(String name) {
    return fields.get(name) instanceof List<?> list
            && list.stream().allMatch(String.class::isInstance)
        ? list.stream().map(String.class::cast).toList()
        : null;
  }
}
