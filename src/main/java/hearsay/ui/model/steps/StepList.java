package hearsay.ui.model.steps;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.text.GossipText;
import hearsay.journal.text.StepText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// What the list of steps shows.
///
/// @param steps those that have been taken in this scene, followed by those that are still planned
/// @param chips what the class may see of the steps and of the words between them
/// @param notes the descriptions of a trace's events, by index
/// @param rounds the [RoundNumbers] of the steps that are rounds of gossip, by index
/// @param processNames the names that a story has given to n1, n2 and so on
/// @param taken how many steps lie before the moment shown
/// @param canJump whether a click on a chip leads there
public record StepList(
    List<Command> steps,
    List<Chip> chips,
    Map<Integer, String> notes,
    Map<Integer, Integer> rounds,
    ProcessNames processNames,
    int taken,
    boolean isManual,
    boolean canJump) {

  public StepList {
    steps = List.copyOf(steps);
    chips = List.copyOf(chips);
    notes = Map.copyOf(notes);
    rounds = Map.copyOf(rounds);
  }

  static StepList empty(boolean isManual) {
    return new StepList(
        List.of(), List.of(), Map.of(), Map.of(), ProcessNames.NONE, 0, isManual, false);
  }

  public static String label(Command command) {
    return switch (command) {
      case Step step -> StepText.label(step);
      case Command.StoryStep it ->
          label(it.step()) + (it.name().isEmpty() ? "" : " = " + ProcessNames.verbatim(it.name()));

      case Command _ -> command.toString();
    };
  }

  /// Returns the label that a step has in any list once it has been taken.
  public static String label(TakenStep step, ProcessNames names) {
    if (step.round() > 0) {
      return GossipText.round(step.round());
    }
    return step.note().isEmpty()
        ? names.in(() -> label(named(step.step(), step.name())))
        : step.note();
  }

  static Command named(Command command, String name) {
    return command instanceof Step step && !name.isEmpty()
        ? new Command.StoryStep(step, step, name)
        : command;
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

  /// Returns a step's label, or a mark that does not reveal the words.
  public String label(Chip chip) {
    return switch (chip.kind()) {
      case STEP, IMPROVISED -> label(chip.step());
      case SAY -> "“ ”";
      case ANSWER -> "✓";
      case ASK -> "?";
    };
  }

  /// Chips that are drawn as one, which leads to the last of them.
  ///
  /// @param sum what their steps add to a counter
  public record Stack(Chip last, int sum) {}

  /// Joins equal updates of a counter that follow each other, as in "n1+12". A stack ends at the
  /// moment shown, so *Back* and *Next* move its steps one by one.
  public List<Stack> stacks() {
    var stacks = new ArrayList<Stack>();
    long sum = 0;
    for (int index = 0; index < chips.size(); index++) {
      var chip = chips.get(index);
      long amount = amount(chip);
      sum += amount;
      boolean isContinued =
          amount != 0
              && index + 1 < chips.size()
              && repeats(chip, chips.get(index + 1))
              && Math.abs(sum + amount) <= Integer.MAX_VALUE;
      if (!isContinued) {
        stacks.add(new Stack(chip, (int) sum));
        sum = 0;
      }
    }
    return stacks;
  }

  /// Returns what a chip's step adds to a counter; 0 unless it is an update without a name or note.
  private int amount(Chip chip) {
    return !chip.isWords()
            && !notes.containsKey(chip.step())
            && steps.get(chip.step()) instanceof Step.Operate(_, Operation.OnCounter update, _)
        ? update.signedAmount()
        : 0;
  }

  private String node(Chip update) {
    return ((Step.Operate) steps.get(update.step())).node();
  }

  private boolean repeats(Chip update, Chip next) {
    return next.kind() == update.kind()
        && next.isTaken() == update.isTaken()
        && amount(next) == amount(update)
        && node(next).equals(node(update));
  }

  public String label(Stack stack) {
    return stack.sum() == amount(stack.last())
        ? label(stack.last())
        : processNames.in(() -> label(new Step.Operate(node(stack.last()), stack.sum())));
  }

  public List<String> labels() {
    return IntStream.range(0, steps.size()).mapToObj(this::label).toList();
  }
}
