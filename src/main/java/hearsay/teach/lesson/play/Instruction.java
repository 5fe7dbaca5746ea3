package hearsay.teach.lesson.play;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.expression.Expression;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// One entry in the queue of a [LessonPlayer].
sealed interface Instruction {

  record Perform(Command command) implements Instruction {}

  /// Waits until all earlier commands have finished and the condition holds.
  record Await(Expression condition) implements Instruction {}

  /// Waits for the end of a manual gossip round, which the next command would cut short.
  record AwaitRound() implements Instruction {}

  /// Saves a named snapshot once all earlier commands have finished.
  record Remember(String name) implements Instruction {}

  /// Replaces the cluster with a fresh one in the lesson's initial setup.
  record Reset() implements Instruction {}

  /// Gives a new cluster the delivery mode that the lesson last chose.
  record RestoreDelivery() implements Instruction {}

  /// Marks the end of a [StepRecovery]. The page's goal is not checked during recovery, because an
  /// intermediate state could satisfy the goal by accident.
  record Recovered() implements Instruction {}

  static List<Instruction> of(Collection<Command> commands) {
    var instructions = new ArrayList<Instruction>();
    for (var command : commands) {
      instructions.add(
          switch (command) {
            case Command.Wait wait -> new Await(LessonCommands.condition(wait));
            case Command.Remember(var name) -> new Remember(name);
            case Command _ -> new Perform(command);
          });
      if (command instanceof Step.Round) {
        instructions.add(new AwaitRound());
      } else if (command instanceof Command.StartOver) {
        instructions.add(new RestoreDelivery());
        instructions.add(new Remember(LessonPlayer.START));
      }
    }
    return instructions;
  }
}
