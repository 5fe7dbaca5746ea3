package hearsay.journal.snapshot;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.OperationSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The updates that have been made since the nodes last agreed. They stay recent after the nodes
/// have converged, until the next update.
///
/// @param agreed the totals that all nodes had before; empty for a versioned counter
/// @param all `agreed` and the recent updates
/// @param firstNumber the number of a versioned counter's first recent update
/// @param agreedCount how many earlier updates a versioned counter had
/// @param authors the first [AuthorColours#COUNT] nodes that have made a recent update
public record RecentUpdates(
    PnCounter agreed,
    PnCounter all,
    int firstNumber,
    int agreedCount,
    List<String> authors,
    AuthorColours colours) {
  static final RecentUpdates NONE =
      new RecentUpdates(
          PnCounter.empty(), PnCounter.empty(), 0, 0, List.of(), AuthorColours.UNUSED);

  public RecentUpdates {
    authors = List.copyOf(authors);
    if (firstNumber < 0 || authors.size() > AuthorColours.COUNT) {
      throw new IllegalArgumentException("the recent updates are out of range");
    }
  }

  /// Returns no recent updates if all running nodes hold the same ones, and none is left to come.
  /// Otherwise it returns these.
  public RecentUpdates endedIfAgreed(ClusterSnapshot now) {
    var running = now.nodes().values().stream().filter(NodeSnapshot::isRunning).toList();
    if (running.isEmpty() || !now.isAgreed()) {
      return this;
    }
    var knowledge = now.knowledge();
    var held = knowledge.applied(running.getFirst());
    boolean isAgreed =
        running.stream().allMatch(it -> knowledge.applied(it).numbers().equals(held.numbers()))
            && haveTiesMet(running, now.operations().lineages())
            && knowledge.missing(held, knowledge.acknowledged()).entrySet().stream()
                .allMatch(it -> isLost(it.getValue(), it.getKey(), now));
    return isAgreed
        ? new RecentUpdates(
            held.totals(),
            held.totals(),
            now.operations().lineages().next(),
            held.numbers().size(),
            List.of(),
            colours)
        : this;
  }

  /// Equal versions with different updates count as agreed once every node has heard of them all.
  private static boolean haveTiesMet(List<NodeSnapshot> running, Lineages lineages) {
    var all =
        running.stream()
            .map(it -> lineages.firstHeldBy(it.name()))
            .reduce(OperationSet.EMPTY, OperationSet::union);
    return running.stream().allMatch(it -> lineages.causalPastOf(it.name()).containsAll(all));
  }

  /// What only a node that has left had, is lost too.
  private static boolean isLost(Tally updates, String author, ClusterSnapshot now) {
    return now.node(author).map(it -> it.lost().covers(updates)).orElse(true);
  }

  /// Adds an update.
  ///
  /// @param entry the author's totals after it; empty for a versioned counter
  /// @param nodes the names of the cluster's nodes
  public RecentUpdates with(String author, PnCounter entry, Set<String> nodes) {
    boolean isNew = authors.size() < AuthorColours.COUNT && !authors.contains(author);
    return new RecentUpdates(
        agreed,
        all.merge(entry),
        firstNumber,
        agreedCount,
        isNew ? Stream.concat(authors.stream(), Stream.of(author)).toList() : authors,
        isNew ? colours.with(author, authors, nodes) : colours);
  }
}
