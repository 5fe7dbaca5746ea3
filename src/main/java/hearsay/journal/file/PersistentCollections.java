package hearsay.journal.file;

import com.fasterxml.jackson.annotation.JsonFormat;
import hearsay.engine.crdt.ActorId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PVector;
import org.pcollections.TreePVector;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.Serializers;
import tools.jackson.databind.ser.std.StdConvertingSerializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;
import tools.jackson.databind.type.TypeFactory;

/// Jackson support for PCollections. A map with non-string keys is stored as a list of pairs.
final class PersistentCollections {
  private static final long ELEMENT_BYTES = 112;

  private PersistentCollections() {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Pair<K, V>(K key, V value) {}

  private static boolean isText(JavaType key) {
    return key.hasRawClass(String.class) || key.hasRawClass(ActorId.class);
  }

  private static JavaType pairs(MapType map) {
    var types = TypeFactory.createDefaultInstance();
    return types.constructCollectionType(
        List.class,
        types.constructParametricType(Pair.class, map.getKeyType(), map.getContentType()));
  }

  private static Map<Object, Object> mapped(List<Pair<Object, Object>> pairs) {
    var map = new LinkedHashMap<Object, Object>();
    pairs.forEach(pair -> map.put(pair.key(), pair.value()));
    if (map.size() < pairs.size()) {
      throw new IllegalArgumentException("the map has a duplicate key");
    }
    return map;
  }

  static final class Readers implements Deserializers {
    @Override
    public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
      return false;
    }

    @Override
    public @Nullable ValueDeserializer<?> findCollectionDeserializer(
        CollectionType type,
        DeserializationConfig config,
        BeanDescription.Supplier description,
        TypeDeserializer elementType,
        ValueDeserializer<?> element) {
      var list =
          TypeFactory.createDefaultInstance()
              .constructCollectionType(List.class, type.getContentType());
      if (type.hasRawClass(PVector.class)) {
        return by(list, type, Collection::size, (Collection<Object> all) -> TreePVector.from(all));
      }
      return type.hasRawClass(PSet.class)
          ? by(list, type, Collection::size, (Collection<Object> all) -> HashTreePSet.from(all))
          : null;
    }

    @Override
    public @Nullable ValueDeserializer<?> findMapDeserializer(
        MapType type,
        DeserializationConfig config,
        BeanDescription.Supplier description,
        KeyDeserializer key,
        TypeDeserializer elementType,
        ValueDeserializer<?> element) {
      if (!type.hasRawClass(PMap.class)) {
        return null;
      }
      if (!isText(type.getKeyType())) {
        return by(
            pairs(type),
            type,
            List::size,
            (List<Pair<Object, Object>> pairs) -> HashTreePMap.from(mapped(pairs)));
      }
      var plain =
          TypeFactory.createDefaultInstance()
              .constructMapType(LinkedHashMap.class, type.getKeyType(), type.getContentType());
      return by(plain, type, Map::size, (Map<Object, Object> map) -> HashTreePMap.from(map));
    }

    private static <F, T> ValueDeserializer<T> by(
        JavaType plain, JavaType type, Function<F, Integer> size, Function<F, T> persistent) {
      return new StdConvertingDeserializer<>(
          new Conversion<F, T>(
              plain,
              type,
              (value, context) -> {
                MemoryBudget.of(context).charge(ELEMENT_BYTES * size.apply(value));
                return persistent.apply(value);
              }));
    }
  }

  static final class Writers extends Serializers.Base {
    @Override
    public @Nullable ValueSerializer<?> findMapSerializer(
        SerializationConfig config,
        MapType type,
        BeanDescription.Supplier description,
        JsonFormat.Value format,
        ValueSerializer<Object> key,
        TypeSerializer elementType,
        ValueSerializer<Object> element) {
      if (!type.isTypeOrSubTypeOf(PMap.class) || isText(type.getKeyType())) {
        return null;
      }
      return new StdConvertingSerializer(
          new Conversion<Map<Object, Object>, Object>(
              type,
              pairs(type),
              (map, _) -> {
                var pairs = new ArrayList<Pair<Object, Object>>();
                map.forEach((from, to) -> pairs.add(new Pair<>(from, to)));
                return pairs;
              }));
    }
  }
}
