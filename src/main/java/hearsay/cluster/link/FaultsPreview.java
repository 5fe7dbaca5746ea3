package hearsay.cluster.link;

import hearsay.base.text.Texts;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.FaultText;
import hearsay.journal.text.SideNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// User-facing description of a change to link faults, computed before the change is applied.
///
/// @param caption the name of the change, or an empty string if the change has no effect
public record FaultsPreview(String caption, List<String> lines) {
  private static final Texts TEXTS = Texts.of(FaultsPreview.class);

  public FaultsPreview {
    lines = List.copyOf(lines);
  }

  /// Describes the effect of the requested faults, ignoring links that the cluster does not have.
  public static FaultsPreview of(ClusterSnapshot now, Map<Link, LinkFaults> wanted) {
    // The order is that in which the change is applied, because it determines group letters.
    var changes =
        now.links().keySet().stream()
            .filter(wanted::containsKey)
            .map(link ->
                new Change(
                    link,
                    before(now, link),
                    link.supportedFaults(Objects.requireNonNull(wanted.get(link)))))
            .filter(change -> !change.before().equals(change.after()))
            .sorted(
                Comparator.comparing((Change it) -> !it.after().isSevered())
                    .thenComparing(Change::link, NodeNames.LINK_ORDER))
            .toList();
    var preview =
        changes.isEmpty()
            ? new FaultsPreview("", List.of(TEXTS.get("preview.nothing")))
            : of(now, changes, wanted.size());
    var lines = new ArrayList<>(preview.lines);
    if (wanted.entrySet().stream()
        .anyMatch(it -> !it.getKey().supportedFaults(it.getValue()).equals(it.getValue()))) {
      lines.add(TEXTS.get("effect.foreign"));
    }
    return new FaultsPreview(preview.caption, lines);
  }

  private static FaultsPreview of(ClusterSnapshot now, List<Change> changes, int links) {
    var where = where(changes.stream().map(Change::link).collect(Collectors.toSet()));
    var lines = new ArrayList<String>();
    var all =
        changes.size() < links && changes.size() > 2
            ? TEXTS.get("preview.of", changes.size(), links)
            : where;
    lines.add(TEXTS.get("preview", all, String.join(", ", differences(changes, now.clockRate()))));
    lines.addAll(effects(changes));
    addLost(now, changes, lines);
    addGroups(now, changes, lines);
    return new FaultsPreview(TEXTS.get("preview", where, text(changes, now.clockRate())), lines);
  }

  private record Change(Link link, LinkFaults before, LinkFaults after) {}

  private static LinkFaults before(ClusterSnapshot now, Link link) {
    return now.link(link).orElseThrow().faults();
  }

  /// Names a set of links, for example "n1→n2", "n1–n2", "10 links" or "3 directions".
  private static String where(Set<Link> links) {
    var one = links.iterator().next();
    var areBothWays = links.stream().allMatch(link -> links.contains(link.reversed()));
    if (areBothWays) {
      return links.size() == 2
          ? NodeNames.undirected(one)
          : TEXTS.get("preview.links", links.size() / 2);
    }
    return links.size() == 1 ? one.toString() : TEXTS.get("preview.directions", links.size());
  }

  private static String text(List<Change> changes, double rate) {
    var after = changes.stream().map(Change::after).distinct().toList();
    return after.size() == 1
        ? FaultText.of(after.getFirst(), rate)
        : String.join(", ", differences(changes, rate));
  }

  /// Describes each changed setting, for example "latency 0 → 200 ms".
  private static List<String> differences(List<Change> changes, double rate) {
    var found = new ArrayList<String>();
    add(found, changes, "preview.change", FaultsPreview::cutStateText);
    add(
        found,
        changes,
        "preview.latency",
        faults -> FaultText.duration(faults.latencyNanos(), rate));
    add(found, changes, "preview.jitter", faults -> FaultText.duration(faults.jitterNanos(), rate));
    add(found, changes, "preview.loss", faults -> FaultText.percent(faults.loss()));
    add(found, changes, "preview.duplication", faults -> FaultText.percent(faults.duplication()));
    add(found, changes, "preview.reordering", faults -> FaultText.percent(faults.reordering()));
    return found;
  }

  private static void add(
      List<String> found, List<Change> changes, String key, Function<LinkFaults, String> value) {
    var differing =
        changes.stream()
            .filter(change -> !value.apply(change.before()).equals(value.apply(change.after())))
            .toList();
    if (!differing.isEmpty()) {
      found.add(
          TEXTS.get(
              key,
              common(differing.stream().map(change -> value.apply(change.before())).toList()),
              common(differing.stream().map(change -> value.apply(change.after())).toList())));
    }
  }

  private static String cutStateText(LinkFaults faults) {
    return TEXTS.get(faults.isSevered() ? "preview.cut" : "preview.open");
  }

  private static String common(Collection<String> values) {
    return values.stream().distinct().count() == 1
        ? values.iterator().next()
        : TEXTS.get("preview.various");
  }

  private static List<String> effects(List<Change> changes) {
    var effects = new ArrayList<String>();
    if (changes.stream().anyMatch(it -> it.after().isSevered() && !it.before().isSevered())) {
      effects.add(TEXTS.get("effect.cut"));
    }
    addEffect(effects, changes, "effect.lost", LinkFaults::loss);
    addEffect(effects, changes, "effect.doubled", LinkFaults::duplication);
    addEffect(effects, changes, "effect.overtaken", LinkFaults::reordering);
    return effects;
  }

  private static void addEffect(
      List<String> effects, List<Change> changes, String key, Function<LinkFaults, Double> chance) {
    changes.stream()
        .filter(change -> !change.after().isSevered())
        .filter(change -> !chance.apply(change.before()).equals(chance.apply(change.after())))
        .map(change -> chance.apply(change.after()))
        .filter(probability -> probability > 0)
        .max(Double::compare)
        .ifPresent(strongest -> effects.add(TEXTS.get(key, FaultText.share(strongest))));
  }

  private static void addLost(ClusterSnapshot now, List<Change> changes, List<String> lines) {
    var cut =
        changes.stream()
            .filter(change -> change.after().isSevered())
            .map(Change::link)
            .collect(Collectors.toSet());
    var lost =
        now.flights().values().stream().filter(flight -> cut.contains(flight.link())).count();
    if (lost > 0) {
      lines.add(TEXTS.get("effect.frames", lost));
    }
  }

  private static void addGroups(ClusterSnapshot now, List<Change> changes, List<String> lines) {
    var after =
        ClusterFold.apply(
            now,
            changes.stream()
                .filter(change -> change.before().isPassable() != change.after().isPassable())
                .map(change -> new JournalEvent.LinkFaultsChanged(change.link(), change.after()))
                .map(event -> new JournalEntry(now.position(), now.atNanos(), 0, event))
                .toList());
    if (!after.groups().equals(now.groups())) {
      lines.add(
          after.groups().size() == 1 ? TEXTS.get("groups.one") : TEXTS.get("groups", text(after)));
    }
  }

  /// Describes the sides of a partition, for example "A: n1, n2 | B: n3 (hears A)".
  private static String text(ClusterSnapshot snapshot) {
    return snapshot.groups().stream()
        .map(group -> {
          var heard = String.join(", ", SideNames.heardBy(snapshot, group));
          return TEXTS.get(
              heard.isEmpty() ? "group" : "group.hears",
              SideNames.brief(snapshot, group),
              NodeNames.list(group.members()),
              heard);
        })
        .collect(Collectors.joining(" | "));
  }
}
