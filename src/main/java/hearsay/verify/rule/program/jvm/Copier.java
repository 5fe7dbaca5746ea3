package hearsay.verify.rule.program.jvm;

import java.lang.reflect.Array;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A deep copy of a state. Parts that are one object stay one object, and immutable parts are kept.
@SuppressWarnings({"unchecked", "IdentityHashMapUsage"}) // Types are known only at run time.
final class Copier {
  private final Map<Object, Object> copies = new IdentityHashMap<>(8);

  private Copier() {}

  static @Nullable Object copyOf(@Nullable Object state) throws ReflectiveOperationException {
    return new Copier().copy(state);
  }

  /// Returns a copy in which some objects are replaced by others.
  static @Nullable Object copyOf(@Nullable Object state, Map<Object, Object> replacements)
      throws ReflectiveOperationException {
    var copier = new Copier();
    copier.copies.putAll(replacements);
    return copier.copy(state);
  }

  private @Nullable Object copy(@Nullable Object part) throws ReflectiveOperationException {
    if (part == null
        || part instanceof String
        || part instanceof Integer
        || Outline.isConstant(part)) {
      return part;
    }
    var known = copies.get(part);
    if (known != null) {
      return known;
    }
    var shape = Shape.of(part);
    return switch (shape.kind()) {
      case VALUE, CODE, MARKER -> part;
      case CELL -> remember(part, cell(part));
      case ARRAY -> array(part);
      case OPTIONAL -> Optional.ofNullable(copy(((Optional<?>) part).orElse(null)));
      case ENTRY -> {
        var entry = (Map.Entry<?, ?>) part;
        yield remember(
            part, new AbstractMap.SimpleEntry<>(copy(entry.getKey()), copy(entry.getValue())));
      }
      case COLLECTION -> collection((Collection<Object>) part, shape);
      case MAP -> map((Map<Object, Object>) part, shape);
      case RECORD -> record(part, shape);
      case OBJECT -> withFields(part, shape);
    };
  }

  private Object remember(Object part, Object copy) {
    copies.put(part, copy);
    return copy;
  }

  @SuppressWarnings({"JavaUtilDate", "UnnecessaryStringBuilder"}) // The rule chose these classes.
  private static Object cell(Object cell) {
    return switch (cell) {
      case AtomicInteger it -> new AtomicInteger(it.get());
      case AtomicLong it -> new AtomicLong(it.get());
      case AtomicBoolean it -> new AtomicBoolean(it.get());
      case BitSet it -> it.clone();
      case Date it -> it.clone();
      default -> new StringBuilder((StringBuilder) cell);
    };
  }

  private Object array(Object array) throws ReflectiveOperationException {
    int length = Array.getLength(array);
    var copy = remember(array, Array.newInstance(array.getClass().componentType(), length));
    System.arraycopy(array, 0, copy, 0, length);
    if (copy instanceof Object[] elements) {
      for (int i = 0; i < length; i++) {
        elements[i] = copy(elements[i]);
      }
    }
    return copy;
  }

  private Object record(Object record, Shape shape) throws ReflectiveOperationException {
    var components = new @Nullable Object[shape.fields().size()];
    for (int i = 0; i < components.length; i++) {
      components[i] = copy(shape.fields().get(i).get(record));
    }
    return remember(record, Objects.requireNonNull(shape.constructor()).newInstance(components));
  }

  /// Returns a new object with copies of the fields that the rule declares, and without elements.
  private Object withFields(Object object, Shape shape) throws ReflectiveOperationException {
    var constructor = Objects.requireNonNull(shape.constructor());
    var copy =
        switch (object) {
          case Object _ when constructor.getParameterCount() == 0 -> constructor.newInstance();
          case SortedMap<?, ?> it -> constructor.newInstance(it.comparator());
          case SortedSet<?> it -> constructor.newInstance(it.comparator());
          default -> constructor.newInstance(((PriorityQueue<?>) object).comparator());
        };
    remember(object, copy);
    for (var field : shape.fields()) {
      field.set(copy, copy(field.get(object)));
    }
    return copy;
  }

  private Object collection(Collection<Object> source, Shape shape)
      throws ReflectiveOperationException {
    if (source instanceof EnumSet<?> set) {
      return remember(source, set.clone());
    }
    var copy =
        switch (source) {
          case Object _ when source.getClass() == HashSet.class ->
              HashSet.newHashSet(source.size());
          case Object _ when shape.constructor() != null ->
              (Collection<Object>) withFields(source, shape);
          case SortedSet<Object> it -> new TreeSet<>(it.comparator());
          // The order in Set.of differs from run to run.
          case Set<Object> _ -> isImmutable(source) ? new HashSet<>() : new LinkedHashSet<>();
          default -> new ArrayList<>();
        };
    for (var element : source) {
      copy.add(copy(element));
    }
    if (!isReadOnly(source)) {
      boolean isFixed = source.getClass().getEnclosingClass() == Arrays.class;
      return remember(source, isFixed ? Arrays.asList(copy.toArray()) : copy);
    }
    return remember(
        source,
        switch (copy) {
          case TreeSet<Object> it -> Collections.unmodifiableNavigableSet(it);
          case Set<Object> it -> Collections.unmodifiableSet(it);
          default -> Collections.unmodifiableList((List<Object>) copy);
        });
  }

  private Object map(Map<Object, Object> source, Shape shape) throws ReflectiveOperationException {
    var copy =
        switch (source) {
          case Object _ when shape.constructor() != null ->
              (Map<Object, Object>) withFields(source, shape);
          case Object it when it instanceof EnumMap<?, ?> map ->
              (Map<Object, Object>) (Map<?, ?>) map.clone();
          case SortedMap<Object, Object> it -> new TreeMap<>(it.comparator());
          default -> isImmutable(source) ? new HashMap<>() : new LinkedHashMap<>();
        };
    for (var entry : source.entrySet()) {
      copy.put(copy(entry.getKey()), copy(entry.getValue()));
    }
    if (!isReadOnly(source)) {
      return remember(source, copy);
    }
    return remember(
        source,
        copy instanceof TreeMap<Object, Object> sorted
            ? Collections.unmodifiableNavigableMap(sorted)
            : Collections.unmodifiableMap(copy));
  }

  /// Whether a collection comes from a method such as `List.of` or `Map.copyOf`.
  static boolean isImmutable(Object collection) {
    return collection.getClass().getName().startsWith("java.util.ImmutableCollections");
  }

  private static boolean isReadOnly(Object collection) {
    var name = collection.getClass().getName();
    return isImmutable(collection)
        || name.startsWith("java.util.Collections$Unmodifiable")
        || name.startsWith("java.util.Collections$Empty")
        || name.startsWith("java.util.Collections$Singleton");
  }
}
