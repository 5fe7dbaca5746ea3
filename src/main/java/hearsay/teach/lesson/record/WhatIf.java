package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Expression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Builds a lesson that repeats the real cluster's updates in a what-if scenario.
///
/// @param page the index of the question's page, from 0
/// @param real the real cluster's history, up to the state that the scenario is compared with
/// @param revealedAt the position in `real` at which the demonstration of the answer began
public record WhatIf(Lesson lesson, int page, Journal real, long revealedAt) {

  /// Returns a lesson that replays the user's actions in a what-if scenario. If the user made the
  /// same updates as the original lesson, or if the journal has been compacted, the original
  /// lesson's commands are used instead.
  public Lesson scriptFor(AlternativeSetup scenario) {
    var scripted = lesson.with(lesson.setup(), lesson.pages().subList(0, page + 1));
    var actions = RecordedAction.of(real);
    var planned = updates(scripted.pages().stream().flatMap(Page::commands).toList());
    return real.begin() > 0
            || planned.equals(updates(actions.stream().map(RecordedAction::command).toList()))
        ? scenario.applyTo(scripted, page)
        : replay(actions, scenario);
  }

  private Lesson replay(List<RecordedAction> actions, AlternativeSetup scenario) {
    var end = real.latest();
    var pages = new ArrayList<Page>();
    if (lesson.hasExternalNodes() && end.running().stream().anyMatch(NodeSnapshot::isExternal)) {
      pages.add(step(List.of(new Command.StartExternalNode()), Expression.parse("visitors > 0")));
    }
    var before = actions.stream().filter(act -> act.begin() < revealedAt).toList();
    pages.add(step(commands(before), settledAs(real.snapshotAt(Math.min(revealedAt, real.end())))));
    pages.add(step(scenario.commands(), Expression.ALWAYS));
    pages.add(step(commands(actions.subList(before.size(), actions.size())), settledAs(end)));
    var rule = scenario.rule() == null ? end.rule() : scenario.rule();
    return new AlternativeSetup(
            rule, scenario.isLogged(), scenario.topology(), scenario.gossip(), List.of())
        .applyTo(lesson.with(lesson.setup(), pages));
  }

  /// Converts actions to commands. A `wait` is inserted wherever gossip had finished in the real
  /// cluster, so that sequential updates do not become concurrent.
  private List<Command> commands(List<RecordedAction> actions) {
    var commands = new ArrayList<Command>();
    for (var act : actions) {
      if (!(act.command() instanceof Step.OnTime)) {
        if (Settling.isSettled(real.snapshotAt(act.begin()))) {
          commands.add(new Command.Wait());
        }
        commands.add(act.command());
      }
    }
    return commands;
  }

  private static Expression settledAs(ClusterSnapshot snapshot) {
    return Settling.isSettled(snapshot) ? Expression.SETTLED : Expression.ALWAYS;
  }

  private static Page step(List<Command> commands, Expression until) {
    return new Page(LocalizedText.NONE, Set.of(), commands, until, new Page.Task.Read());
  }

  /// Sums each node's updates since the last `start over`, under keys such as "n1+", "n1-" and
  /// "n1+milk".
  private static Map<String, Long> updates(List<Command> commands) {
    var sums = new HashMap<String, Long>();
    for (var command : commands) {
      if (command instanceof Command.StartOver) {
        sums.clear();
      }
      for (var update : command.updates()) {
        switch (update.operation()) {
          case Operation.Increment(long amount) ->
              sums.merge(update.node() + "+", amount, Long::sum);
          case Operation.Decrement(long amount) ->
              sums.merge(update.node() + "-", amount, Long::sum);
          case Operation.OnCart edit -> sums.merge(update.node() + edit, 1L, Long::sum);
        }
      }
    }
    return sums;
  }
}
