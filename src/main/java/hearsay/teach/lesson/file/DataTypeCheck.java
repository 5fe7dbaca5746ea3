package hearsay.teach.lesson.file;

import hearsay.engine.crdt.DataType;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A static check that a lesson is about a counter or about a cart throughout, including its
/// what-if scenarios, and that it uses only what the rule at each point supports.
final class DataTypeCheck {
  private final Lesson lesson;
  private final boolean asksForLog;
  private final ParseContext context;

  /// The rule at the point being checked, which `start over with` changes.
  private Rule rule;

  DataTypeCheck(Lesson lesson, boolean asksForLog, ParseContext context) {
    this.lesson = lesson;
    this.asksForLog = asksForLog;
    this.context = context;
    rule = lesson.setup().rule();
  }

  void run() {
    require(!asksForLog || rule.supportsLog(), lesson.setup(), "log: on");
    require(
        lesson.figure() != Lesson.Figure.ENTRIES || type().isCounter(), lesson, "show: entries");
    lesson.pages().forEach(this::checkPage);
    lesson.harms().forEach(harm -> checkExpression(harm.condition()));
    lesson.claims().forEach(claim -> checkExpression(claim.condition()));
    rule = lesson.setup().rule();
    lesson.failingScenarios().forEach(wrong -> checkScenario(wrong.scenario(), lesson.pages()));
  }

  private DataType type() {
    return lesson.setup().rule().type();
  }

  private void checkPage(Page page) {
    require(page.highlightedEntries().isEmpty() || type().isCounter(), page, "highlight");
    page.commands().forEach(this::checkCommand);
    checkExpression(page.ready());
    switch (page.task()) {
      case Task.Read _ -> {}
      case Task.Turn turn -> {
        checkExpression(turn.goal());
        turn.notEnough().forEach(this::checkCommand);
        turn.mistakes().forEach(mistake -> checkExpression(mistake.condition()));
      }
      case Task.Question question -> {
        checkExpression(question.reveal().ready());
        if (question.form() != Page.Form.CHOICE) {
          checkExpression(question.answer());
        }
        for (var option : question.options()) {
          checkExpression(option.isRight());
          checkScenario(
              option.scenario(), lesson.pages().subList(0, lesson.pages().indexOf(page) + 1));
        }
      }
    }
  }

  /// Checks a scenario and, if it changes the rule, the commands of the pages that it replays.
  private void checkScenario(AlternativeSetup scenario, List<Page> replayed) {
    var usual = rule;
    changeRule(scenario, scenario.rule());
    boolean isLogged =
        Objects.requireNonNullElse(scenario.isLogged(), scenario.rule() != null && asksForLog);
    require(!isLogged || rule.supportsLog(), scenario, "log: on");
    scenario.commands().forEach(this::checkCommand);
    if (rule != usual) {
      replayed.stream()
          .flatMap(Page::commands)
          .takeWhile(it -> !(it instanceof Command.StartOver(var next) && next != null))
          .forEach(command -> require(isSupported(command), scenario, command.toString()));
    }
    rule = usual;
  }

  private void checkExpression(Expression expression) {
    checkExpression(expression, expression);
  }

  private void checkExpression(Object part, Expression expression) {
    for (var name : expression.functionsNotFor(rule)) {
      if (type().isCounter()
          && !expression.functionsNotFor(Rule.OPERATIONS_CAUSAL).contains(name)) {
        context.failAt(part, "'%s' needs operations: use 'rule: operations'".formatted(name));
      } else {
        require(false, part, name);
      }
    }
  }

  private void checkCommand(Command command) {
    if (command instanceof Command.Wait wait) {
      checkExpression(command, LessonCommands.condition(wait));
    } else if (command instanceof Command.StartOver(var next)) {
      changeRule(command, next);
    }
    if (!rule.sendsStates() && sendsState(command)) {
      context.failAt(
          command,
          "'%s' sends a whole state: send an operation instead, as in 'n1+1>m1 m1>n2'"
              .formatted(command));
    } else {
      require(isSupported(command), command, command.toString());
    }
  }

  private static boolean sendsState(Command command) {
    return command instanceof Command.StoryStep it
        && (it.step() instanceof Step.Send || it.step() instanceof Step.Merge);
  }

  private boolean isSupported(Command command) {
    return switch (command) {
      case Command.StoryStep _ when sendsState(command) -> rule.sendsStates();
      case Step.Operate _, Step.Together _, Command.StoryStep _ ->
          command.updates().stream().allMatch(update -> rule.allows(update.operation()));
      case Step.SetClock _ -> type().hasClocks();
      case Command.StartExternalNode _ -> rule.supportsExternalNodes();
      case Step.OnDiscovery _ -> rule.supports(Feature.DISCOVERY);
      case Step.Read _, Step.SetConsistency _, Step.Amnesia _ -> rule.isStateBasedCounter();
      case Command _ -> true;
    };
  }

  private void changeRule(Object part, @Nullable Rule next) {
    if (next != null) {
      boolean isSameSubject = next.type().isCounter() == type().isCounter();
      require(isSameSubject, part, next.keyword());
      rule = isSameSubject ? next : rule;
    }
  }

  private void require(boolean isSupported, Object part, String what) {
    if (!isSupported) {
      context.failAt(
          part,
          "'%s' does not apply to %s: change it, or choose another rule under 'needs'"
              .formatted(what, subject()));
    }
  }

  private String subject() {
    return switch (rule.family()) {
      case STATE_COUNTER, CUSTOM_COUNTER -> "a counter";
      case OPERATION_COUNTER -> "an operation-based counter";
      case CART -> rule.hasRemove() ? "a cart" : "a cart without remove";
    };
  }
}
