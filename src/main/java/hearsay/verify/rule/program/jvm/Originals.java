package hearsay.verify.rule.program.jvm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The states that a rule has returned, as its own objects. Unlike [States], it takes no two for
/// one and makes no call on a copy. A state that is needed again is rebuilt by repeating the calls
/// that made it, which is too slow for long stories.
final class Originals {
  /// The rule's methods.
  interface Methods {
    @Nullable Object call(Map<String, String> request, List<@Nullable Object> states)
        throws ReflectiveOperationException;

    Object value(@Nullable Object state) throws ReflectiveOperationException;
  }

  /// @param copy stands in if the calls give another result when they are repeated, as they do once
  ///   they have changed a constant that `empty` returns. Null if the state cannot be copied.
  private record Origin(Map<String, String> request, String content, @Nullable Object copy) {}

  private final Methods methods;
  private final List<Origin> origins = new ArrayList<>();
  private final Map<String, @Nullable Object> unused = new HashMap<>();
  private final Map<List<Object>, String> byContent = new HashMap<>();
  private boolean sharesLookAlikes;
  private boolean internsStrings;
  private @Nullable String shared;

  Originals(Methods methods) {
    this.methods = methods;
  }

  /// Sets how arguments are passed, by the keyword of a `Handling`.
  void handle(@Nullable String keyword) {
    internsStrings = "interned".equals(keyword);
    sharesLookAlikes = internsStrings || "shared".equals(keyword);
  }

  /// Makes a call and returns the reply.
  Map<String, Object> result(Map<String, String> request) throws ReflectiveOperationException {
    shared = null;
    var inputs = States.inputs(request);
    var state = call(request, checked(inputs));
    var outline = Outline.of(state);
    if (inputs.isEmpty()) {
      var again = Outline.of(call(request, List.of())).content();
      if (!again.equals(outline.content())) {
        throw new Mistake("unrepeatable", outline.content(), again);
      }
    }
    var number = String.valueOf(origins.size());
    origins.add(new Origin(request, outline.content(), copyOrNull(state)));
    var reply = new HashMap<String, Object>(Map.of("state", number, "text", outline.content()));
    LookAlikes.within(state).ifPresent(name -> reply.put("twins", name));
    if (shared != null) {
      reply.put("shared", shared);
    }
    var value = methods.value(state);
    reply.put("value", value);
    if (Outline.of(state).equals(outline)) {
      unused.put(number, state);
    }
    var first = byContent.putIfAbsent(List.of(outline.content(), value), number);
    if (first != null) {
      reply.put("equals", first);
    }
    return reply;
  }

  /// Returns the states with these numbers, which the caller may change.
  List<@Nullable Object> checked(List<String> numbers) throws ReflectiveOperationException {
    var states = take(numbers);
    for (int i = 0; i < numbers.size(); i++) {
      var origin = origin(numbers.get(i));
      if (origin.copy() != null && !Outline.of(states.get(i)).content().equals(origin.content())) {
        states.set(i, Copier.copyOf(origin.copy()));
      }
    }
    return states;
  }

  private List<@Nullable Object> take(List<String> numbers) throws ReflectiveOperationException {
    var states = new ArrayList<@Nullable Object>();
    for (var number : numbers) {
      var request = origin(number).request();
      states.add(
          unused.containsKey(number)
              ? unused.remove(number)
              : call(request, take(States.inputs(request))));
    }
    return states;
  }

  private @Nullable Object call(Map<String, String> request, List<@Nullable Object> states)
      throws ReflectiveOperationException {
    if (sharesLookAlikes && states.size() == 2) {
      var lookAlikes = LookAlikes.between(states.getFirst(), states.getLast());
      if (!lookAlikes.isEmpty()) {
        shared = Shape.of(lookAlikes.keySet().iterator().next()).name();
        states.set(1, Copier.copyOf(states.getLast(), lookAlikes));
      }
    }
    var fields = new HashMap<>(request);
    if (internsStrings) {
      fields.replaceAll((_, text) -> text.intern());
    }
    return methods.call(fields, states);
  }

  private Origin origin(String number) {
    return origins.get(Integer.parseInt(number));
  }

  private static @Nullable Object copyOrNull(@Nullable Object state) {
    try {
      return Copier.copyOf(state);
    } catch (ReflectiveOperationException | RuntimeException _) {
      return null;
    }
  }
}
