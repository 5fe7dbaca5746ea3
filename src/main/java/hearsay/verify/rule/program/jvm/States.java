package hearsay.verify.rule.program.jvm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The states that a rule has returned. Hearsay sees only their numbers.
final class States {
  private static final int MAX_TEXT = 32_768;
  private static final int OWN_EQUALS_TRIAL_STATES = 2_000;

  private record Content(String text, Object value) {}

  private final List<@Nullable Object> states = new ArrayList<>();
  private final Map<Outline, Integer> byOutline = new HashMap<>();
  private final Map<Content, Integer> byContent = new HashMap<>();
  private final Map<Object, List<Integer>> byValue = new HashMap<>();
  private boolean isEqualsLenient;
  private boolean mayOutlastTrial = true;

  void endSearchAfterTrial() {
    mayOutlastTrial = false;
  }

  /// Returns the numbers of the states that a request passes to the rule.
  static List<String> inputs(Map<String, String> request) {
    return switch (String.valueOf(request.get("call"))) {
      case "empty" -> List.of();
      case "apply" -> List.of(request.get("state"));
      default -> List.of(request.get("a"), request.get("b"));
    };
  }

  List<@Nullable Object> copies(List<String> numbers) throws ReflectiveOperationException {
    var copies = new ArrayList<@Nullable Object>(numbers.size());
    for (var number : numbers) {
      copies.add(Copier.copyOf(states.get(Integer.parseInt(number))));
    }
    return copies;
  }

  @Nullable Integer find(Outline outline) {
    return byOutline.get(outline);
  }

  /// Keeps a new state, to which the rule must hold no reference, and returns the reply.
  Map<String, Object> add(@Nullable Object state, Outline outline, Object value) {
    if (outline.content().length() > MAX_TEXT) {
      throw new Mistake("large");
    }
    int number = states.size();
    int first =
        byContent.computeIfAbsent(
            new Content(outline.content(), value),
            _ -> outline.hasOwnEquals() ? firstByOwnEquals(state, value, number) : number);
    states.add(state);
    byOutline.put(outline, number);
    var id = String.valueOf(number);
    return first == number
        ? Map.of("state", id, "value", value, "text", outline.content())
        : Map.of("state", id, "value", value, "text", outline.content(), "equals", "" + first);
  }

  /// Asks a hand-written `equals` about every state with the same value. That is slow, so it ends
  /// after a trial if the method has always agreed with the content, or if Hearsay will ask.
  private int firstByOwnEquals(@Nullable Object state, Object value, int number) {
    if (number > OWN_EQUALS_TRIAL_STATES && !(isEqualsLenient && mayOutlastTrial)) {
      return number;
    }
    var candidates = byValue.computeIfAbsent(value, _ -> new ArrayList<>());
    for (int candidate : candidates) {
      if (Objects.equals(states.get(candidate), state)) {
        isEqualsLenient = true;
        return candidate;
      }
    }
    candidates.add(number);
    return number;
  }
}
