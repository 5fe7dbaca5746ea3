package hearsay.journal.event;

import hearsay.engine.crdt.VersionedCounter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The recent versioned counter states of one node, each with the operations that it includes.
///
/// @param recent 1 to [#MAX_RECENT] states in ascending version order; a state whose lineage was
///   corrected appears again
/// @param causalPast the operations in the node's causal past, even if its state has lost them
public record NodeLineage(List<Revision> recent, OperationSet causalPast) {
  /// The number of states retained per node. Past states are needed because a queued message can
  /// carry a state that its sender has since replaced.
  static final int MAX_RECENT = 64;

  public record Revision(VersionedCounter state, Lineage lineage) {}

  static final NodeLineage EMPTY = of(VersionedCounter.ZERO, Lineage.EMPTY, OperationSet.EMPTY);

  static NodeLineage of(VersionedCounter state, Lineage lineage, OperationSet causalPast) {
    return new NodeLineage(List.of(new Revision(state, lineage)), causalPast);
  }

  public NodeLineage {
    recent = List.copyOf(recent);
  }

  VersionedCounter state() {
    return recent.getLast().state();
  }

  /// Returns the lineage of the newest retained state that is not newer than `state`, if any.
  Lineage upTo(VersionedCounter state) {
    for (int i = recent.size() - 1; i >= 0; i--) {
      if (!state.adopts(recent.get(i).state())) {
        return recent.get(i).lineage();
      }
    }
    return Lineage.EMPTY;
  }

  /// Returns the state that preceded `unreported`, a state that the node has not yet reported. This
  /// is the node's current state, unless the node adopted a peer's state while writing to disk.
  Optional<VersionedCounter> predecessorOf(VersionedCounter unreported) {
    if (state().adopts(unreported)) {
      return Optional.of(state());
    }
    if (find(unreported).isPresent()) {
      return Optional.empty();
    }
    return recent.stream()
        .map(Revision::state)
        .filter(earlier -> earlier.versionBits() == unreported.versionBits() - 1)
        .findFirst();
  }

  Lineage lineage() {
    return recent.getLast().lineage();
  }

  NodeLineage with(VersionedCounter state, Lineage lineage) {
    var revisions = new ArrayList<Revision>(recent.size() + 1);
    revisions.addAll(recent.size() < MAX_RECENT ? recent : recent.subList(1, recent.size()));
    revisions.add(new Revision(state, lineage));
    return new NodeLineage(revisions, causalPast);
  }

  NodeLineage observing(OperationSet more) {
    return new NodeLineage(recent, causalPast.union(more));
  }

  Optional<Lineage> find(VersionedCounter state) {
    for (int i = recent.size() - 1; i >= 0; i--) {
      if (recent.get(i).state().equals(state)) {
        return Optional.of(recent.get(i).lineage());
      }
    }
    return Optional.empty();
  }
}
