package hearsay.teach.lesson.record;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Replaces a command that lists many links with `split`, `isolate` or a cluster-wide command.
final class LinkCommandSimplifier {
  /// A command is simplified only if it affects more than this number of directed links.
  private static final int MANY = 2;

  private LinkCommandSimplifier() {}

  /// Returns the shortest equivalent command. `after` is the cluster state just after `command`.
  static Command simplify(Command command, ClusterSnapshot after) {
    return switch (command) {
      case Step.Cut(var links) when links.size() > MANY -> cut(command, links, after);
      case Step.Heal(var links)
          when links.size() > MANY && isOnEach(after, LinkFaults.NONE::equals) ->
          new Step.Heal(Set.of());
      case Step.Lose(double loss, var links)
          when links.size() > MANY
              && links.size() == after.links().size()
              && isOnEach(after, faults -> faults.loss() == loss) ->
          new Step.Lose(loss, Set.of());
      case Command _ -> command;
    };
  }

  private static boolean isOnEach(ClusterSnapshot cluster, Predicate<LinkFaults> what) {
    return cluster.links().values().stream().map(LinkSnapshot::faults).allMatch(what);
  }

  private static Command cut(Command command, Set<Link> links, ClusterSnapshot after) {
    var sides = sides(after);
    Predicate<Link> isWithinSide =
        link -> sides.stream().anyMatch(side -> side.containsAll(Set.of(link.from(), link.to())));
    if (sides.size() <= 1 || links.stream().anyMatch(isWithinSide)) {
      return command;
    }
    var alone = sides.stream().filter(side -> side.size() == 1).findFirst();
    return sides.size() == 2 && alone.isPresent()
        ? new Step.Isolate(alone.get().iterator().next())
        : new Step.Split(sides);
  }

  /// Returns the weakly connected components of the local nodes.
  private static List<Set<String>> sides(ClusterSnapshot cluster) {
    var sides = new ArrayList<Set<String>>();
    cluster.nodes().values().stream()
        .filter(node -> !node.isExternal())
        .map(NodeSnapshot::name)
        .forEach(node -> sides.add(new HashSet<>(Set.of(node))));
    for (var link : cluster.links().values()) {
      if (!link.faults().isSevered()) {
        join(sides, link.link());
      }
    }
    return sides;
  }

  @SuppressWarnings("ReferenceEquality") // tests for the same mutable set
  private static void join(List<Set<String>> sides, Link link) {
    var from = sides.stream().filter(side -> side.contains(link.from())).findFirst();
    var to = sides.stream().filter(side -> side.contains(link.to())).findFirst();
    if (from.isPresent() && to.isPresent() && from.get() != to.get()) {
      sides.remove(to.get());
      from.get().addAll(to.get());
    }
  }
}
