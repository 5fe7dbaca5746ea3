package hearsay.journal.file;

import hearsay.base.text.Detail;
import hearsay.base.text.LegacyDetails;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.type.MapType;

/// The JSON form of a [Detail]. Literal text is stored as a string. Any other detail is stored as
/// an array of its translation key and arguments, such as `["version.old","3","4"]`.
final class SessionDetails {
  /// The first recording format version that stores translation keys instead of English sentences.
  static final int KEYED_VERSION = 5;

  private SessionDetails() {}

  /// A cache of the English sentences parsed from a recording older than [#KEYED_VERSION]. The
  /// cache is attached to the Jackson reader as an attribute. Readers of newer recordings have no
  /// cache.
  static final class Legacy {
    private static final int MAX_CACHED = 4_096;

    private final Map<String, Detail> parsed = new HashMap<>();

    Detail parse(String sentence) {
      if (parsed.size() == MAX_CACHED) {
        parsed.clear();
      }
      return parsed.computeIfAbsent(sentence, LegacyDetails::parse);
    }
  }

  static final class Reader extends ValueDeserializer<Detail> {
    /// The approximate heap size of one `Detail` argument, which may take only 4 bytes in a file.
    private static final long ARGUMENT_BYTES = 64;

    @Override
    public Detail deserialize(JsonParser in, DeserializationContext context) {
      if (!in.hasToken(JsonToken.START_ARRAY)) {
        var text = string(in, context);
        return context.getAttribute(Legacy.class) instanceof Legacy legacy
            ? legacy.parse(text)
            : Detail.literal(text);
      }
      in.nextToken();
      var key = string(in, context);
      if (!Detail.isKnown(key)) {
        throw new MalformedValueException(
            "unknown reason key: " + MalformedValueException.excerpt(key));
      }
      var arguments = new ArrayList<Detail>();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        MemoryBudget.of(context).charge(ARGUMENT_BYTES);
        arguments.add(deserialize(in, context));
      }
      return StateTable.of(context).intern(new Detail.Keyed(key, arguments));
    }

    private static String string(JsonParser in, DeserializationContext context) {
      if (!in.hasToken(JsonToken.VALUE_STRING)) {
        throw new MalformedValueException("expected a string, or an array that starts with a key");
      }
      return StateTable.of(context).intern(in.getString());
    }
  }

  /// Support for older recordings. They store a link's message loss counts in a map whose keys are
  /// the loss reasons, written in English.
  static final class LegacyLosses extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public ValueDeserializer<?> modifyMapDeserializer(
        DeserializationConfig config,
        MapType type,
        BeanDescription.Supplier description,
        ValueDeserializer<?> pairs) {
      return type.getKeyType().hasRawClass(Detail.class) ? new LossReader(pairs) : pairs;
    }
  }

  private static final class LossReader extends ValueDeserializer<Object> {
    private final ValueDeserializer<?> pairs;

    LossReader(ValueDeserializer<?> pairs) {
      this.pairs = pairs;
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) {
      return new LossReader(pairs.createContextual(context, property));
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) {
      if (!(context.getAttribute(Legacy.class) instanceof Legacy legacy)
          || !in.isExpectedStartObjectToken()) {
        return pairs.deserialize(in, context);
      }
      Map<String, Long> stored =
          context.readValue(
              in, context.getTypeFactory().constructMapType(PMap.class, String.class, Long.class));
      var losses = new HashMap<Detail, Long>();
      stored.forEach((sentence, count) -> losses.merge(legacy.parse(sentence), count, Long::sum));
      return HashTreePMap.from(losses);
    }
  }

  static final class Writer extends ValueSerializer<Detail> {
    @Override
    public void serialize(Detail detail, JsonGenerator out, SerializationContext context) {
      // Only recordings have a state table. Exports keep the sentences that scripts match on.
      if (context.getAttribute(StateTable.class) != null
          && detail instanceof Detail.Keyed(var key, var arguments)) {
        out.writeStartArray().writeString(key);
        arguments.forEach(argument -> serialize(argument, out, context));
        out.writeEndArray();
      } else {
        out.writeString(LegacyDetails.format(detail));
      }
    }
  }
}
