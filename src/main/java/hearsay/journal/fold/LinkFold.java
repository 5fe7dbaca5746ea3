package hearsay.journal.fold;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.SocketSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The part of [ClusterFold] that updates links. Events on unknown links are ignored.
///
/// The topology defines the links between local nodes. A link to an external node exists from its
/// first fault event until either node is removed.
final class LinkFold {
  private final DraftMap<Link, LinkSnapshot> links;

  LinkFold(PMap<Link, LinkSnapshot> links) {
    this.links = new DraftMap<>(links);
  }

  PMap<Link, LinkSnapshot> links() {
    return links.flush();
  }

  @Nullable LinkSnapshot get(Link link) {
    return links.get(link);
  }

  /// Replaces the links between local nodes. Links that remain keep their faults and statistics.
  void rewired(Set<Link> now, Predicate<Link> isExternal) {
    var kept = new HashMap<Link, LinkSnapshot>();
    links().values().stream()
        .filter(link -> isExternal.test(link.link()))
        .forEach(link -> kept.put(link.link(), link));
    for (var link : now) {
      var old = links.get(link);
      kept.put(link, old == null ? LinkSnapshot.fresh(link) : old);
    }
    links.replace(HashTreePMap.from(kept));
  }

  void removed(String node) {
    var gone =
        links().keySet().stream()
            .filter(link -> link.from().equals(node) || link.to().equals(node))
            .toList();
    gone.forEach(links::remove);
  }

  void attached(Link link) {
    if (links.get(link) == null) {
      links.put(link, LinkSnapshot.fresh(link));
    }
  }

  void treeChanged(JournalEvent.TreeChanged event) {
    update(
        new Link(event.node(), event.peer()), old -> old.pushing(event.actors(), event.isEager()));
  }

  /// Records that a delta was sent on the link. If the delta has a replica ID that the link has not
  /// carried before, the link is added to that replica's broadcast tree. Nodes do not report the
  /// initial edges of a tree, so these edges must be inferred.
  void pushed(Link link, PnCounter delta) {
    var sender = links.get(link);
    if (sender == null) {
      return;
    }
    var fresh = sender.unknownActors(delta);
    if (!fresh.isEmpty()) {
      links.put(link, sender.pushing(fresh, true));
    }
  }

  void disconnected() {
    for (var link : List.copyOf(links().values())) {
      links.put(link.link(), link.disconnected());
    }
  }

  void clearTrees(String sender) {
    for (var link : List.copyOf(links().values())) {
      if (link.link().from().equals(sender)) {
        links.put(link.link(), link.withoutTrees());
      }
    }
  }

  void delivered(
      Link link,
      boolean changedState,
      @Nullable InFlightMessage flight,
      long atNanos,
      double clockRate) {
    var tookNanos =
        flight == null ? null : (Long) Math.round((atNanos - flight.sentAtNanos()) / clockRate);
    update(link, old -> old.delivered(changedState, tookNanos, atNanos));
  }

  void unsent(Link link, Detail reason) {
    update(link, old -> old.lost(reason, false));
  }

  void opened(JournalEvent.SocketOpened event, long atNanos) {
    var socket = SocketSnapshot.opened(event, atNanos);
    update(event.link(), old -> old.opened(socket));
  }

  void closed(Link link, long connection) {
    update(link, old -> old.closed(connection));
  }

  /// Changes a link, unless it is unknown.
  void update(Link link, UnaryOperator<LinkSnapshot> change) {
    var old = links.get(link);
    if (old != null) {
      links.put(link, change.apply(old));
    }
  }
}
