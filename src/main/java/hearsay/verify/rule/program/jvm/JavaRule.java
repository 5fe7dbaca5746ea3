package hearsay.verify.rule.program.jvm;

import java.lang.reflect.Method;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A compiled rule: calls its methods and checks what they return.
final class JavaRule implements Originals.Methods {
  private static final List<String> ITEMS = List.of("milk", "eggs", "bread");
  private static final int MAX_VALUE_BITS = 3_318; // 999 digits
  private static final int REPEATED_AT_FIRST = 2_000;
  private static final int REPEAT_INTERVAL = 16;

  private final RuleLoader loader;
  private final States states = new States();
  private @Nullable RuleClass rule;
  private @Nullable Originals originals;
  private long calls;
  private volatile Map<String, Object> chosen = Map.of();
  private volatile @Nullable Method running;

  JavaRule(RuleLoader loader) {
    this.loader = loader;
  }

  Map<String, Object> answer(Map<String, String> request) throws ReflectiveOperationException {
    var name = String.valueOf(request.get("call"));
    return switch (name) {
      case "hello" -> {
        if (request.containsKey("asksEqual")) {
          states.endSearchAfterTrial();
        }
        var choice = new ClassChoice(loader);
        var owner = choice.choose();
        chosen = Map.of("class", owner.getSimpleName(), "otherClasses", choice.passedOver(owner));
        rule = new RuleClass(owner);
        var reply = new HashMap<>(chosen);
        reply.put("type", rule.type());
        yield reply;
      }
      case "handle" -> {
        originals = originals == null ? new Originals(this) : originals;
        originals.handle(request.get("states"));
        yield Map.of("handles", true);
      }
      case "equal" -> {
        var numbers = States.inputs(request);
        var pair = originals == null ? states.copies(numbers) : originals.checked(numbers);
        var one = pair.getFirst();
        yield Map.of(
            "equal", Outline.of(one).hasOwnEquals() && Objects.equals(one, pair.getLast()));
      }
      default -> originals == null ? result(name, request) : originals.result(request);
    };
  }

  /// Returns the fields of an error reply that name the method being called, or else the class.
  Map<String, Object> place() {
    var method = running;
    return method == null
        ? chosen
        : Map.of("line", loader.firstLine(method), "function", method.getName());
  }

  private RuleClass rule() {
    return Objects.requireNonNull(rule);
  }

  private Map<String, Object> result(String name, Map<String, String> request)
      throws ReflectiveOperationException {
    calls++;
    boolean isRepeated = calls <= REPEATED_AT_FIRST || calls % REPEAT_INTERVAL == 0;
    var inputs = States.inputs(request);
    var result = call(request, states.copies(inputs));
    var outline = Outline.of(result);
    var number = states.find(outline);
    var state = number == null || isRepeated ? Copier.copyOf(result) : null;
    if (isRepeated) {
      var again = call(request, states.copies(inputs));
      var content = Outline.of(again).content();
      if (!content.equals(outline.content())
          && !(outline.hasOwnEquals() && Objects.equals(state, again))) {
        throw new Mistake("unrepeatable", outline.content(), content);
      }
    }
    if (number != null) {
      return Map.of("state", number.toString());
    }
    var value = value(Copier.copyOf(state));
    var again = isRepeated ? value(Copier.copyOf(state)) : value;
    if (!value.equals(again)) {
      throw new Mistake("unrepeatable", value.toString(), again.toString());
    }
    running = rule().method(name);
    return states.add(state, outline, value);
  }

  @Override
  public @Nullable Object call(Map<String, String> request, List<@Nullable Object> inputs)
      throws ReflectiveOperationException {
    var name = String.valueOf(request.get("call"));
    var method = rule().method(name);
    running = method;
    var arguments = new ArrayList<>(inputs);
    switch (name) {
      case "apply" -> {
        StandIns.start(
            String.valueOf(request.get("node")),
            Long.parseLong(request.get("number")),
            Long.parseLong(request.get("time")));
        arguments.add(rule().op().create(request));
      }
      case "merge" -> StandIns.jump();
      default -> StandIns.resetClock();
    }
    var state = method.invoke(null, arguments.toArray());
    // Null can be the empty state.
    boolean mayBeNull = name.equals("empty") || (name.equals("merge") && arguments.contains(null));
    if (method.getReturnType() == void.class || (state == null && !mayBeNull)) {
      throw new Mistake("java.null");
    }
    return state;
  }

  @Override
  public Object value(@Nullable Object state) throws ReflectiveOperationException {
    var method = rule().method("value");
    running = method;
    StandIns.jump();
    var value = method.invoke(null, new @Nullable Object[] {state});
    if (value == null) {
      throw new Mistake("java.null");
    }
    return rule().isCart() ? items(value) : total(value);
  }

  private static Object total(Object value) throws ReflectiveOperationException {
    return switch (value) {
      case Integer _, Long _, Short _ -> ((Number) value).longValue();
      case BigInteger it when it.bitLength() > MAX_VALUE_BITS -> throw new Mistake("digits");
      case BigInteger it -> it;
      default -> throw new Mistake("integer", Outline.of(value).content());
    };
  }

  private static List<String> items(Object value) throws ReflectiveOperationException {
    Iterable<?> elements =
        switch (value) {
          case Iterable<?> it -> it;
          case Object[] it -> Arrays.asList(it);
          case Stream<?> it -> it.toList();
          default -> throw new Mistake("collection", Outline.of(value).content());
        };
    var items = new TreeSet<String>();
    for (var element : elements) {
      var item = element instanceof Enum<?> it ? it.name().toLowerCase(Locale.ROOT) : element;
      if (!(item instanceof String name && ITEMS.contains(name))) {
        throw new Mistake("item", Outline.of(element).content());
      }
      items.add(name);
    }
    return List.copyOf(items);
  }
}
