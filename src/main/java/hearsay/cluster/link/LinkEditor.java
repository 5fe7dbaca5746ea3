package hearsay.cluster.link;

import hearsay.cluster.settings.CommandLock;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Commands that change link faults or messages in flight. Thread-safe.
public final class LinkEditor {
  private final CommandLock commands;
  private final LinkTable links;

  /// The links of earlier topologies since the last edit. Such a link returns as it was, so that
  /// switching back to a topology restores it exactly.
  private final Set<Link> earlier = new HashSet<>();

  private volatile boolean keepsPartitions = true;

  /// Creates an editor with its own lock, for a cluster in which nothing else changes link faults.
  public LinkEditor(LinkTable links) {
    this(new CommandLock(() -> {}), links);
  }

  public LinkEditor(CommandLock commands, LinkTable links) {
    this.commands = commands;
    this.links = links;
  }

  /// Takes over the links of the earlier topologies of a run that this cluster continues.
  public void continueAfter(Set<Link> earlierLinks) {
    earlier.addAll(earlierLinks);
  }

  /// Gives new links no faults, as in a simulation, even if they bridge a partition.
  public void letNewLinksBridge() {
    keepsPartitions = false;
  }

  /// Returns the cuts that the new links of topology `next` need so that they bridge no partition.
  /// The caller must apply them.
  public Map<Link, LinkFaults> extendPartition(Set<Link> next, Predicate<String> isRunning) {
    return commands.call(() ->
        keepsPartitions && !links.faultyLinks().isEmpty() ? extend(next, isRunning) : Map.of());
  }

  private Map<Link, LinkFaults> extend(Set<Link> next, Predicate<String> isRunning) {
    var local =
        links.links().stream()
            .filter(link -> !NodeNames.isAddress(link.from()) && !NodeNames.isAddress(link.to()))
            .toList();
    if (local.isEmpty()) {
      return Map.of();
    }
    earlier.addAll(local);
    var sides = new Sides(local, link -> links.faults(link).isPassable());
    sides.admit(next, isRunning);
    var dormant = links.dormant();
    return each(
        next.stream()
            .filter(link -> !earlier.contains(link) && sides.crossing(link).isPresent())
            .toList(),
        link -> dormant.getOrDefault(link, LinkFaults.NONE).withSevered(true));
  }

  /// Sets the faults of directed links. The sockets of cut links are closed before this method
  /// returns. Healed links reconnect immediately.
  public void setFaults(Map<Link, LinkFaults> faults) {
    commands.run(() -> set(faults));
  }

  private void set(Map<Link, LinkFaults> after) {
    links.require(after);
    // The order determines the letters of a partition's sides, unless a split does.
    var changed = new TreeMap<Link, LinkFaults>(NodeNames.LINK_ORDER);
    after.forEach((link, wanted) -> {
      var faults = link.supportedFaults(wanted);
      if (!links.faults(link).equals(faults)) {
        changed.put(link, faults);
      }
    });
    if (!changed.isEmpty()) {
      // An edit also clears the faults of links outside the topology.
      earlier.clear();
      links.dormant().keySet().forEach(link -> links.setDormant(link, LinkFaults.NONE));
      links.apply(changed);
    }
  }

  /// Cuts the directed links and keeps their other faults.
  public void sever(Set<Link> severed) {
    commands.run(() -> set(each(severed, link -> links.faults(link).withSevered(true))));
  }

  /// Clears all faults of the directed links.
  public void heal(Set<Link> healed) {
    commands.run(() -> set(each(healed, link -> LinkFaults.NONE)));
  }

  public void healAll() {
    commands.run(() -> set(each(links.faultyLinks(), link -> LinkFaults.NONE)));
  }

  /// Throws [IllegalArgumentException], with a message for the user, if there is no such node.
  public void requireNode(String node) {
    links.requireNode(node);
  }

  /// Cuts every link between different groups of local or external nodes, including links that
  /// external nodes could open later. Nodes that are not in `groups` form one additional group. If
  /// there are none, external nodes that come later belong to the last group.
  public void partition(List<Set<String>> groups) {
    groups.forEach(group -> group.forEach(links::requireNode));
    commands.run(() -> {
      var named = groups.stream().flatMap(Set::stream).collect(Collectors.toSet());
      boolean isComplete = links.links().stream().allMatch(it -> named.contains(it.from()));
      var crossing = Partitions.crossing(groups);
      if (isComplete && groups.size() > 1) {
        crossing = Partitions.crossing(groups.subList(0, groups.size() - 1));
      }
      var all = new HashSet<>(links.links().stream().filter(crossing).toList());
      all.addAll(links.addPotentialLinks(crossing));
      set(each(all, link -> links.faults(link).withSevered(true)));
    });
  }

  private static Map<Link, LinkFaults> each(
      Collection<Link> links, Function<Link, LinkFaults> faults) {
    return links.stream().collect(Collectors.toMap(link -> link, faults));
  }

  /// Drops a message in flight to a local node. Returns false if it is no longer in flight.
  public boolean dropFrame(FrameKey frame) {
    return onFrame(frame, HeldFrame::drop);
  }

  /// Duplicates a delayed message. Returns false if it is no longer in flight.
  public boolean duplicateFrame(FrameKey frame) {
    return onFrame(frame, held -> held.copy().isPresent());
  }

  private boolean onFrame(FrameKey key, Predicate<HeldFrame> action) {
    var id = new FrameId(key.connection(), key.ordinal(), key.copy());
    return commands.call(() -> links.held(id).filter(action).isPresent());
  }
}
