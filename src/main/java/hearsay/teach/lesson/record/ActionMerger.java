package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Link;
import hearsay.teach.lesson.Command;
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
  static boolean mergeConcurrent(List<RecordedAction> actions, long end, Command.Operate click) {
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
        new RecordedAction(last.begin(), end, last.wallMillis(), new Command.Together(all)));
    return true;
  }

  /// Merges neighbouring actions. Updates stay apart if each is sent as an operation of its own.
  static List<RecordedAction> merge(List<RecordedAction> actions, Rule rule) {
    var merged = new ArrayList<RecordedAction>();
    for (var act : actions) {
      if (rule.isOperationBased() && act.command() instanceof Command.Operate) {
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
      case Command.Operate(var node, Operation.OnCounter more)
          when first instanceof Command.Operate(var same, Operation.OnCounter earlier)
              && same.equals(node)
              && Integer.signum(earlier.signedAmount()) == Integer.signum(more.signedAmount())
              && Math.abs((long) earlier.signedAmount() + more.signedAmount())
                  <= Tally.MAX_PER_REQUEST ->
          List.of(new Command.Operate(node, earlier.signedAmount() + more.signedAmount()));
      case Command.SetClock(var node, _)
          when first instanceof Command.SetClock(var same, _) && same.equals(node) ->
          List.of(second);
      case Command.Cut(var more) when first instanceof Command.Cut(var links) ->
          List.of(new Command.Cut(union(links, more)));
      case Command.Heal(var more) when first instanceof Command.Heal(var links) ->
          List.of(new Command.Heal(union(links, more)));
      case Command.Lose(double loss, var more)
          when first instanceof Command.Lose(double same, var links) && same == loss ->
          List.of(new Command.Lose(loss, union(links, more)));
      case Command.Join(int more) when first instanceof Command.Join(int count) ->
          List.of(new Command.Join(count + more));
      case Command.Rewire _ when first instanceof Command.Rewire -> List.of(second);
      case Command.SetConsistency _ when first instanceof Command.SetConsistency -> List.of(second);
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
