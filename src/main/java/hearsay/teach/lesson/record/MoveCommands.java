package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts the moves of manual delivery into lesson commands.
///
/// @param reachable gives the nodes that would get a message which a node sends to all neighbours
record MoveCommands(Function<String, List<String>> reachable) {
  /// Returns the commands for a move. An update's time is always written, because a story may have
  /// chosen it.
  List<Command> of(Step.Move move) {
    return switch (move) {
      case Step.Update it -> {
        var time = it.operation() instanceof Operation.OnCart ? it.timeMillis() : null;
        var update = new Step.Update(it.node(), it.operation(), time, it.message(), null);
        yield sending(update, it.message(), it.receivers());
      }
      case Step.Send it ->
          sending(new Step.Send(it.node(), it.message(), null), it.message(), it.receivers());
      case Step.Deliver _ -> List.of(new Command.StoryStep(move, move));
      case Step.Drop _, Step.Duplicate _ -> List.of(move);
    };
  }

  /// A single step sends to every neighbour, so the copies that the move did not send are dropped.
  private List<Command> sending(Step step, @Nullable String message, List<String> to) {
    var commands = new ArrayList<Command>(List.of(new Command.StoryStep(step, step)));
    for (var other : reachable.apply(step.nodes().getFirst())) {
      if (message != null && !to.contains(other)) {
        commands.add(new Step.Drop(message, other));
      }
    }
    return commands;
  }
}
