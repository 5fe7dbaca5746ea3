package hearsay.story;

import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/// Refuses a step that names a node which is not there, that erases the disk of a running node, or
/// after which a story has too many nodes.
final class NodeCheck {
  private NodeCheck() {}

  static void check(Story story, Mistakes mistakes) {
    var commands = story.sources().stream().map(Story.Source::written).toList();
    boolean hasRounds = story.opening().gossipMode().hasRounds();
    boolean isManual = story.opening().isManual();
    int total = story.opening().nodes();
    int named = total;
    var present = new HashSet<>(nodes(1, named));
    var crashed = new HashSet<String>();
    for (int i = 0; i < commands.size(); i++) {
      if (!(commands.get(i) instanceof Step step)) {
        named = Math.max(1, present.size());
        present = new HashSet<>(nodes(1, named));
        crashed.clear();
        continue;
      }
      for (var node : step.nodes()) {
        if (!present.contains(node)) {
          mistakes.add(story.error(i, "step.missing", node));
        }
      }
      switch (step) {
        case Step.Join(int count, _) -> {
          var rest = commands.subList(i, commands.size());
          int limit = Story.maxNodes(hasRounds || (!isManual && preparesRounds(rest)));
          total += count;
          if (total > limit) {
            mistakes.add(story.error(i, "step.crowded", limit));
          }
          present.addAll(nodes(named + 1, named + count));
          named += count;
        }
        case Step.Leave(var nodes) -> present.removeAll(nodes);
        case Step.Crash(var node) -> crashed.add(node);
        case Step.Restart _, Step.Reset _ -> crashed.removeAll(step.nodes());
        case Step.Erase(var node) -> {
          if (present.contains(node) && !crashed.contains(node)) {
            mistakes.add(story.error(i, "step.running", node));
          }
        }
        case Step.SetManual(boolean isOn) -> isManual = isOn;
        case Step.SetGossip(var mode) -> {
          hasRounds = mode.hasRounds();
          if (present.size() > Story.maxNodes(hasRounds)) {
            mistakes.add(story.error(i, "step.tree", Story.MAX_NODES, present.size()));
          }
        }
        case Step _ -> {}
      }
    }
  }

  /// Returns the number of nodes, including all that join.
  static int mostNodes(Story story) {
    return story.opening().nodes()
        + story.entries().stream()
            .mapToInt(it -> it.command() instanceof Step.Join(int count, _) ? count : 0)
            .sum();
  }

  /// Whether the commands only shape the cluster before they switch to rounds, as users of the
  /// window often do.
  private static boolean preparesRounds(List<Command> commands) {
    return commands.stream()
        .dropWhile(
            it -> it instanceof Step.Join || it instanceof Step.Leave || it instanceof Step.Rewire)
        .limit(1)
        .anyMatch(it -> it instanceof Step.SetGossip(var mode) && mode.hasRounds());
  }

  static List<String> nodes(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(it -> "n" + it).toList();
  }
}
