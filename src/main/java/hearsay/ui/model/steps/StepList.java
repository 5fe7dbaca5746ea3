package hearsay.ui.model.steps;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.text.GossipText;
import hearsay.journal.text.StepText;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// What the list of steps shows.
///
/// @param steps those that have been taken, followed by those that *Next* would play
/// @param notes the descriptions of a trace's events, by index
/// @param rounds the [RoundNumbers] of the steps that are rounds of gossip, by index
/// @param processNames the names that a story has given to n1, n2 and so on
/// @param taken how many of them lie before the moment shown
public record StepList(
    List<Command> steps,
    Map<Integer, String> notes,
    Map<Integer, Integer> rounds,
    ProcessNames processNames,
    int taken,
    boolean isManual) {
  private static final Texts TEXTS = Texts.of(StepList.class);

  static final StepList EMPTY =
      new StepList(List.of(), Map.of(), Map.of(), ProcessNames.NONE, 0, false);

  public StepList {
    steps = List.copyOf(steps);
    notes = Map.copyOf(notes);
    rounds = Map.copyOf(rounds);
  }

  public static String label(Command command) {
    return switch (command) {
      case Step step -> StepText.label(step);
      case Command.StoryStep it ->
          label(it.step()) + (it.name().isEmpty() ? "" : " = " + ProcessNames.verbatim(it.name()));
      case Command.StartOver(var rule) when rule != null -> ClusterChoice.name(rule);
      case Command.StartOver _ -> TEXTS.get("start.over");
      case Command _ -> command.toString();
    };
  }

  /// Returns a few words for a step, in the current language.
  public String label(int index) {
    var round = rounds.get(index);
    if (round != null) {
      return GossipText.round(round);
    }
    var note = notes.get(index);
    return note == null ? processNames.in(() -> label(steps.get(index))) : note;
  }

  public List<String> labels() {
    return IntStream.range(0, steps.size()).mapToObj(this::label).toList();
  }
}
