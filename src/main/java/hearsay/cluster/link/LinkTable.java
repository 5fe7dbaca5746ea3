package hearsay.cluster.link;

import hearsay.cluster.settings.CommandRefusal;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.HeldFrame;
import hearsay.journal.event.Link;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The directed links of a cluster and their faults, as edited by [LinkEditor].
public interface LinkTable {
  Set<Link> links();

  LinkFaults faults(Link link);

  List<Link> faultyLinks();

  /// Sets the faults of the given links and blocks until they are in effect.
  void apply(Map<Link, LinkFaults> faults);

  /// Returns the saved faults of links that a topology change has removed.
  default Map<Link, LinkFaults> dormant() {
    return Map.of();
  }

  /// Saves faults to apply if a later topology restores the link.
  default void setDormant(Link link, LinkFaults faults) {}

  /// Throws [IllegalArgumentException] if no node has this name.
  void requireNode(String name);

  /// Finds a delayed message that is still in flight.
  default Optional<HeldFrame> held(FrameId frame) {
    return Optional.empty();
  }

  /// Throws [IllegalArgumentException] if a link is unknown or a requested fault is unsupported.
  default void require(Map<Link, LinkFaults> wanted) {
    var known = links();
    for (var link : wanted.keySet()) {
      if (!known.contains(link)) {
        throw CommandRefusal.noLink(link);
      }
    }
  }

  /// Adds the links that external nodes might open later, so that those links can be cut in
  /// advance. Only links that match `kind` are added and returned.
  default Set<Link> addPotentialLinks(Predicate<Link> kind) {
    return Set.of();
  }
}
