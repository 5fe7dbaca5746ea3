package hearsay.cluster.link;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import hearsay.cluster.member.Member;
import hearsay.cluster.member.Members;
import hearsay.cluster.member.ResumePoint;
import hearsay.cluster.observe.ExternalNodes;
import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Manages the links and link faults of an in-process cluster. Changing a link requires the
/// `CommandLock`; [#links], [#faults] and [#passable] are thread-safe.
///
/// When a link to an external node is cut, only the local node enforces the cut. The journal shows
/// a link as cut only while its sockets are closed, so no message appears to cross a cut link.
public final class LinkControl implements LinkTable {
  private final Members members;
  private final ExternalNodes externalNodes;
  private final Journal journal;
  private final Map<Link, LinkFaults> faulty = new ConcurrentHashMap<>();

  /// The faults of links removed by a topology change, kept until the user edits any fault.
  private final Map<Link, LinkFaults> dormant = new ConcurrentHashMap<>();

  private volatile Set<Link> links = Set.of();
  private volatile Map<String, Set<String>> neighbours = Map.of();

  /// The external and local nodes for which [ExternalLinkPolicy] last selected links.
  private List<Object> lastChosenFor = List.of();

  public LinkControl(Members members, Journal journal) {
    this.members = members;
    this.externalNodes = members.externalNodes();
    this.journal = journal;
  }

  @Override
  public Set<Link> links() {
    var all = externalNodes.links();
    all.addAll(links);
    return all;
  }

  /// Returns the directed links between local nodes.
  public Set<Link> topology() {
    return links;
  }

  @Override
  public LinkFaults faults(Link link) {
    return faulty.getOrDefault(link, LinkFaults.NONE);
  }

  public Set<String> neighbours(String node) {
    return neighbours.getOrDefault(node, Set.of());
  }

  @Override
  public void requireNode(String name) {
    if (addressOf(name).isEmpty()) {
      throw CommandRefusal.noNode(name);
    }
  }

  /// Sets the cluster's links without notifying any node.
  public void install(Set<Link> first) {
    links = Set.copyOf(first);
    neighbours = index(links);
  }

  /// Takes over the links and faults of a run before its nodes start, without journalling them.
  public void resume(ResumePoint point, Map<String, Members.Prepared> nodes) {
    var snapshot = point.snapshot();
    install(snapshot.links().keySet().stream().filter(point::isLocal).collect(toSet()));
    dormant.putAll(point.past().dormantFaults());
    var addresses = new HashMap<String, PeerAddress>();
    nodes.forEach((name, node) -> addresses.put(name, node.address()));
    for (var node : snapshot.nodes().values()) {
      var address = node.address();
      if (node.isExternal() && address != null) {
        var linked =
            nodes.keySet().stream()
                .filter(own -> snapshot.link(new Link(own, node.name())).isPresent())
                .toList();
        externalNodes.expect(address, linked, System.nanoTime());
        addresses.put(node.name(), address);
      }
    }
    for (var each : snapshot.links().values()) {
      var link = each.link();
      var from = addresses.get(link.from());
      var to = addresses.get(link.to());
      if (from != null && to != null && !each.faults().equals(LinkFaults.NONE)) {
        faulty.put(link, each.faults());
        Optional.ofNullable(nodes.get(link.to()))
            .ifPresent(node -> node.transport().setIncomingFaults(from, each.faults()));
        Optional.ofNullable(nodes.get(link.from()))
            .ifPresent(node -> node.transport().setOutgoingFaults(to, each.faults()));
      }
    }
  }

  /// Replaces the cluster's links and notifies the affected nodes. A link keeps its faults, even if
  /// it is removed and later restored.
  ///
  /// @param isUnknown whether a new link's source learns of its target only when that restarts
  public void rewire(String topology, Set<Link> next, Predicate<Link> isUnknown) {
    // Sorted, because the order of an immutable set varies between JVMs.
    var removed = difference(links, next).stream().sorted(NodeNames.LINK_ORDER).toList();
    var added = difference(next, links);
    var events =
        new ArrayList<JournalEvent>(List.of(new JournalEvent.TopologyChanged(topology, next)));
    for (var link : added) {
      var was = dormant.remove(link);
      if (was != null) {
        faulty.put(link, was);
        events.add(new JournalEvent.LinkFaultsChanged(link, was));
      }
    }
    journal.appendTogether(events); // so that no view shows a new cut link as open
    install(next);
    for (var link : removed) {
      var was = faulty.remove(link);
      if (was != null) {
        dormant.put(link, was);
      }
      sever(link);
      offer(link.from(), new Event.PeersForgotten(addresses(Set.of(link.to()))));
    }
    removed.forEach(this::awaitSevered);
    added.forEach(link -> setIncoming(link, faults(link)));
    added.forEach(link -> setOutgoing(link, faults(link)));
    // Announce all new peers together, so that a node can choose which ones to contact first.
    added.stream()
        .filter(isUnknown.negate())
        .collect(groupingBy(Link::from, LinkedHashMap::new, mapping(Link::to, toList())))
        .forEach((node, peers) -> offer(node, new Event.PeersLearned(addresses(peers))));
    added.forEach(this::notifyOpened);
  }

  /// Reinstalls the link faults on the transport of a restarting node.
  public void prepare(Members.Prepared prepared) {
    for (var link : faulty.keySet()) {
      if (link.to().equals(prepared.name())) {
        addressOf(link.from())
            .ifPresent(from -> prepared.transport().setIncomingFaults(from, faults(link)));
      }
      if (link.from().equals(prepared.name())) {
        addressOf(link.to())
            .ifPresent(to -> prepared.transport().setOutgoingFaults(to, faults(link)));
      }
    }
  }

  /// Gives a restarted node its peers, and announces its links. Needs no `CommandLock`.
  public void link(Member restarted) {
    members.startups().linked(restarted.address());
    restarted.offer(new Event.PeersLearned(neighbourAddresses(restarted.name())));
    announceLinks(restarted.name());
  }

  /// Notifies the node and its neighbours that their links are open. Cut links are skipped.
  public void announceLinks(String node) {
    for (var neighbour : neighbours(node)) {
      offer(neighbour, new Event.PeersLearned(addresses(Set.of(node))));
      notifyOpened(new Link(neighbour, node));
      notifyOpened(new Link(node, neighbour));
    }
  }

  /// Links newly discovered external nodes, and removes external nodes that have left.
  public void refreshExternal(long realNanos) {
    externalNodes.removeDeparted(realNanos, link -> faults(link).isSevered()).forEach(this::forget);
    var chosenFor = List.<Object>of(externalNodes.listed(), members.linkable());
    if (!chosenFor.equals(lastChosenFor)) {
      lastChosenFor = chosenFor;
      var externals = externalNodes.listed();
      for (var external : externals) {
        ExternalLinkPolicy.select(external, members.host(), members.linkable(), externals.size())
            .forEach(own -> externalNodes.attach(own, external));
      }
    }
    for (var newLink : externalNodes.takeNewLinks()) {
      offer(newLink.local(), new Event.PeersLearned(List.of(newLink.external())));
      offer(newLink.local(), new Event.LinkOpened(newLink.external()));
    }
  }

  @Override
  public Set<Link> addPotentialLinks(Predicate<Link> kind) {
    return externalNodes.addPotentialLinks(members.linkable(), kind);
  }

  public void removeExternal(String node) {
    var outgoing = externalNodes.links().stream().filter(link -> link.to().equals(node)).toList();
    outgoing.forEach(this::sever);
    outgoing.forEach(outgoingLink -> sever(outgoingLink.reversed()));
    outgoing.forEach(this::awaitSevered);
    externalNodes.address(node).flatMap(externalNodes::remove).ifPresent(this::forget);
  }

  /// Removes a departed external node and clears its faults, so that it can rejoin.
  private void forget(ExternalNodes.Departure departure) {
    for (var own : departure.neighbours()) {
      var out = new Link(own, departure.external().toString());
      faulty.remove(out);
      faulty.remove(out.reversed());
      members
          .find(own)
          .filter(Member::isRunning)
          .ifPresent(member -> {
            member.offer(new Event.PeersForgotten(List.of(departure.external())));
            member.transport().setOutgoingFaults(departure.external(), LinkFaults.NONE);
            member.transport().setIncomingFaults(departure.external(), LinkFaults.NONE);
          });
    }
  }

  @Override
  public Optional<HeldFrame> held(FrameId id) {
    for (var member : members.all()) {
      var held = member.transport().held(id);
      if (held.isPresent()) {
        return held;
      }
    }
    return Optional.empty();
  }

  @Override
  public List<Link> faultyLinks() {
    return List.copyOf(faulty.keySet());
  }

  @Override
  public Map<Link, LinkFaults> dormant() {
    return Map.copyOf(dormant);
  }

  @Override
  public void setDormant(Link link, LinkFaults faults) {
    dormant.compute(link, (_, _) -> faults.equals(LinkFaults.NONE) ? null : faults);
  }

  /// Returns the topology's links that are neither cut nor dropping every message.
  public Stream<Link> passable() {
    return links.stream().filter(link -> faults(link).isPassable());
  }

  /// Returns the addresses of a node's local and external neighbours.
  private List<PeerAddress> neighbourAddresses(String node) {
    var all = new ArrayList<>(addresses(neighbours(node)));
    all.addAll(externalNodes.neighbours(node));
    return all;
  }

  public int openSockets(Link link) {
    requireNode(link.from());
    requireNode(link.to());
    return openSockets(link.from(), link.to(), Transport.Direction.OUTGOING)
        + openSockets(link.to(), link.from(), Transport.Direction.INCOMING);
  }

  private int openSockets(String near, String far, Transport.Direction direction) {
    var member = members.find(near);
    var address = addressOf(far);
    return member.isPresent() && address.isPresent()
        ? member.get().transport().openConnections(address.get(), direction)
        : 0;
  }

  /// Sets link faults. All cuts are applied before any link is healed. A link is healed at the
  /// receiver first, because the sender may transmit as soon as its own end is healed.
  @Override
  public void apply(Map<Link, LinkFaults> target) {

    var cut = filter(target, LinkFaults::isSevered);
    var open = filter(target, faults -> !faults.isSevered());
    cut.keySet().forEach(this::sever);
    cut.keySet().forEach(this::awaitSevered);
    var events = new ArrayList<JournalEvent>();
    cut.forEach((link, faults) -> events.add(recordFaults(link, faults)));
    open.forEach((link, faults) -> events.add(recordFaults(link, faults)));
    journal.appendTogether(events); // so that no view shows half a partition
    open.forEach(this::setIncoming);
    open.forEach(this::setOutgoing);
  }

  private JournalEvent recordFaults(Link link, LinkFaults faults) {
    if (faults.equals(LinkFaults.NONE)) {
      faulty.remove(link);
    } else {
      faulty.put(link, faults);
    }
    return new JournalEvent.LinkFaultsChanged(link, faults);
  }

  private void sever(Link link) {
    setOutgoing(link, LinkFaults.SEVERED);
    setIncoming(link, LinkFaults.SEVERED);
    members.waitingMessages().loseAll(link);
  }

  /// Waits for a cut link's sockets to close. Waiting is separate from [#sever] so that several
  /// links can close in parallel.
  private void awaitSevered(Link link) {
    atNearEnd(link, (from, to) -> from.transport().awaitBlocked(to));
  }

  private void setOutgoing(Link link, LinkFaults faults) {
    atNearEnd(link, (from, to) -> from.transport().setOutgoingFaults(to, faults));
  }

  private void setIncoming(Link link, LinkFaults faults) {
    atNearEnd(link.reversed(), (to, from) -> to.transport().setIncomingFaults(from, faults));
  }

  private void notifyOpened(Link link) {
    if (!faults(link).isSevered() && !members.speaksFirst(link.to())) {
      atNearEnd(link, (from, to) -> from.offer(new Event.LinkOpened(to)));
    }
  }

  private void offer(String node, Event event) {
    members.find(node).ifPresent(member -> member.offer(event));
  }

  private void atNearEnd(Link link, BiConsumer<Member, PeerAddress> action) {
    var near = members.find(link.from());
    var far = addressOf(link.to());
    if (near.isPresent() && far.isPresent() && near.get().isRunning()) {
      action.accept(near.get(), far.get());
    }
  }

  private Optional<PeerAddress> addressOf(String node) {
    return members.find(node).map(Member::address).or(() -> externalNodes.address(node));
  }

  private List<PeerAddress> addresses(Collection<String> nodes) {
    return nodes.stream()
        .flatMap(node -> members.find(node).stream())
        .map(Member::address)
        .toList();
  }

  private static Map<Link, LinkFaults> filter(
      Map<Link, LinkFaults> faults, Predicate<LinkFaults> condition) {
    var filtered = new LinkedHashMap<>(faults);
    filtered.values().removeIf(condition.negate());
    return filtered;
  }

  private static Set<Link> difference(Set<Link> all, Set<Link> without) {
    var rest = new LinkedHashSet<>(all);
    rest.removeAll(without);
    return rest;
  }

  private static Map<String, Set<String>> index(Set<Link> links) {
    var index = new HashMap<String, Set<String>>();
    for (var link : links) {
      // Sorted: the order affects a node's seeded choices, and Set.copyOf varies it between JVMs.
      index.computeIfAbsent(link.from(), node -> new TreeSet<>()).add(link.to());
    }
    return index;
  }
}
