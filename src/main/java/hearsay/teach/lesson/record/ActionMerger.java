package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Merges repeated clicks and changes of one setting into one command.
final class ActionMerger {
  private ActionMerger() {}

  /// Merges neighbouring actions. Updates stay apart if each is sent as an operation of its own.
  static List<RecordedAction> merge(List<RecordedAction> actions, Rule rule) {
    var merged = new ArrayList<RecordedAction>();
    for (var act : actions) {
      if (rule.isOperationBased() && act.command() instanceof Step.Operate) {
        merged.add(act);
        continue;
      }
      var last = merged.isEmpty() ? null : merged.removeLast();
      var commands = last == null ? List.of(act.command()) : merge(last.command(), act.command());
      if (last != null && commands.size() == 1) {
        merged.add(new RecordedAction(last.begin(), commands.getFirst()));
      } else if (!commands.isEmpty()) {
        Stream.ofNullable(last).forEach(merged::add);
        merged.add(act);
      }
    }
    return merged;
  }

  /// Merges two commands where possible. Returns an empty list if they cancel out.
  private static List<Command> merge(Command first, Command second) {
    return switch (second) {
      case Step.Operate(var node, Operation.OnCounter more, _)
          when first instanceof Step.Operate(var same, Operation.OnCounter earlier, _)
              && same.equals(node)
              && Integer.signum(earlier.signedAmount()) == Integer.signum(more.signedAmount())
              && Math.abs((long) earlier.signedAmount() + more.signedAmount())
                  <= Tally.MAX_PER_REQUEST ->
          List.of(new Step.Operate(node, earlier.signedAmount() + more.signedAmount()));
      case Step.SetClock(var node, _)
          when first instanceof Step.SetClock(var same, _) && same.equals(node) ->
          List.of(second);
      case Step.Rewire _ when first instanceof Step.Rewire -> List.of(second);
      case Step.SetConsistency _ when first instanceof Step.SetConsistency -> List.of(second);
      case Step.Play _ when first instanceof Step.Pause -> List.of();
      case Step.Pause _ when first instanceof Step.Play -> List.of(); // single-stepping
      case Command _ -> List.of(first, second);
    };
  }
}
