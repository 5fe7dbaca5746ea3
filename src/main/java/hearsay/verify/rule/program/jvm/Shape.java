package hearsay.verify.rule.program.jvm;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How the objects of one class are taken apart and built.
///
/// @param fields those that the rule's own classes declare
/// @param constructor for a record, the canonical one. For another class, one that runs no code of
///   the rule, and takes a comparator if the class is sorted. Null if there is none.
/// @param hasOwnEquals whether the rule's author wrote an `equals` method
record Shape(
    Kind kind,
    String name,
    List<Field> fields,
    @Nullable Constructor<?> constructor,
    boolean hasOwnEquals) {
  enum Kind {
    /// Immutable, and fully described by its text.
    VALUE,
    /// A lambda, a comparator or a lock, which holds no data.
    CODE,
    /// A bare `Object`, which has only its identity.
    MARKER,
    /// Mutable, and fully described by its text.
    CELL,
    ARRAY,
    OPTIONAL,
    ENTRY,
    COLLECTION,
    MAP,
    RECORD,
    OBJECT
  }

  private static final Set<Class<?>> VALUES =
      Set.of(
          String.class,
          Integer.class,
          Long.class,
          Short.class,
          Byte.class,
          Double.class,
          Float.class,
          Boolean.class,
          Character.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          Class.class);
  private static final Set<Class<?>> CELLS =
      Set.of(
          AtomicInteger.class,
          AtomicLong.class,
          AtomicBoolean.class,
          BitSet.class,
          StringBuilder.class,
          Date.class);

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          try {
            return inspect(type);
          } catch (ReflectiveOperationException _) {
            throw new Mistake("java.copy", type.getName());
          }
        }
      };

  /// Returns the shape of an object.
  ///
  /// @throws Mistake if a state cannot hold the object
  static Shape of(Object object) {
    return SHAPES.get(object.getClass());
  }

  private static Shape inspect(Class<?> type) throws ReflectiveOperationException {
    var fields = new ArrayList<Field>();
    var base = type;
    for (; isOwn(base) && !base.isArray(); base = base.getSuperclass()) {
      var declared = Arrays.stream(base.getDeclaredFields());
      fields.addAll(0, declared.filter(it -> !Modifier.isStatic(it.getModifiers())).toList());
    }
    var kind = kind(type, base);
    if (kind == Kind.VALUE || kind == Kind.CODE) {
      return new Shape(kind, type.getSimpleName(), List.of(), null, false);
    }
    fields.forEach(field -> field.setAccessible(true));
    var equals = type.getMethod("equals", Object.class);
    boolean isGenerated = type.isRecord() && Modifier.isFinal(equals.getModifiers());
    return new Shape(
        kind,
        type.getSimpleName().isEmpty() ? type.getName() : type.getSimpleName(),
        List.copyOf(fields),
        constructor(type, base, fields),
        isOwn(equals.getDeclaringClass()) && !isGenerated);
  }

  private static boolean isOwn(Class<?> type) {
    return type.getClassLoader() instanceof RuleLoader;
  }

  /// The base is the nearest class that belongs to the JDK.
  private static Kind kind(Class<?> type, Class<?> base) {
    var from = type.getPackageName();
    if (type.isArray()) {
      return Kind.ARRAY;
    } else if (VALUES.contains(type)
        || Enum.class.isAssignableFrom(type)
        || from.equals("java.time")) {
      return Kind.VALUE;
    } else if (type.isHidden()
        || Comparator.class.isAssignableFrom(type)
        || from.equals("java.util.concurrent.locks")) {
      return Kind.CODE;
    } else if (type.isRecord()) {
      return Kind.RECORD;
    } else if (isOwn(type) && (base == Object.class || Modifier.isAbstract(base.getModifiers()))) {
      return Kind.OBJECT;
    } else if (Map.class.isAssignableFrom(type)) {
      return Kind.MAP;
    } else if (Collection.class.isAssignableFrom(type)) {
      return Kind.COLLECTION;
    } else if (Map.Entry.class.isAssignableFrom(type)) {
      return Kind.ENTRY;
    } else if (type == Optional.class) {
      return Kind.OPTIONAL;
    } else if (type == Object.class) {
      return Kind.MARKER;
    } else if (CELLS.contains(type)) {
      return Kind.CELL;
    }
    throw new Mistake("java.copy", base.getName());
  }

  private static @Nullable Constructor<?> constructor(
      Class<?> type, Class<?> base, List<Field> fields) throws ReflectiveOperationException {
    if (type.isRecord()) {
      var types = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
      var canonical = type.getDeclaredConstructor(types);
      canonical.setAccessible(true);
      return canonical;
    }
    boolean isSorted =
        Stream.of(SortedMap.class, SortedSet.class, PriorityQueue.class)
            .anyMatch(it -> it.isAssignableFrom(base));
    var parameters = isSorted ? new Class<?>[] {Comparator.class} : new Class<?>[0];
    if (type == base) {
      return Arrays.stream(type.getConstructors())
          .filter(it -> Modifier.isPublic(type.getModifiers()))
          .filter(it -> Arrays.equals(it.getParameterTypes(), parameters))
          .findFirst()
          .orElse(null);
    }
    // The JDK offers this class to serialisation libraries. Naming it is a compiler warning.
    var factory = Class.forName("sun.reflect.ReflectionFactory");
    return (Constructor<?>)
        factory
            .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
            .invoke(
                factory.getMethod("getReflectionFactory").invoke(null),
                type,
                base.getDeclaredConstructor(parameters));
  }
}
