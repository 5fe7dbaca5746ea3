package hearsay.verify.rule.program.jvm;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The record in which a rule takes an update. It declares the components that it wants.
final class OpRecord {
  private static final List<String> TEXTS = List.of("kind", "item", "node");
  private static final List<String> NUMBERS = List.of("amount", "number", "time");
  private static final List<Class<?>> NUMBER_TYPES =
      List.of(int.class, Integer.class, long.class, Long.class, BigInteger.class);

  private final RecordComponent[] components;
  private final Constructor<?> constructor;

  OpRecord(Class<?> type, boolean isCart) throws ReflectiveOperationException {
    var example =
        "record Op(String kind, %s, String node, long number, long time) {}"
            .formatted(isCart ? "String item" : "long amount");
    if (!type.isRecord()) {
      throw new Mistake("java.op", type.getSimpleName(), example);
    }
    components = type.getRecordComponents();
    for (var component : components) {
      if (!isKnown(component.getName(), component.getType())) {
        var declared = component.getType().getSimpleName() + " " + component.getName();
        throw new Mistake("java.op", declared, example);
      }
    }
    var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    constructor = type.getDeclaredConstructor(types);
    constructor.setAccessible(true);
  }

  private static boolean isKnown(String name, Class<?> type) {
    return TEXTS.contains(name)
        ? type == String.class || (type.isEnum() && !name.equals("node"))
        : NUMBERS.contains(name) && NUMBER_TYPES.contains(type);
  }

  /// Returns the update. A counter's `item` is null, and a cart's `amount` is 0.
  Object create(Map<String, String> request) throws ReflectiveOperationException {
    var values = new @Nullable Object[components.length];
    for (int i = 0; i < values.length; i++) {
      var name = components[i].getName();
      var type = components[i].getType();
      values[i] =
          TEXTS.contains(name)
              ? text(request.get(name), type)
              : number(name, Long.parseLong(request.getOrDefault(name, "0")), type);
    }
    return constructor.newInstance(values);
  }

  private static @Nullable Object text(@Nullable String text, Class<?> type) {
    if (text == null || type == String.class) {
      return text;
    }
    return Arrays.stream(type.getEnumConstants())
        .filter(constant -> ((Enum<?>) constant).name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() -> new Mistake("java.constant", type.getSimpleName(), text));
  }

  private static Object number(String name, long number, Class<?> type) {
    if (type == BigInteger.class) {
      return BigInteger.valueOf(number);
    }
    if (type == long.class || type == Long.class) {
      return number;
    }
    if (number != (int) number) {
      throw new Mistake("java.narrow", name, String.valueOf(number));
    }
    return (int) number;
  }
}
