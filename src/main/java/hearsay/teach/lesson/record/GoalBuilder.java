package hearsay.teach.lesson.record;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Command;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds a task's goal by comparing the snapshots before and after the recorded actions. The goal
/// covers only what the actions changed, so a student's unrelated actions do not matter.
final class GoalBuilder {
  /// The maximum number of nodes or links that a goal names. If there are more, the goal uses only
  /// their count.
  private static final int MAX_NAMED = 2;

  private final ClusterSnapshot before;
  private final ClusterSnapshot after;
  private final List<String> conditions = new ArrayList<>();

  private GoalBuilder(ClusterSnapshot before, ClusterSnapshot after) {
    this.before = before;
    this.after = after;
  }

  /// Returns a condition that the commands made true, or an empty string if nothing changed.
  static String of(Collection<Command> commands, ClusterSnapshot before, ClusterSnapshot after) {
    var goal = new GoalBuilder(before, after);
    goal.addTotal(commands);
    goal.addNodes();
    goal.addLinks();
    return String.join(" and ", goal.conditions);
  }

  private void addTotal(Collection<Command> commands) {
    var total = after.operations().value();
    if (!total.equals(before.operations().value())) {
      var signs =
          commands.stream()
              .flatMap(command -> amounts(command).stream())
              .map(Integer::signum)
              .collect(Collectors.toSet());
      var relation = signs.size() > 1 ? " = " : signs.contains(1) ? " >= " : " <= ";
      conditions.add("total" + relation + total);
    }
  }

  private static Collection<Integer> amounts(Command command) {
    return switch (command) {
      case Command.Operate(_, int amount) -> List.of(amount);
      case Command.Together(var amounts) -> amounts.values();
      case Command _ -> List.of();
    };
  }

  private void addNodes() {
    var started = without(running(after), running(before));
    var stopped = without(running(before), running(after));
    if (started.size() + stopped.size() > MAX_NAMED && started.size() != stopped.size()) {
      conditions.add("nodes = " + running(after).size());
    } else {
      NodeNames.sorted(started).forEach(node -> conditions.add("running(" + node + ")"));
      NodeNames.sorted(stopped).forEach(node -> conditions.add("not running(" + node + ")"));
    }
  }

  private static Set<String> running(ClusterSnapshot cluster) {
    return cluster.running().stream().map(NodeSnapshot::name).collect(Collectors.toSet());
  }

  private void addLinks() {
    var cut = without(cuts(after), cuts(before));
    var healed = without(cuts(before), cuts(after));
    if (cut.size() > MAX_NAMED && after.groups().size() != before.groups().size()) {
      conditions.add("groups = " + after.groups().size());
    } else if (!healed.isEmpty() && cuts(after).isEmpty()) {
      conditions.add("cuts = 0");
    } else if (cut.size() + healed.size() > 2 * MAX_NAMED && count(after) != count(before)) {
      conditions.add("cuts = " + count(after));
    } else {
      named(cut).forEach(conditions::add);
      named(healed).forEach(link -> conditions.add("not " + link));
    }
  }

  private static Set<Link> cuts(ClusterSnapshot cluster) {
    return Set.copyOf(cluster.cutLinks());
  }

  private static long count(ClusterSnapshot cluster) {
    return cuts(cluster).stream().map(Link::undirected).distinct().count();
  }

  private static List<String> named(Set<Link> links) {
    return links.stream()
        .filter(link -> !links.contains(link.reversed()) || link.equals(link.undirected()))
        .sorted(NodeNames.LINK_ORDER)
        .map(
            link ->
                "cut(%s%s%s)"
                    .formatted(
                        link.from(), links.contains(link.reversed()) ? ", " : "->", link.to()))
        .toList();
  }

  private static <T> Set<T> without(Set<T> all, Set<T> some) {
    var rest = new HashSet<>(all);
    rest.removeAll(some);
    return rest;
  }
}
