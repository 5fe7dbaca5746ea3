package hearsay.journal.event;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The adds and removes that a cluster has acknowledged, from which the expected cart follows.
///
/// @param epochMillis how far a correct node clock is known to be ahead of cluster time
/// @param entries oldest first. The last [#MIN_RECENT] updates are all present; an older one is
///   present at least while it can affect an expected cart.
public record CartLedger(long epochMillis, List<Entry> entries) {
  public static final int MIN_RECENT = 128;

  public static final CartLedger EMPTY = new CartLedger(0, List.of());

  /// An update, and the history of its node just before it.
  public record Entry(Update update, PnCounter seen) {}

  private record Source(ActorId replica, Operation operation) {}

  public CartLedger {
    entries = List.copyOf(entries);
  }

  /// Returns the ledger of a cluster that is forked from this one at cluster time `atMillis`.
  public CartLedger forked(long atMillis) {
    return new CartLedger(epochMillis + atMillis, entries);
  }

  /// Returns this ledger with an epoch of at least `millis`.
  public CartLedger withEpochAtLeast(long millis) {
    return millis > epochMillis ? new CartLedger(millis, entries) : this;
  }

  /// Returns the updates in `history` but not in `known`, oldest first.
  public List<Update> between(PnCounter known, PnCounter history) {
    return entries.stream()
        .map(Entry::update)
        .filter(update -> update.isIn(history) && !update.isIn(known))
        .toList();
  }

  /// Appends an update, and from time to time drops old ones that can no longer matter.
  ///
  /// @param histories the histories of all nodes and all messages in flight
  public CartLedger with(Entry entry, Supplier<Stream<PnCounter>> histories) {
    var all = new ArrayList<>(entries);
    all.add(entry);
    var longer = new CartLedger(epochMillis, all);
    return all.size() % MIN_RECENT == 0 ? longer.compacted(histories.get()) : longer;
  }

  /// Returns each replica's last add and last remove of each item among the chosen updates, newest
  /// first. Only these affect an expected cart, because a replica's later update has seen all that
  /// its earlier ones saw.
  public List<Entry> latest(Predicate<Update> isChosen) {
    var found = new HashSet<Source>();
    var latest = new ArrayList<Entry>();
    for (var entry : entries.reversed()) {
      var update = entry.update();
      if (isChosen.test(update) && found.add(new Source(update.replica(), update.operation()))) {
        latest.add(entry);
      }
    }
    return latest;
  }

  /// Every future history is a merge of present ones and of new updates, so an update that is the
  /// latest in none of them can never come to count.
  private CartLedger compacted(Stream<PnCounter> histories) {
    var kept = new HashSet<>(entries.subList(entries.size() - MIN_RECENT, entries.size()));
    kept.addAll(latest(_ -> true));
    histories.distinct().forEach(history -> kept.addAll(latest(update -> update.isIn(history))));
    return new CartLedger(epochMillis, entries.stream().filter(kept::contains).toList());
  }
}
