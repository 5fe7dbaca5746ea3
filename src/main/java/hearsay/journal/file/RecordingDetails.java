package hearsay.journal.file;

import hearsay.base.text.Detail;
import hearsay.journal.file.migration.LegacyDetails;
import java.util.ArrayList;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;

/// The JSON form of a [Detail]. Literal text is stored as a string. Any other detail is stored as
/// an array of its translation key and arguments, such as `["version.old","3","4"]`.
final class RecordingDetails {
  private RecordingDetails() {}

  static final class Reader extends ValueDeserializer<Detail> {
    /// The approximate heap size of one `Detail` argument, which may take only 4 bytes in a file.
    private static final long ARGUMENT_BYTES = 64;

    @Override
    public Detail deserialize(JsonParser in, DeserializationContext context) {
      if (!in.hasToken(JsonToken.START_ARRAY)) {
        var text = string(in, context);
        return context.getAttribute(LegacyDetails.Cache.class) instanceof LegacyDetails.Cache legacy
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
        arguments.add(
            in.hasToken(JsonToken.START_ARRAY)
                ? deserialize(in, context)
                : Detail.literal(string(in, context)));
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

  static final class Writer extends ValueSerializer<Detail> {
    @Override
    public void serialize(Detail detail, JsonGenerator out, SerializationContext context) {
      if (detail instanceof Detail.Keyed(var key, var arguments)) {
        out.writeStartArray().writeString(key);
        arguments.forEach(argument -> serialize(argument, out, context));
        out.writeEndArray();
      } else {
        out.writeString(detail.toString());
      }
    }
  }
}
