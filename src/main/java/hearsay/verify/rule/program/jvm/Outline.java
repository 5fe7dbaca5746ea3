package hearsay.verify.rule.program.jvm;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A state spelt out, so that states can be looked up instead of compared in pairs.
///
/// @param content the state as people read it, which is the same for equal states
/// @param layout what equal states can differ in: classes, order, and which parts are one object
/// @param hasOwnEquals whether a hand-written `equals` may find more states equal
@SuppressWarnings("IdentityHashMapUsage")
record Outline(String content, String layout, boolean hasOwnEquals) {
  private static final int MAX_CONSTANTS = 100_000;

  /// The content of records and lists that are immutable throughout. They need no copy, so the same
  /// few tags recur in thousands of states.
  private static final Map<Object, String> CONSTANTS = new IdentityHashMap<>();

  private static final Map<Object, Integer> MARKERS = new IdentityHashMap<>();

  static Outline of(@Nullable Object state) throws ReflectiveOperationException {
    if (CONSTANTS.size() > MAX_CONSTANTS) {
      CONSTANTS.clear();
    }
    var walk = new Walk();
    return new Outline(walk.spell(state), walk.layout.toString(), walk.hasOwnEquals);
  }

  static boolean isConstant(Object part) {
    return CONSTANTS.containsKey(part);
  }

  private record Seen(int number, String content) {}

  private static final class Walk {
    private final Map<Object, Seen> seen = new IdentityHashMap<>(8);
    private final StringBuilder layout = new StringBuilder();
    private boolean hasOwnEquals;

    String spell(@Nullable Object part) throws ReflectiveOperationException {
      if (part instanceof String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      }
      if (part == null || part instanceof Integer || part instanceof Long) {
        return String.valueOf(part);
      }
      var constant = CONSTANTS.get(part);
      if (constant != null) {
        return constant;
      }
      var shape = Shape.of(part);
      hasOwnEquals |= shape.hasOwnEquals();
      if (shape.kind() == Shape.Kind.RECORD || (part instanceof List && Copier.isImmutable(part))) {
        return spellImmutable(part, shape);
      }
      return switch (shape.kind()) {
        case VALUE, CODE, MARKER -> content(part, shape);
        case CELL, ARRAY, OPTIONAL, ENTRY, COLLECTION, MAP, RECORD, OBJECT ->
            spellOnce(part, shape);
      };
    }

    /// Every mutable part adds to the layout, so a part that adds nothing is a constant.
    private String spellImmutable(Object part, Shape shape) throws ReflectiveOperationException {
      int before = layout.length();
      var content = content(part, shape);
      if (layout.length() == before && !hasOwnEquals) {
        CONSTANTS.put(part, content);
      }
      return content;
    }

    private String spellOnce(Object part, Shape shape) throws ReflectiveOperationException {
      var earlier = seen.get(part);
      if (earlier != null) {
        layout.append('@').append(earlier.number());
        return earlier.content();
      }
      int number = seen.size();
      seen.put(part, new Seen(number, "..."));
      layout.append('(').append(shape.name());
      var content = content(part, shape);
      seen.put(part, new Seen(number, content));
      return content;
    }

    private String content(Object part, Shape shape) throws ReflectiveOperationException {
      return switch (shape.kind()) {
        case VALUE -> part instanceof Enum<?> constant ? constant.name() : part.toString();
        case CODE -> {
          layout.append(part.getClass().getName());
          yield "<code>";
        }
        case MARKER -> "Object#" + MARKERS.computeIfAbsent(part, _ -> MARKERS.size() + 1);
        case CELL -> part instanceof Date date ? date.toInstant().toString() : part.toString();
        case ARRAY -> array(part);
        case OPTIONAL -> "Optional[" + spell(((Optional<?>) part).orElse(null)) + "]";
        case ENTRY -> entry((Map.Entry<?, ?>) part);
        case COLLECTION -> collection((Collection<?>) part) + extraFields(part, shape);
        case MAP -> map((Map<?, ?>) part) + extraFields(part, shape);
        case RECORD, OBJECT -> shape.name() + fields(part, shape);
      };
    }

    private String array(Object array) throws ReflectiveOperationException {
      var parts = new ArrayList<String>();
      for (int i = 0; i < Array.getLength(array); i++) {
        parts.add(spell(Array.get(array, i)));
      }
      return "[" + String.join(", ", parts) + "]";
    }

    private String entry(Map.Entry<?, ?> entry) throws ReflectiveOperationException {
      return spell(entry.getKey()) + "=" + spell(entry.getValue());
    }

    private String collection(Collection<?> collection) throws ReflectiveOperationException {
      var parts = new ArrayList<String>(collection.size());
      for (var element : collection) {
        parts.add(spell(element));
      }
      return collection instanceof Set || collection instanceof PriorityQueue
          ? sorted(parts, collection instanceof SequencedCollection)
          : "[" + String.join(", ", parts) + "]";
    }

    private String map(Map<?, ?> map) throws ReflectiveOperationException {
      var parts = new ArrayList<String>(map.size());
      for (var entry : map.entrySet()) {
        parts.add(entry(entry));
      }
      return sorted(parts, map instanceof SequencedMap);
    }

    private String sorted(List<String> parts, boolean keepsOrder) {
      if (keepsOrder) {
        layout.append(parts);
      }
      Collections.sort(parts);
      return "{" + String.join(", ", parts) + "}";
    }

    private String extraFields(Object object, Shape shape) throws ReflectiveOperationException {
      return shape.fields().isEmpty() ? "" : fields(object, shape);
    }

    private String fields(Object object, Shape shape) throws ReflectiveOperationException {
      var parts = new ArrayList<String>();
      for (var field : shape.fields()) {
        var value = field.get(object);
        boolean isLock =
            shape.kind() == Shape.Kind.OBJECT
                && Modifier.isFinal(field.getModifiers())
                && value != null
                && value.getClass() == Object.class;
        if (!isLock) {
          parts.add(field.getName() + "=" + spell(value));
        }
      }
      return "[" + String.join(", ", parts) + "]";
    }
  }
}
