package hearsay.teach.lesson.file;

import hearsay.engine.crdt.DataType;
import hearsay.engine.crdt.Rule;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Command;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import org.jspecify.annotations.Nullable;

/// A static check that a lesson is about a counter or about a cart throughout, including its
/// what-if scenarios.
record DataTypeCheck(Lesson lesson, ParseContext context) {
  void run() {
    require(
        !lesson.setup().isLogged() || lesson.setup().rule().supportsLog(),
        lesson.setup(),
        "log: on");
    require(
        lesson.figure() != Lesson.Figure.ENTRIES || type().isCounter(), lesson, "show: entries");
    lesson.pages().forEach(this::checkPage);
    lesson.harms().forEach(harm -> checkExpression(harm.condition()));
    lesson.claims().forEach(claim -> checkExpression(claim.condition()));
    lesson.failingScenarios().forEach(wrong -> checkScenario(wrong.scenario()));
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
          checkScenario(option.scenario());
        }
      }
    }
  }

  private void checkScenario(AlternativeSetup scenario) {
    checkRule(scenario, scenario.rule());
    require(
        !Boolean.TRUE.equals(scenario.isLogged()) || lesson.setup().rule().supportsLog(),
        scenario,
        "log: on");
    scenario.commands().forEach(this::checkCommand);
  }

  private void checkExpression(Expression expression) {
    checkExpression(expression, expression);
  }

  private void checkExpression(Object part, Expression expression) {
    expression.functionsNotFor(type()).forEach(name -> require(false, part, name));
  }

  private void checkCommand(Command command) {
    if (command instanceof Command.Wait(var condition)) {
      checkExpression(command, condition);
    } else if (command instanceof Command.StartOver(var rule)) {
      checkRule(command, rule);
    }
    require(isSupported(command), command, command.toString());
  }

  private boolean isSupported(Command command) {
    return switch (command) {
      case Command.Operate _, Command.Together _, Command.StoryStep _ ->
          command.updates().stream().allMatch(update -> type().accepts(update.operation()));
      case Command.SetClock _ -> type().hasClocks();
      case Command.StartExternalNode _ -> lesson.setup().rule().supportsExternalNodes();
      case Command.Read _, Command.SetConsistency _, Command.Amnesia _ ->
          lesson.setup().rule().isStateBasedCounter();
      case Command.Cut _,
          Command.Split _,
          Command.Isolate _,
          Command.Heal _,
          Command.Lose _,
          Command.Crash _,
          Command.Restart _,
          Command.Join _,
          Command.Leave _,
          Command.Rewire _,
          Command.StartOver _,
          Command.SetManual _,
          Command.Drop _,
          Command.Duplicate _,
          Command.Pause _,
          Command.Play _,
          Command.Wait _,
          Command.Remember _ ->
          true;
    };
  }

  private void checkRule(Object part, @Nullable Rule rule) {
    if (rule != null) {
      require(subject(rule.type()).equals(subject(type())), part, rule.keyword());
    }
  }

  private void require(boolean isSupported, Object part, String what) {
    if (!isSupported) {
      context.failAt(
          part,
          "'%s' does not apply to a %s: change it, or choose another rule under 'needs'"
              .formatted(what, subject(type())));
    }
  }

  private static String subject(DataType type) {
    return switch (type) {
      case PN, VERSIONED, CUSTOM_COUNTER -> "counter";
      case CART -> "cart";
    };
  }
}
