package hearsay.journal.file.migration;

import hearsay.base.text.Detail;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.type.MapType;

/// Reads the old forms of a base snapshot. Versions 1 to 4 count a link's lost messages in an
/// object whose keys are English sentences.
public final class LegacySnapshots extends ValueDeserializerModifier {
  /// Fields that a snapshot no longer has. Readers ignore them.
  public static final Set<String> RETIRED_FIELDS = Set.of("judgement", "reunion");

  private static final long serialVersionUID = 1;

  @Override
  public ValueDeserializer<?> modifyMapDeserializer(
      DeserializationConfig config,
      MapType type,
      BeanDescription.Supplier description,
      ValueDeserializer<?> pairs) {
    return type.getKeyType().hasRawClass(Detail.class) ? new LossReader(pairs) : pairs;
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
      if (!(context.getAttribute(LegacyDetails.Cache.class) instanceof LegacyDetails.Cache legacy)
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
}
