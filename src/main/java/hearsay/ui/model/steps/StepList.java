package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.journal.analysis.StepText;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// What the list of steps shows.
///
/// @param steps those that have been taken, followed by those that *Next* would play
/// @param notes the descriptions of a trace's events, by index
/// @param processNames the names that a story has given to n1, n2 and so on
/// @param taken how many of them lie before the moment shown
public record StepList(
    List<Command> steps,
    Map<Integer, String> notes,
    List<String> processNames,
    int taken,
    boolean isManual) {
  private static final Texts TEXTS = Texts.of(StepList.class);
  private static final Pattern NODE = Pattern.compile("\\bn([1-9]\\d{0,3})\\b");

  static final StepList EMPTY = new StepList(List.of(), Map.of(), List.of(), 0, false);

  public StepList {
    steps = List.copyOf(steps);
    notes = Map.copyOf(notes);
    processNames = List.copyOf(processNames);
  }

  public static String label(Command command) {
    return switch (command) {
      case Step step -> StepText.label(step);
      case Command.StoryStep it ->
          label(it.step()) + (it.name().isEmpty() ? "" : " = " + it.name());
      case Command.StartOver(var rule) when rule != null -> ClusterChoice.name(rule);
      case Command.StartOver _ -> TEXTS.get("start.over");
      case Command _ -> command.toString();
    };
  }

  /// Returns a few words for a step, in the current language.
  public String label(int index) {
    var note = notes.get(index);
    return note == null ? withProcessNames(label(steps.get(index))) : note;
  }

  private String withProcessNames(String label) {
    return NODE.matcher(label)
        .replaceAll(
            node -> {
              int index = Integer.parseInt(node.group(1)) - 1;
              return index < processNames.size()
                  ? Matcher.quoteReplacement(processNames.get(index))
                  : node.group();
            });
  }

  public List<String> labels() {
    return IntStream.range(0, steps.size()).mapToObj(this::label).toList();
  }
}
