package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Move;
import hearsay.teach.lesson.Command;
import hearsay.verify.rule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts the moves of manual delivery into lesson commands.
///
/// @param reachable gives the nodes that would get a message which a node sends to all neighbours
record MoveCommands(Function<String, List<String>> reachable) {
  /// Returns the commands for a move. An update's time is always written, because a story may have
  /// chosen it.
  List<Command> of(Move.Stored move) {
    return switch (move) {
      case Move.Update(var node, var operation, long timeMillis, var message, var to) -> {
        var time =
            operation instanceof Operation.OnCart
                ? OptionalLong.of(timeMillis)
                : OptionalLong.empty();
        var sent = message == null ? OptionalInt.empty() : OptionalInt.of(number(message));
        yield sending(new Step.Apply(number(node), operation, time, sent), message, to);
      }
      case Move.Send(var node, var message, var to) ->
          sending(new Step.Send(number(node), number(message)), message, to);
      case Move.Deliver(var message, var to) ->
          List.of(new Command.StoryStep(new Step.Deliver(number(message), number(to))));
      case Move.Drop(var message, var to) -> List.of(new Command.Drop(message, to));
      case Move.Duplicate(var message, var to) -> List.of(new Command.Duplicate(message, to));
    };
  }

  /// A single step sends to every neighbour, so the copies that the move did not send are dropped.
  private List<Command> sending(Step step, @Nullable String message, List<String> to) {
    var commands = new ArrayList<Command>(List.of(new Command.StoryStep(step)));
    for (var other : reachable.apply(Step.nodeName(step.node()))) {
      if (message != null && !to.contains(other)) {
        commands.add(new Command.Drop(message, other));
      }
    }
    return commands;
  }

  private static int number(String name) {
    return Integer.parseInt(name.substring(1));
  }
}
