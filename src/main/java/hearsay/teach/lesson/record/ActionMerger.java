package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The rules for merging consecutive actions into fewer commands.
final class ActionMerger {
  private ActionMerger() {}

  /// Tries to merge a concurrent update into the last action, and returns true on success.
  static boolean mergeConcurrent(List<RecordedAction> actions, long end, Step.Operate click) {
    var last = actions.isEmpty() ? null : actions.getLast();
    var all = new HashMap<String, Operation>();
    if (last != null) {
      last.command().updates().forEach(other -> all.put(other.node(), other.operation()));
    }
    if (last == null || all.isEmpty() || all.containsKey(click.node())) {
      return false;
    }
    all.put(click.node(), click.operation());
    actions.set(
        actions.size() - 1,
        new RecordedAction(last.begin(), end, last.wallMillis(), new Step.Together(all)));
    return true;
  }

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
        merged.add(
            new RecordedAction(last.begin(), act.end(), last.wallMillis(), commands.getFirst()));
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
      case Step.Cut(var more) when first instanceof Step.Cut(var links) ->
          List.of(new Step.Cut(union(links, more)));
      case Step.Heal(var more) when first instanceof Step.Heal(var links) ->
          List.of(new Step.Heal(union(links, more)));
      case Step.Lose(double loss, var more)
          when first instanceof Step.Lose(double same, var links) && same == loss ->
          List.of(new Step.Lose(loss, union(links, more)));
      case Step.Join(int more, _) when first instanceof Step.Join(int count, _) ->
          List.of(new Step.Join(count + more));
      case Step.Rewire _ when first instanceof Step.Rewire -> List.of(second);
      case Step.SetConsistency _ when first instanceof Step.SetConsistency -> List.of(second);
      case Command.Play _ when first instanceof Command.Pause -> List.of();
      case Command.Pause _ when first instanceof Command.Play -> List.of(); // single-stepping
      case Command _ -> List.of(first, second);
    };
  }

  private static Set<Link> union(Set<Link> some, Set<Link> others) {
    var all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }
}
