package hearsay.journal.event;

import hearsay.engine.crdt.Rule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One line of a lesson or story: a [Step], or an instruction to whoever plays the steps.
///
/// `toString` gives the notation. Saved answers store a hash of it, so it must never change for a
/// command that a lesson can contain.
public sealed interface Command
    permits Step,
        Command.StoryStep,
        Command.StartExternalNode,
        Command.StartOver,
        Command.Wait,
        Command.Remember {
  /// Counts the moves that a user needs for this command in manual mode. Settings are free.
  default int moves() {
    return switch (this) {
      case StoryStep it -> it.step().moves();
      case Step.Together(var operations, _) -> operations.size();
      case Step.Join(int count, _) -> count;
      case Step.Leave(var nodes) -> nodes.size();
      case Step.Merge _, Step.Reset _, Step.DeliverCopy _ -> 2;
      case Step.Move _, Step.Operate _, Step.Read _, Step.Crash _, Step.Restart _, Step.Erase _ ->
          1;
      case Step.Cut _, Step.Split _, Step.Isolate _, Step.Heal _, Step.OnDiscovery _ -> 1;
      case Command _ -> 0;
    };
  }

  /// Returns the updates that this command makes.
  default List<Step.Operate> updates() {
    return switch (this) {
      case Step.Operate update -> List.of(update);
      case Step.Together(var operations, _) ->
          operations.entrySet().stream()
              .map(each -> new Step.Operate(each.getKey(), each.getValue()))
              .toList();
      case Step.Update update -> List.of(new Step.Operate(update.node(), update.operation()));
      case StoryStep it -> it.step().updates();
      case Command _ -> List.of();
    };
  }

  /// A step of a line such as `n1+1>m1 m1>n2`.
  ///
  /// @param step `written`, with the receivers, copies and time that the rest of the line implies
  /// @param name the name of the step's event, or empty
  record StoryStep(Step written, Step step, String name) implements Command {
    public StoryStep(Step written, Step step) {
      this(written, step, "");
    }

    @Override
    public String toString() {
      return written.named(name);
    }
  }

  /// Starts an external node that joins a versioned-counter cluster through the discovery server.
  record StartExternalNode() implements Command {
    @Override
    public String toString() {
      return "visit";
    }
  }

  /// Starts a fresh cluster with the current cluster's size and topology. If `rule` is null, the
  /// rule also stays the same.
  record StartOver(@Nullable Rule rule) implements Command {

    @Override
    public String toString() {
      return rule == null ? "start over" : "start over with " + rule.notation();
    }
  }

  /// Waits for a lesson's condition: `wait until has(n2, milk)`.
  ///
  /// @param condition the text of the expression
  record Wait(String condition) implements Command {
    private static final String SETTLED = "settled";

    /// Creates a plain `wait`, which lasts until every update has been delivered to all reachable
    /// nodes and every request has ended.
    public Wait() {
      this(SETTLED);
    }

    @Override
    public String toString() {
      return condition.equals(SETTLED) ? "wait" : "wait until " + condition;
    }
  }

  /// Saves a snapshot under a name. For example, the expression `value(n1) at before` refers to the
  /// snapshot named `before`.
  record Remember(String moment) implements Command {
    @Override
    public String toString() {
      return "remember " + moment;
    }
  }
}
