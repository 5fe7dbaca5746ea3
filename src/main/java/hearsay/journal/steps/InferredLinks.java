package hearsay.journal.steps;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Follows the links for [InferredSteps], and names the step that has changed some of them.
final class InferredLinks {
  /// A step on at most this many directed links is named by its links.
  private static final int FEW = 2;

  private Set<Link> links;
  private final Map<Link, LinkFaults> faulty = new HashMap<>();

  /// The links that the current step has changed, with their earlier faults.
  private final Map<Link, LinkFaults> before = new HashMap<>();

  /// A change of the topology is followed at once by the faults with which its new links begin.
  private Set<Link> linksBeforeRelink = Set.of();

  private long relinkEnd = -1;

  InferredLinks(ClusterSnapshot base) {
    links = base.links().keySet();
    base.links().forEach((link, its) -> set(link, its.faults()));
  }

  Set<Link> all() {
    return links;
  }

  LinkFaults faults(Link link) {
    return faulty.getOrDefault(link, LinkFaults.NONE);
  }

  boolean isOpen(Link link) {
    return links.contains(link) && !faults(link).isSevered();
  }

  void set(Link link, LinkFaults faults) {
    faulty.compute(link, (_, _) -> faults.equals(LinkFaults.NONE) ? null : faults);
  }

  void rewire(Set<Link> next, long position) {
    faulty.keySet().removeIf(link -> links.contains(link) && !next.contains(link));
    linksBeforeRelink = links;
    relinkEnd = position + 1;
    links = next;
  }

  /// Call it for every change of faults, in order.
  boolean isPartOfRelink(Link link, long position) {
    boolean isPart =
        position == relinkEnd
            && !linksBeforeRelink.isEmpty()
            && !linksBeforeRelink.contains(link)
            && !faulty.containsKey(link);
    relinkEnd += isPart ? 1 : 0;
    return isPart;
  }

  /// Whether a step is under way that has not changed this link yet.
  boolean canAdd(Link link) {
    return !before.isEmpty() && !before.containsKey(link);
  }

  /// Adds a link to the current step. Call it before [#set].
  void add(Link link) {
    before.put(link, faults(link));
  }

  /// Returns the current step, if there is one, and ends it.
  Optional<Step> finishStep() {
    if (before.isEmpty()) {
      return Optional.empty();
    }
    var step = name(Set.copyOf(before.keySet()));
    before.clear();
    return Optional.of(step);
  }

  private Step name(Set<Link> changed) {
    boolean isMany = changed.size() > FEW;
    var some = faults(changed.iterator().next());
    if (isEach(faults -> faults.withSevered(true))) {
      return isMany ? partition(changed) : new Step.Cut(changed);
    }
    if (isEach(_ -> LinkFaults.NONE)) {
      return new Step.Heal(isMany && faulty.isEmpty() ? Set.of() : changed);
    }
    var named = isMany && changed.equals(links) ? Set.<Link>of() : changed;
    if (isEach(faults -> faults.withLoss(some.loss()))) {
      return new Step.Lose(some.loss(), named);
    }
    return isEach(_ -> some)
        ? new Step.SetFaults(List.of(new Step.SetFaults.Group(named, some)))
        : Step.SetFaults.of(changed.stream().collect(Collectors.toMap(it -> it, this::faults)));
  }

  private boolean isEach(UnaryOperator<LinkFaults> change) {
    return before.entrySet().stream()
        .allMatch(it -> change.apply(it.getValue()).equals(faults(it.getKey())));
  }

  private Step partition(Set<Link> cut) {
    var sideOf = sides();
    if (cut.stream().anyMatch(it -> sideOf.getOrDefault(it.from(), Set.of()).contains(it.to()))) {
      return new Step.Cut(cut);
    }
    var some = cut.iterator().next();
    for (var node : List.of(some.from(), some.to())) {
      if (Set.of(node).equals(sideOf.get(node))
          && cut.stream().allMatch(it -> it.from().equals(node) || it.to().equals(node))) {
        return new Step.Isolate(node);
      }
    }
    var sides = NodeNames.sorted(sideOf.keySet()).stream().map(sideOf::get).distinct().toList();
    return sides.size() > 1 && links.containsAll(cut) ? new Step.Split(sides) : new Step.Cut(cut);
  }

  /// Returns each node's weakly connected component.
  private Map<String, Set<String>> sides() {
    var neighbours = new HashMap<String, List<String>>();
    for (var link : links) {
      for (var it : List.of(link, link.reversed())) {
        var others = neighbours.computeIfAbsent(it.from(), _ -> new ArrayList<>());
        if (!faults(link).isSevered()) {
          others.add(it.to());
        }
      }
    }
    var sideOf = new HashMap<String, Set<String>>();
    for (var first : neighbours.keySet()) {
      var side = new HashSet<String>();
      for (var open = new ArrayDeque<>(List.of(first)); !open.isEmpty(); ) {
        var node = open.remove();
        if (sideOf.putIfAbsent(node, side) == null) {
          side.add(node);
          open.addAll(neighbours.getOrDefault(node, List.of()));
        }
      }
    }
    return sideOf;
  }
}
