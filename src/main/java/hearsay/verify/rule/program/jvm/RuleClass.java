package hearsay.verify.rule.program.jvm;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// The class that defines a rule: its type and its four methods.
final class RuleClass {
  private final Map<String, Method> methods = new HashMap<>();
  private final boolean isCart;
  private final OpRecord op;

  RuleClass(Class<?> owner) throws ReflectiveOperationException {

    var field = ClassChoice.typeField(owner).orElseThrow();
    field.setAccessible(true);
    var type = String.valueOf(field.get(null));
    isCart = type.equals("cart");
    if (!isCart && !type.equals("counter")) {
      throw new Mistake("java.type");
    }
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

  private Method find(Class<?> owner, String name, int parameters, String signature) {
    var found = methods.get("empty");
    var state = found == null ? Object.class : found.getReturnType();
    var named = ClassChoice.methods(owner, name);
    var method =
        named.stream()
            .filter(it -> it.getParameterCount() == parameters)
            .filter(it -> Modifier.isStatic(it.getModifiers()))
            // An overload for a part of the state is a helper.
            .max(
                Comparator.comparing(
                        (Method it) -> parameters > 0 && it.getParameterTypes()[0] == state)
                    .thenComparingLong(it -> ClassChoice.lineage(it.getDeclaringClass()).count())
                    .thenComparing(Method::toString))
            .orElseThrow(
                () -> new Mistake(named.isEmpty() ? "function" : "java.signature", signature));
    method.setAccessible(true);
    methods.put(name, method);
    return method;
  }
}
