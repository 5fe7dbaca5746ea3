package hearsay.verify.rule.program.jvm;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// The class that defines a rule: its type and its four methods.
final class RuleClass {
  private final Map<String, Method> methods = new HashMap<>();
  private final boolean isCart;
  private final OpRecord op;

  RuleClass(RuleLoader loader) throws ReflectiveOperationException {
    var classes = loader.classes();
    boolean hasMain = classes.stream().anyMatch(type -> declares(type, "main"));
    var field =
        classes.stream()
            .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
            .filter(it -> it.getName().equals("TYPE") && Modifier.isStatic(it.getModifiers()))
            // A helper class may have a TYPE of its own.
            .max(Comparator.comparing((Field it) -> declares(it.getDeclaringClass(), "apply")))
            .orElseThrow(() -> new Mistake(hasMain ? "java.program" : "java.type"));
    field.setAccessible(true);
    var type = String.valueOf(field.get(null));
    isCart = type.equals("cart");
    if (!isCart && !type.equals("counter")) {
      throw new Mistake("java.type");
    }
    var owner = field.getDeclaringClass();
    var state = find(owner, "empty", 0, "static State empty()").getReturnType();
    var name = state == void.class ? "State" : state.getSimpleName();
    find(owner, "merge", 2, "static %s merge(%1$s a, %1$s b)".formatted(name));
    find(
        owner,
        "value",
        1,
        "static %s value(%s state)".formatted(isCart ? "Set<String>" : "long", name));
    var apply = find(owner, "apply", 2, "static %s apply(%1$s state, Op op)".formatted(name));
    op = new OpRecord(apply.getParameterTypes()[1], isCart);
  }

  /// Returns `counter` or `cart`.
  String type() {
    return isCart ? "cart" : "counter";
  }

  boolean isCart() {
    return isCart;
  }

  OpRecord op() {
    return op;
  }

  /// Returns `empty`, `apply`, `merge` or `value`.
  Method method(String name) {
    return Objects.requireNonNull(methods.get(name));
  }

  private static boolean declares(Class<?> type, String method) {
    return Arrays.stream(type.getDeclaredMethods()).anyMatch(it -> it.getName().equals(method));
  }

  private Method find(Class<?> owner, String name, int parameters, String signature) {
    var found = methods.get("empty");
    var state = found == null ? Object.class : found.getReturnType();
    var method =
        Arrays.stream(owner.getDeclaredMethods())
            .filter(it -> it.getName().equals(name) && it.getParameterCount() == parameters)
            .filter(it -> Modifier.isStatic(it.getModifiers()))
            // An overload for a part of the state is a helper.
            .max(
                Comparator.comparing(
                        (Method it) -> parameters > 0 && it.getParameterTypes()[0] == state)
                    .thenComparing(Method::toString))
            .orElseThrow(
                () ->
                    new Mistake(declares(owner, name) ? "java.signature" : "function", signature));
    method.setAccessible(true);
    methods.put(name, method);
    return method;
  }
}
