package hearsay.teach.lesson.record;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
    var updates = commands.stream().flatMap(command -> command.updates().stream()).toList();
    switch (after.rule().type()) {
      case PN, VERSIONED, CUSTOM_COUNTER -> goal.addTotal(updates);
      case CART -> goal.addItems(updates);
    }
    goal.addNodes();
    goal.addLinks();
    return String.join(" and ", goal.conditions);
  }

  private void addTotal(List<Step.Operate> updates) {
    var total = after.operations().value();
    if (!total.equals(before.operations().value())) {
      var signs =
          updates.stream()
              .map(update -> update.operation().tally().decrements() == 0 ? 1 : -1)
              .collect(Collectors.toSet());
      var relation = signs.size() > 1 ? " = " : signs.contains(1) ? " >= " : " <= ";
      conditions.add("total" + relation + total);
    }
  }

  /// Requires each writer's updates, and those of their effects that were still visible at the end.
  private void addItems(List<Step.Operate> updates) {
    var end = new Snapshots(after, Map.of());
    var all = new LinkedHashSet<String>();
    for (var update : updates) {
      long made =
          PnOperations.byNode(after.operations().acknowledged())
              .getOrDefault(update.node(), Tally.ZERO)
              .increments();
      all.add("clicks(" + update.node() + ") >= " + made);
      if (update.operation() instanceof Operation.OnCart edit) {
        var effect =
            "%shas(%s, %s)"
                .formatted(
                    edit instanceof Operation.Remove ? "not " : "",
                    update.node(),
                    edit.item().keyword());
        if (Expression.parse(effect).holds(end)) {
          all.add(effect);
        }
      }
    }
    conditions.addAll(all);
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
        .map(link ->
            "cut(%s%s%s)"
                .formatted(link.from(), links.contains(link.reversed()) ? ", " : "->", link.to()))
        .toList();
  }

  private static <T> Set<T> without(Set<T> all, Set<T> some) {
    var rest = new HashSet<>(all);
    rest.removeAll(some);
    return rest;
  }
}
