package hearsay.story;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Step;
import java.util.List;
import java.util.Optional;

/// Implements [Story#check].
final class RuleFit {
  private RuleFit() {}

  static void check(Story story, Rule first) throws StoryException {
    checkSetup(story, first);
    checkGossip(story, first);
    var mistakes = new Mistakes();
    var rule = first;
    for (int i = 0; i < story.sources().size(); i++) {
      if (story.sources().get(i).written() instanceof Command.StartOver(var next) && next != null) {
        rule = next;
      }
      try {
        checkStep(story, i, rule);
      } catch (StoryException wrong) {
        mistakes.add(wrong);
        if (isCounterByDefault(story, rule) && hasWrongType(story, i, rule)) {
          break; // one missing line explains all the scene's items
        }
      }
    }
    mistakes.raise();
  }

  private static void checkStep(Story story, int index, Rule rule) throws StoryException {
    var command = story.sources().get(index).written();
    if (hasWrongType(story, index, rule)) {
      var counter = isCounterByDefault(story, rule) ? "step.default" : "step.counter";
      throw story.error(index, rule.type().isCounter() ? counter : "step.cart");
    }
    if (!rule.sendsStates() && (command instanceof Step.Send || command instanceof Step.Merge)) {
      var earlier = story.sources().stream().limit(index).map(Story.Source::written).toList();
      throw story.error(index, "step.state", insteadOfState((Step) command, earlier));
    }
    var reason = refusal(command, rule);
    if (reason.isPresent()) {
      throw story.error(index, "step.unsuited", reason.get());
    }
  }

  private static boolean hasWrongType(Story story, int index, Rule rule) {
    return story.sources().get(index).written().updates().stream()
        .anyMatch(it -> !rule.type().accepts(it.operation()));
  }

  private static boolean isCounterByDefault(Story story, Rule rule) {
    return !rule.isCustom()
        && rule == story.ruleAfter(rule)
        && story.rule() == null
        && story.prose().title() != null;
  }

  private static void checkSetup(Story story, Rule rule) throws StoryException {
    var setup = story.opening();
    if (setup.isLogged()) {
      require(story, Feature.LOG, rule, "log on");
    }
    if (setup.bug() != InjectedBug.NONE) {
      require(story, Feature.INJECTED_BUGS, rule, "bug " + setup.bug().keyword());
    }
    if (!story.consistency().isEventual()) {
      var command = new Step.SetConsistency(story.consistency()).toString();
      require(story, Feature.QUORUMS, rule, command);
      if (setup.bug().affectsReplication()) {
        throw unsuited(story, command, reason("refused.quorums"));
      }
    }
  }

  /// Follows the settings on which gossip in rounds depends, so that no scene falls back to the
  /// tree.
  private static void checkGossip(Story story, Rule first) throws StoryException {
    var rule = first;
    var mode = story.opening().gossipMode();
    var bug = story.opening().bug();
    var consistency = story.consistency();
    var missing = mode.missingFeature(rule);
    if (missing.isPresent()) {
      require(story, missing.get(), rule, new Step.SetGossip(mode).toString());
    }
    for (int i = 0; i < story.entries().size(); i++) {
      switch (story.entries().get(i).command()) {
        case Step.SetGossip it -> mode = it.mode();
        case Step.SetConsistency it -> consistency = it.consistency();
        case Command.StartOver(var next) when next != null -> {
          rule = next;
          bug = rule.supportsInjectedBugs() ? bug : InjectedBug.NONE;
          consistency = rule.supportsQuorums() ? consistency : Consistency.EVENTUAL;
        }
        case Command _ -> {}
      }
      var refusal = ClusterSettings.gossipRefusal(mode, rule, bug, consistency);
      if (refusal.isPresent()) {
        throw story.error(i, "step.impossible", refusal.get());
      }
    }
  }

  private static void require(Story story, Feature feature, Rule rule, String command)
      throws StoryException {
    if (!rule.supports(feature)) {
      throw unsuited(story, command, feature.reason().text());
    }
  }

  private static StoryException unsuited(Story story, String command, String reason) {
    int line = story.prose().setupLines().getOrDefault(command.split(" ", 2)[0], 0);
    return StoryException.of("story.unsuited", command, reason).orAtLine(line);
  }

  private static Optional<String> refusal(Command command, Rule rule) {
    return switch (command) {
      case Step.SetConsistency(var levels) when !levels.isEventual() && !rule.supportsQuorums() ->
          Optional.of(Feature.QUORUMS.reason().text());
      case Step.Read _ when !rule.isStateBasedCounter() ->
          Optional.of(Feature.QUORUMS.reason().text());
      case Step.Amnesia(boolean isOn) when isOn && !rule.isStateBasedCounter() ->
          Optional.of(Feature.INJECTED_BUGS.reason().text());
      case Step.OnDiscovery _ when !rule.supports(Feature.DISCOVERY) ->
          Optional.of(Feature.DISCOVERY.reason().text());
      case Step.SetClock _ when !rule.type().hasClocks() -> Optional.of(reason("refused.clocks"));
      case Command _ ->
          command.updates().stream()
              .flatMap(update -> ClusterSettings.updateRefusal(rule, update.operation()).stream())
              .findFirst();
    };
  }

  static String reason(String key) {
    return String.valueOf(CommandRefusal.because(key).getMessage());
  }

  /// Suggests how to send the node's latest update in place of its whole state.
  private static String insteadOfState(Step step, List<Command> earlier) {
    var node = step.nodes().getFirst();
    Step update = new Step.Update(node, Operation.of(1), null, null, null);
    for (var command : earlier) {
      if (command instanceof Step.Update it && it.node().equals(node)) {
        update = it;
      }
    }
    if (step instanceof Step.Send send) {
      return LookAhead.sending(update, send.message(), null).toString();
    }
    var arrival = ">" + step.nodes().getLast();
    var sent = LookAhead.sent(update);
    var unused = LookAhead.unusedMessage(earlier);
    return sent != null
        ? sent + arrival
        : LookAhead.sending(update, unused, null) + " " + unused + arrival;
  }
}
