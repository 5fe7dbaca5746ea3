package hearsay.journal.event;

import static java.util.stream.Collectors.joining;

import hearsay.engine.crdt.Operation;
import hearsay.engine.fault.LinkFaults;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes the longer parts of the notation of steps.
final class StepNotation {
  private StepNotation() {}

  static String of(Step.Operate step) {
    var action =
        switch (step.operation()) {
          case Operation.Increment(long amount) -> "add " + amount;
          case Operation.Decrement(long amount) -> "subtract " + amount;
          case Operation.Add(var item) -> "add " + item.keyword();
          case Operation.Remove(var item) -> "remove " + item.keyword();
        };
    return action + " at " + step.node() + time(step.clockMillis());
  }

  static String of(Step.Together step) {
    return step.nodes().stream()
        .map(node -> node + " " + step.operations().get(node))
        .collect(joining(", ", "together ", time(step.clockMillis())));
  }

  private static String time(@Nullable Long millis) {
    return millis == null ? "" : " @" + millis;
  }

  static String of(Step.SetFaults step) {
    return step.groups().stream()
        .map(it -> (it.links().isEmpty() ? "everywhere" : of(it.links())) + " " + of(it.faults()))
        .collect(joining(" | ", "faults ", ""));
  }

  private static String of(LinkFaults faults) {
    var parts = new ArrayList<String>();
    if (faults.isSevered()) {
      parts.add("cut");
    }
    if (faults.latencyNanos() > 0) {
      parts.add("latency " + plain(BigDecimal.valueOf(faults.latencyNanos(), 6)) + " ms");
    }
    if (faults.jitterNanos() > 0) {
      parts.add("jitter " + plain(BigDecimal.valueOf(faults.jitterNanos(), 6)) + " ms");
    }
    if (faults.loss() > 0) {
      parts.add("loss " + percent(faults.loss()));
    }
    if (faults.duplication() > 0) {
      parts.add("duplication " + percent(faults.duplication()));
    }
    if (faults.reordering() > 0) {
      parts.add("reordering " + percent(faults.reordering()));
    }
    return parts.isEmpty() ? "none" : String.join(" ", parts);
  }

  static String of(Step.SetClock step) {
    long millis = Math.abs(step.offsetMillis());
    var span =
        millis % 60_000 == 0
            ? millis / 60_000 + " min"
            : plain(BigDecimal.valueOf(millis, 3)) + " s";
    return "clock "
        + step.node()
        + " "
        + (millis == 0 ? "correct" : span + (step.offsetMillis() > 0 ? " fast" : " slow"));
  }

  static String of(Set<Link> links) {
    return links.stream()
        .filter(link -> !links.contains(link.reversed()) || isForward(link))
        .sorted(NodeNames.LINK_ORDER)
        .map(link -> link.from() + (links.contains(link.reversed()) ? "-" : "->") + link.to())
        .collect(joining(", "));
  }

  private static boolean isForward(Link link) {
    return NodeNames.ORDER.compare(link.from(), link.to()) <= 0;
  }

  static String percent(double probability) {
    return plain(BigDecimal.valueOf(probability).movePointRight(2)) + " %";
  }

  private static String plain(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }

  /// Groups links by their faults, in the order of each group's first link.
  static List<Step.SetFaults.Group> grouped(Map<Link, LinkFaults> faults) {
    var groups = new LinkedHashMap<LinkFaults, Set<Link>>();
    faults.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(NodeNames.LINK_ORDER))
        .forEach(
            it -> groups.computeIfAbsent(it.getValue(), _ -> new HashSet<>()).add(it.getKey()));
    return groups.entrySet().stream()
        .map(it -> new Step.SetFaults.Group(it.getValue(), it.getKey()))
        .toList();
  }

  static List<String> nodes(Step step) {
    return switch (step) {
      case Step.Operate it -> List.of(it.node());
      case Step.Together it -> NodeNames.sorted(it.operations().keySet());
      case Step.Update it -> List.of(it.node());
      case Step.Send it -> List.of(it.node());
      case Step.Local it -> List.of(it.node());
      case Step.OnMessage it -> List.of(it.to());
      case Step.DeliverCopy it -> List.of(it.to());
      case Step.Merge it -> List.of(it.from(), it.to());
      case Step.Intercept it -> ends(Set.of(it.link()));
      case Step.Read(var node) -> List.of(node);
      case Step.Round(var node) -> node == null ? List.of() : List.of(node);
      case Step.Cut(var links) -> ends(links);
      case Step.Split(var groups, _) -> groups.stream().flatMap(Set::stream).toList();
      case Step.Isolate(var node) -> List.of(node);
      case Step.Heal(var links) -> ends(links);
      case Step.Lose it -> ends(it.links());
      case Step.SetFaults(var groups) ->
          ends(groups.stream().flatMap(it -> it.links().stream()).toList());
      case Step.Crash(var node) -> List.of(node);
      case Step.Restart(var node) -> List.of(node);
      case Step.Erase(var node) -> List.of(node);
      case Step.Reset(var node) -> List.of(node);
      case Step.Join it -> Objects.requireNonNullElse(it.added(), List.of());
      case Step.Leave it -> it.nodes();
      case Step.SetClock it -> List.of(it.node());
      case Step.Rewire _,
          Step.OnDiscovery _,
          Step.OnTime _,
          Step.Timeout _,
          Step.SetConsistency _,
          Step.Amnesia _,
          Step.SetGossip _,
          Step.SetManual _ ->
          List.of();
    };
  }

  private static List<String> ends(Collection<Link> links) {
    return NodeNames.sorted(
        links.stream().flatMap(link -> Stream.of(link.from(), link.to())).distinct().toList());
  }
}
