package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.journal.description.CustomState;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.style.NumberText;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the card of a running node shows about the state of a user's own rule.
///
/// @param line the whole state on one line
/// @param differsAt the first index at which the lines of the running nodes differ, or 0
/// @param letter shared by exactly the nodes with equal states, which a shortened line cannot show.
///   It is empty if all running nodes have equal states.
/// @param isChanged whether the state has just changed
/// @param correction the badge that says what the node should show; empty if it does show that
public record CustomContent(
    String line, int differsAt, String letter, boolean isChanged, String correction) {
  private static final Texts RULE = Texts.of(CustomContent.class, "rule");

  /// Greek, because the sides of a partition have Latin letters. Look-alikes are left out.
  private static final String LETTERS = "αβγδεζθλμξπσφψω";

  private static final int MAX_SPOKEN_CHARACTERS = 200;

  /// Returns the content of each running node by name.
  public static Map<String, CustomContent> of(ClusterSnapshot snapshot, CardMarks marks) {
    var states = new LinkedHashMap<String, CustomState>();
    for (var name : NodeNames.sorted(snapshot.nodes().keySet())) {
      snapshot
          .node(name)
          .filter(node -> node.isRunning() && !marks.isStateHidden())
          .flatMap(node -> CustomState.of(snapshot, node.state(), NumberText::of))
          .ifPresent(state -> states.put(name, state));
    }
    var lines = new LinkedHashMap<String, String>();
    for (var state : states.values()) {
      lines.computeIfAbsent(state.payload(), _ -> CustomState.line(state.text()));
    }
    var payloads = List.copyOf(lines.keySet());
    var differsAt = firstDifference(List.copyOf(lines.values()));
    var key = snapshot.rule().type().isCounter() ? "wrong.counter" : "wrong.cart";
    var contents = new HashMap<String, CustomContent>();
    states.forEach(
        (name, state) ->
            contents.put(
                name,
                new CustomContent(
                    lines.getOrDefault(state.payload(), ""),
                    differsAt,
                    payloads.size() < 2 ? "" : letter(payloads.indexOf(state.payload())),
                    Stream.ofNullable(marks.earlierStates().get(name))
                        .flatMap(old -> CustomState.of(snapshot, old, NumberText::of).stream())
                        .anyMatch(old -> !old.payload().equals(state.payload())),
                    state.isWrong() ? RULE.get(key, state.expected()) : "")));
    return contents;
  }

  private static String letter(int index) {
    return index < LETTERS.length()
        ? LETTERS.substring(index, index + 1)
        : Integer.toString(index + 1);
  }

  private static int firstDifference(List<String> lines) {
    return lines.stream()
        .mapToInt(line -> Arrays.mismatch(line.toCharArray(), lines.getFirst().toCharArray()))
        .filter(index -> index >= 0)
        .min()
        .orElse(0);
  }

  CustomContent withoutCorrection() {
    return new CustomContent(line, differsAt, letter, isChanged, "");
  }

  /// Describes the state for screen readers.
  String description() {
    var shortened = CustomState.line(line, MAX_SPOKEN_CHARACTERS);
    return Stream.of(
            correction,
            letter.isEmpty()
                ? RULE.get("spoken.state", shortened)
                : RULE.get("spoken.state.letter", letter, shortened))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }
}
