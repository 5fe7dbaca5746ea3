package hearsay.teach.lesson;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.expression.Expression;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// One step of a lesson: a text of at most 40 words and at most one task.
///
/// @param unlocks the additional UI controls that the student may use from this page on
/// @param entryCommands the commands that run when the page is entered
/// @param ready the condition to wait for after `entryCommands` have run
/// @param highlightedEntries the nodes whose counter entries are highlighted on every card
/// @param hidesStatus whether the status would give away the answer to a later question
/// @param labels what the space–time diagram writes beside its events on this page
public record Page(
    LocalizedText text,
    Set<Control> unlocks,
    List<Command> entryCommands,
    Expression ready,
    Task task,
    Set<String> highlightedEntries,
    boolean hidesStatus,
    EventLabels labels) {
  /// How long to wait for the cluster to meet a page's condition. The timeout does not depend on
  /// the message delay.
  public static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  public Page {
    unlocks = Set.copyOf(unlocks);
    entryCommands = List.copyOf(entryCommands);
    highlightedEntries = Set.copyOf(highlightedEntries);
  }

  public Page(
      LocalizedText text,
      Set<Control> unlocks,
      List<Command> entryCommands,
      Expression ready,
      Task task) {
    this(text, unlocks, entryCommands, ready, task, Set.of(), false, EventLabels.NONE);
  }

  /// Returns the text of this page's question, or the page's own text if the question has no text.
  public LocalizedText question() {
    return task instanceof Task.Question question && !question.text().isEmpty()
        ? question.text()
        : text;
  }

  /// Returns the labels of the space–time diagram once the page's question, if any, is answered.
  public EventLabels revealedLabels() {
    return task instanceof Task.Question question ? question.reveal().labels() : labels;
  }

  Page withCommandsFirst(List<Command> first) {
    return with(joined(first, entryCommands), task);
  }

  Page withRevealCommandsFirst(List<Command> first) {
    if (!(task instanceof Task.Question question)) {
      return this;
    }
    var reveal = question.reveal();
    var other =
        new Reveal(
            joined(first, reveal.commands()), reveal.ready(), reveal.text(), reveal.labels());
    return with(entryCommands, question.with(other));
  }

  /// Returns a copy of the page whose solution is replaced by the page's `not-enough` commands.
  Page withPartialSolution() {
    if (!(task instanceof Task.Turn turn)) {
      return this;
    }
    var partial =
        new Task.Turn(turn.goal(), turn.hints(), turn.notEnough(), List.of(), turn.mistakes());
    return with(entryCommands, partial);
  }

  private Page with(List<Command> commands, Task otherTask) {
    return new Page(
        text, unlocks, commands, ready, otherTask, highlightedEntries, hidesStatus, labels);
  }

  private static List<Command> joined(List<Command> first, List<Command> then) {
    return Stream.concat(first.stream(), then.stream()).toList();
  }

  /// Returns the page's entry commands, followed by those that solve its task or reveal its answer.
  public Stream<Command> commands() {
    var more =
        switch (task) {
          case Task.Read _ -> List.<Command>of();
          case Task.Turn turn -> turn.solution();
          case Task.Question question -> question.reveal().commands();
        };
    return Stream.concat(entryCommands.stream(), more.stream());
  }

  /// A group of controls that a lesson can unlock.
  public enum Control {
    PLUS_MINUS,
    CUT,
    PARTITION,
    HEAL,
    CRASH,
    NODES,
    /// Delivering, dropping and duplicating waiting messages, and sending a state.
    MESSAGES,
    /// Choosing the style of gossip, and playing rounds.
    GOSSIP,
    EVERYTHING;

    /// Returns the control that a student needs for a command, or empty if only a lesson gives it.
    public static Optional<Control> of(Command command) {
      return switch (command) {
        case Command.StoryStep it -> of(it.step());
        case Step.Operate _, Step.Together _, Step.Update _, Step.Read _ -> Optional.of(PLUS_MINUS);
        case Step.Send _, Step.OnMessage _, Step.DeliverCopy _, Step.Merge _, Step.Intercept _ ->
            Optional.of(MESSAGES);
        case Step.Cut _ -> Optional.of(CUT);
        case Step.Split _, Step.Isolate _ -> Optional.of(PARTITION);
        case Step.Heal _ -> Optional.of(HEAL);
        case Step.Crash _, Step.Restart _, Step.Reset _, Step.Erase _ -> Optional.of(CRASH);
        case Step.Join _, Step.Leave _ -> Optional.of(NODES);
        case Step.SetGossip _ -> Optional.of(GOSSIP);
        case Step.Round(var node) -> Optional.of(node == null ? GOSSIP : EVERYTHING);
        case Step.Lose _,
            Step.Local _,
            Step.Timeout _,
            Step.SetFaults _,
            Step.SetClock _,
            Step.SetConsistency _,
            Step.SetManual _,
            Step.Amnesia _,
            Step.OnDiscovery _,
            Step.Rewire _,
            Command.StartOver _ ->
            Optional.of(EVERYTHING);
        case Command.StartExternalNode _, Step.OnTime _, Command.Wait _, Command.Remember _ ->
            Optional.empty();
      };
    }
  }

  /// The student's task on a page.
  public sealed interface Task {
    record Read() implements Task {}

    /// A hands-on task in which the student must bring the cluster into a goal state.
    ///
    /// @param hints either an empty list or three hints of increasing detail
    /// @param notEnough the commands of a typical first attempt, which must not reach the goal
    /// @param mistakes feedback on wrong actions
    record Turn(
        Expression goal,
        List<LocalizedText> hints,
        List<Command> solution,
        List<Command> notEnough,
        List<Remark> mistakes)
        implements Task {
      public Turn {
        hints = List.copyOf(hints);
        solution = List.copyOf(solution);
        notEnough = List.copyOf(notEnough);
        mistakes = List.copyOf(mistakes);
      }

      /// Counts the moves of the solution, as a student would make them in manual delivery.
      public int solutionMoves() {
        return solution.stream().mapToInt(Command::moves).sum();
      }
    }

    /// A question whose answer the student predicts before the cluster demonstrates it.
    ///
    /// @param text the question's wording; empty if the page's text already asks the question
    /// @param options the answer options of a multiple-choice or ordering question; otherwise empty
    /// @param answer an expression that is evaluated after `reveal` has run. It yields the correct
    ///   value or the one-based number of the correct option.
    /// @param isClassVote whether a class can vote on the question
    record Question(
        Form form,
        LocalizedText text,
        List<Option> options,
        Expression answer,
        boolean isClassVote,
        Reveal reveal)
        implements Task {
      public Question {
        options = List.copyOf(options);
      }

      Question with(Reveal other) {
        return new Question(form, text, options, answer, isClassVote, other);
      }
    }
  }

  public enum Form {
    CHOICE,
    NUMBER,
    NODE,
    LINK,
    /// A set of nodes, such as one side of a partition.
    SIDE,
    /// A ranking of all options.
    ORDER,
    /// The items in a cart.
    CART,
    /// A vector timestamp or a version vector.
    VECTOR;

    /// Whether a student's extra updates can change the answer to a question of this form.
    public boolean dependsOnUpdates() {
      return this == NUMBER || this == CART || this == VECTOR;
    }
  }

  /// A possible answer to a question.
  ///
  /// @param isRight whether this option is correct, evaluated after the answer is demonstrated
  /// @param feedback shown to students who chose this option
  /// @param scenario a scenario in which this option would be correct
  public record Option(
      LocalizedText text, Expression isRight, LocalizedText feedback, AlternativeSetup scenario) {}

  /// The demonstration that answers a question: commands, a condition to await and an explanation.
  ///
  /// @param labels the labels of the space–time diagram once the student has answered
  public record Reveal(
      List<Command> commands, Expression ready, LocalizedText text, EventLabels labels) {
    public Reveal(List<Command> commands, Expression ready, LocalizedText text) {
      this(commands, ready, text, EventLabels.NONE);
    }

    public Reveal {
      commands = List.copyOf(commands);
    }
  }
}
