package hearsay.ui.graph.model;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationSet;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.RecentUpdates;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Decides the [Fill] of every card of one snapshot, from nothing but the [RecentUpdates] and the
/// updates that the card's node holds. All bands are full only if it holds every update. Not
/// thread-safe.
public final class Fills {
  /// With more authors, one band shows the share of all their updates.
  public static final int MAX_BANDS = 6;

  /// Leaves every card blank.
  static final Fills NONE = new Fills(ClusterSnapshot.EMPTY);

  /// The range of a band that is filled in part, which must not look blank or full from afar.
  private static final int LOWEST = 2;

  private static final int HIGHEST = 6;

  private final ClusterSnapshot snapshot;
  private final RecentUpdates recent;
  private final List<String> authors;

  /// The nodes of a crowd have few distinct states.
  private final Map<Object, Fill> known = new HashMap<>();

  /// The updates that a node holds of those that a band stands for.
  private record Share(BigInteger held, BigInteger all) {
    int level() {
      if (held.signum() <= 0) {
        return 0;
      }
      return held.compareTo(all) >= 0
          ? Fill.FULL
          : Math.clamp(
              Math.round(Fill.FULL * held.doubleValue() / all.doubleValue()), LOWEST, HIGHEST);
    }
  }

  public Fills(ClusterSnapshot snapshot) {
    this.snapshot = snapshot;
    recent = snapshot.recentUpdates();
    authors = NodeNames.sorted(recent.authors());
  }

  /// Returns the fill of a node's card.
  ///
  /// @param node with the state that its card shows, which during a replay is not yet its own
  public Fill of(NodeSnapshot node) {
    // An external node may report a value without sending the entries that add up to it.
    if (authors.isEmpty() || node.isDown() || !node.shownHash().equals(node.state().hash())) {
      return Fill.BLANK;
    }
    if (snapshot.rule().type().hasHistory()) {
      var totals = snapshot.knowledge().applied(node).totals();
      return known.computeIfAbsent(totals.hash(), _ -> ofTotals(totals));
    }
    var lineages = snapshot.operations().lineages();
    var held = lineages.firstHeldBy(node.name()).lowest(node.state().version());
    return known.computeIfAbsent(held, _ -> ofNumbers(held));
  }

  boolean hasBandOf(NodeSnapshot node) {
    return authors.size() <= MAX_BANDS && authors.contains(node.actor().name());
  }

  private Fill ofTotals(PnCounter totals) {
    var agreed = recent.agreed();
    if (authors.size() > MAX_BANDS) {
      // Versions count updates, and are cheaper to compare than a thousand entries.
      var all = recent.all().version().subtract(agreed.version());
      return ofShare(new Share(totals.version().subtract(agreed.version()), all));
    }
    var made = PnOperations.byNode(PnOperations.missing(agreed, recent.all()));
    var missing = PnOperations.byNode(PnOperations.missing(totals.merge(agreed), recent.all()));
    return ofBands(
        author -> {
          var all = count(made.getOrDefault(author, Tally.ZERO));
          return new Share(all.subtract(count(missing.getOrDefault(author, Tally.ZERO))), all);
        },
        totals.covers(agreed));
  }

  private static BigInteger count(Tally tally) {
    return BigInteger.valueOf(tally.increments()).add(BigInteger.valueOf(tally.decrements()));
  }

  private Fill ofNumbers(OperationSet held) {
    var lineages = snapshot.operations().lineages();
    var made = OperationSet.range(Math.min(recent.firstNumber(), lineages.next()), lineages.next());
    if (authors.size() > MAX_BANDS) {
      return ofShare(share(held.size() - recent.agreedCount(), made.size()));
    }
    return ofBands(
        author -> {
          var own = lineages.byOrigin().getOrDefault(author, OperationSet.EMPTY).intersection(made);
          return share(own.intersection(held).size(), own.size());
        },
        held.minus(made).size() >= recent.agreedCount());
  }

  private static Share share(int held, int all) {
    return new Share(BigInteger.valueOf(held), BigInteger.valueOf(all));
  }

  private Fill ofShare(Share share) {
    return fill(List.of(new Fill.Band(Cell.NEUTRAL, share.level())));
  }

  private Fill fill(List<Fill.Band> bands) {
    return new Fill(bands, tellLoss(snapshot));
  }

  /// See [Fill#tellsLoss].
  public static boolean tellLoss(ClusterSnapshot now) {
    var lost = now.operations().lineages().lost();
    return !lost.isEmpty() && lost.last() >= now.recentUpdates().firstNumber();
  }

  /// @param hasEarlier whether the node holds the updates before the recent ones. After a restart
  ///   without a log it may not, and must not look up to date.
  private Fill ofBands(Function<String, Share> shares, boolean hasEarlier) {
    int highest = hasEarlier ? Fill.FULL : Fill.FULL / 2;
    return fill(
        authors.stream()
            .map(it ->
                new Fill.Band(snapshot.colour(it), Math.min(highest, shares.apply(it).level())))
            .toList());
  }
}
