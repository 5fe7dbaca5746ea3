package hearsay.teach.lesson.file;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// A static check that neither a lesson nor one of its scenarios does what gossip in rounds rules
/// out. It follows the commands on [ClusterSettings], which refuse what a cluster would refuse.
record GossipCheck(Lesson lesson, ParseContext context) {
  void run() {
    if (lesson.hasRounds()) {
      follow(lesson, context::failAt);
    }
    if (context.hasFailed()) {
      return; // every scenario would repeat the problem
    }
    for (var wrong : lesson.failingScenarios()) {
      check(wrong.scenario(), () -> wrong.scenario().applyTo(lesson));
    }
    for (int page = 0; page < lesson.pages().size(); page++) {
      checkTask(page);
    }
  }

  private void checkTask(int page) {
    switch (lesson.pages().get(page).task()) {
      case Task.Turn _ when lesson.hasRounds() ->
          follow(lesson.withPartialSolution(page), context::failAt);
      case Task.Question question -> {
        var upToHere = lesson.with(lesson.setup(), lesson.pages().subList(0, page + 1));
        for (var option : question.options()) {
          check(option.scenario(), () -> option.scenario().applyTo(upToHere, page));
        }
      }
      case Task _ -> {}
    }
  }

  private void check(AlternativeSetup scenario, Supplier<Lesson> changed) {
    if (lesson.hasRounds() || scenario.changesGossip()) {
      try {
        follow(changed.get(), (_, reason) -> context.failAt(scenario, reason));
      } catch (IllegalArgumentException refused) {
        context.failAt(scenario, String.valueOf(refused.getMessage()));
      }
    }
  }

  /// Reports the first command that is not possible.
  private static void follow(Lesson lesson, BiConsumer<Command, String> report) {
    var setup = lesson.setup();
    for (var command : lesson.pages().stream().flatMap(Page::commands).toList()) {
      try {
        setup = after(command, setup, lesson.setup());
      } catch (IllegalArgumentException refused) {
        report.accept(command, "'%s' is not possible: %s".formatted(command, refused.getMessage()));
        return;
      }
    }
  }

  private static ClusterSettings after(
      Command command, ClusterSettings now, ClusterSettings initial) {
    var mode = now.gossipMode();
    return switch (command) {
      case Command.StoryStep it -> after(it.step(), now, initial);
      case Step it when mode.hasRounds() && it.needsTree() ->
          throw CommandRefusal.because("refused.gossip.step");
      case Command.StartExternalNode _ when mode.hasRounds() ->
          throw CommandRefusal.because("refused.gossip.external");
      case Command.StartOver(var rule) ->
          now.withNodes(initial.nodes())
              .withRule(rule == null ? now.rule() : rule)
              .withGossipMode(mode);
      case Step.SetGossip it -> now.withGossipMode(it.mode());
      case Step.SetConsistency it -> now.withConsistency(it.consistency());
      case Step.SetManual it -> now.withManual(it.isOn());
      case Step.Join it -> now.withNodes(now.nodes() + it.count());
      case Step.Leave it -> now.withNodes(Math.max(1, now.nodes() - it.nodes().size()));
      case Command _ -> now;
    };
  }
}
