package hearsay.cluster.observe;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Thread-safe registry of external nodes and their links to local nodes. An external node is added
/// when it connects or the discovery server lists it. The node is removed once it has been neither
/// listed nor connected for some time.
///
/// Joins and departures are journalled under the registry's lock to keep them in order. To avoid
/// deadlock, the registry never calls nodes or transports. Instead, it queues new links until
/// [#takeNewLinks] is called.
public final class ExternalNodes {
  /// Maximum number of external nodes shown. The limit keeps forged sender addresses from filling
  /// memory or the journal. Nodes beyond the limit can still exchange messages with local nodes.
  static final int MAX = 512;

  /// Maximum number of potential links that a partition can cut. A potential link is a directed
  /// link between a local and an external node that has not been opened yet.
  private static final int MAX_POTENTIAL_LINKS = 8_192;

  /// Real time that an absent external node is given to reconnect before it is removed.
  static final long ABSENCE_NANOS = 5_000_000_000L;

  /// Extra real time that an external node gets to rejoin after the run is resumed.
  static final long EXPECTED_NANOS = 30_000_000_000L;

  private final NodeAddresses names;
  private final Journal journal;
  private final Rule rule;
  private final ReplicaState empty;
  private final Map<PeerAddress, Presence> present = new LinkedHashMap<>();
  private final Set<NewLink> newLinks = new LinkedHashSet<>();
  private Runnable onNewLink = () -> {};
  private boolean hasWarnedOfLimit;

  public record NewLink(String local, PeerAddress external) {}

  /// An external node that has left, with its former local neighbours.
  public record Departure(PeerAddress external, Set<String> neighbours) {}

  private static final class Presence {
    private final Set<Long> connections = new HashSet<>();
    private final Set<String> neighbours = new LinkedHashSet<>();
    private boolean isListed;
    private boolean isJournalledAsListed;
    private boolean wasListed;
    private long lastSeenNanos;

    /// Whether the node is known only from the run that this cluster continues.
    private boolean isExpected;
  }

  /// Creates a registry in which each external node initially has the state `empty`. The registry
  /// stays empty if the rule does not support external nodes.
  public ExternalNodes(NodeAddresses names, Journal journal, Rule rule, ReplicaState empty) {
    this.rule = rule;
    this.names = names;
    this.journal = journal;
    this.empty = empty;
  }

  /// Sets the callback for new links. It runs under this object's lock, so it must do nothing
  /// except wake another thread.
  public synchronized void onNewLink(Runnable action) {
    onNewLink = action;
  }

  /// Records an incoming connection from another process. The sender address is unverified.
  synchronized void opened(long connection, PeerAddress address, String local) {
    if (names.isLocal(address)) {
      return;
    }
    addIfAbsent(address);
    var presence = present.get(address);
    if (presence != null) {
      presence.connections.add(connection);
      presence.isExpected = false;
      attach(local, address);
    }
  }

  synchronized void ended(long connection, PeerAddress address, long realNanos) {
    var presence = present.get(address);
    if (presence != null && presence.connections.remove(connection)) {
      presence.lastSeenNanos = realNanos;
    }
  }

  /// Applies the discovery server's peer list, ignoring local nodes.
  public synchronized void listed(Collection<PeerAddress> list, long realNanos) {
    var externals = new HashSet<PeerAddress>(list);
    externals.removeIf(names::isLocalOrAlias);
    externals.forEach(this::addIfAbsent);
    present.forEach((address, presence) -> {
      if (presence.isListed || externals.contains(address)) {
        presence.lastSeenNanos = realNanos;
      }
      presence.isListed = externals.contains(address);
      presence.wasListed |= presence.isListed;
      presence.isExpected &= !presence.isListed;
      journalListed(address, presence);
    });
    onNewLink.run();
  }

  /// Temporarily registers an external node of the run that this cluster continues, whose journal
  /// already has the node and its links. It is not dialled until it connects or is discovered.
  public synchronized void expect(PeerAddress address, List<String> neighbours, long realNanos) {
    var presence = new Presence();
    presence.isExpected = true;
    presence.wasListed = true;
    presence.lastSeenNanos = realNanos + EXPECTED_NANOS;
    presence.neighbours.addAll(neighbours);
    present.put(address, presence);
    neighbours.forEach(local -> newLinks.add(new NewLink(local, address)));
  }

  private boolean isExpected(NewLink newLink) {
    var presence = present.get(newLink.external());
    return presence != null && presence.isExpected;
  }

  private void journalListed(PeerAddress address, Presence presence) {
    if (presence.isJournalledAsListed != presence.isListed) {
      presence.isJournalledAsListed = presence.isListed;
      journal.append(new JournalEvent.DiscoveryListed(names.of(address), presence.isListed));
    }
  }

  /// Ensures that the next peer list is journalled in full. Call after a discovery server restart.
  public synchronized void forgetList() {
    present.values().forEach(presence -> presence.isJournalledAsListed = false);
  }

  private void addIfAbsent(PeerAddress address) {
    if (!rule.supportsExternalNodes()) {
      return;
    }
    if (present.size() == MAX && !present.containsKey(address)) {
      warnOfLimit();
    } else if (!present.containsKey(address)) {
      present.put(address, new Presence());
      journal.append(
          new JournalEvent.NodeStarted(
              names.of(address), address, new ActorId(address.toString(), 0), empty, true));
    }
  }

  /// Warns that there are too many external nodes. It warns only once, to keep the journal small.
  private void warnOfLimit() {
    if (!hasWarnedOfLimit) {
      hasWarnedOfLimit = true;
      journal.append(new JournalEvent.Warned("", Detail.of("foreign.many", MAX)));
    }
  }

  public synchronized void attach(String local, PeerAddress external) {
    var presence = present.get(external);
    if (presence != null && presence.neighbours.add(local)) {
      var link = new Link(local, names.of(external));
      journal.append(new JournalEvent.LinkFaultsChanged(link, LinkFaults.NONE));
      journal.append(new JournalEvent.LinkFaultsChanged(link.reversed(), LinkFaults.NONE));
      newLinks.add(new NewLink(local, external));
      onNewLink.run();
    }
  }

  /// Creates and returns every link that matches `kind` and joins a local node to a discovered
  /// external node. Unused links are included, because an external node could otherwise bypass a
  /// partition by connecting to a different local node.
  public synchronized Set<Link> addPotentialLinks(List<String> localNodes, Predicate<Link> kind) {
    var found = new LinkedHashSet<Link>();
    for (var external : listed()) {
      for (var local : localNodes) {
        var out = new Link(local, names.of(external));
        var directions = Stream.of(out, out.reversed()).filter(kind).toList();
        if (found.size() < MAX_POTENTIAL_LINKS && found.addAll(directions)) {
          attach(local, external);
        }
      }
    }
    return found;
  }

  /// Returns the links created since the last call. A link to a node that has not yet rejoined
  /// after a resume is kept for a later call.
  public synchronized List<NewLink> takeNewLinks() {
    var taken = newLinks.stream().filter(newLink -> !isExpected(newLink)).toList();
    taken.forEach(newLinks::remove);
    return taken;
  }

  public synchronized void removeLocal(String local) {
    present.values().forEach(presence -> presence.neighbours.remove(local));
    newLinks.removeIf(newLink -> newLink.local().equals(local));
  }

  synchronized boolean isPresent(PeerAddress address) {
    return present.containsKey(address);
  }

  public synchronized Optional<PeerAddress> address(String name) {
    return present.keySet().stream().filter(address -> names.of(address).equals(name)).findAny();
  }

  public synchronized List<PeerAddress> listed() {
    return present.entrySet().stream()
        .filter(entry -> entry.getValue().isListed)
        .map(Map.Entry::getKey)
        .toList();
  }

  public synchronized List<PeerAddress> neighbours(String local) {
    return present.entrySet().stream()
        .filter(
            entry -> !entry.getValue().isExpected && entry.getValue().neighbours.contains(local))
        .map(Map.Entry::getKey)
        .toList();
  }

  public synchronized Set<Link> links() {
    var links = new LinkedHashSet<Link>();
    present.forEach((address, presence) ->
        presence.neighbours.forEach(local -> {
          var link = new Link(local, names.of(address));
          links.add(link);
          links.add(link.reversed());
        }));
    return links;
  }

  /// Removes and returns the external nodes that have left. Call this method periodically. A node
  /// whose link is cut is kept unless the discovery server has stopped listing the node.
  public synchronized List<Departure> removeDeparted(long realNanos, Predicate<Link> isCut) {
    var gone = new ArrayList<Departure>();
    present.forEach((address, presence) -> {
      if (isGone(address, presence, realNanos, isCut)) {
        gone.add(new Departure(address, Set.copyOf(presence.neighbours)));
      }
    });
    gone.forEach(departure -> forget(departure.external()));
    return gone;
  }

  public synchronized Optional<Departure> remove(PeerAddress address) {
    var found = Optional.ofNullable(present.get(address));
    found.ifPresent(presence -> forget(address));
    return found.map(presence -> new Departure(address, Set.copyOf(presence.neighbours)));
  }

  private void forget(PeerAddress external) {
    present.remove(external);
    newLinks.removeIf(newLink -> newLink.external().equals(external));
    journal.append(new JournalEvent.NodeRemoved(names.of(external)));
  }

  private boolean isGone(
      PeerAddress address, Presence presence, long realNanos, Predicate<Link> isCut) {
    return !presence.isListed
        && presence.connections.isEmpty()
        && realNanos - presence.lastSeenNanos > ABSENCE_NANOS
        && (presence.wasListed
            || presence.neighbours.stream()
                .noneMatch(local -> isCut.test(new Link(names.of(address), local))));
  }
}
