package hearsay.journal.landing;

import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.ExchangeFold;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Hands each entry to the parts that decide what lands, what stays and what is told.
///
/// @param exchanges null unless exchanges are told
/// @param pauses the cluster times at which the cluster was paused
record LandingFold(
    Traffic traffic,
    Marks marks,
    Teller teller,
    @Nullable ExchangeFold exchanges,
    Set<Long> pauses) {
  LandingFold(ClusterSnapshot start, boolean tellsExchanges) {
    this(
        new Traffic(start),
        new Marks(),
        new Teller(start),
        tellsExchanges ? new ExchangeFold(start) : null,
        new HashSet<>(start.isPaused() ? Set.of(start.atNanos()) : Set.of()));
  }

  void accept(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.Paused) {
      pauses.add(entry.atNanos());
    }
    var exchange = exchanges == null ? null : exchanges.accept(entry);
    var message = traffic.accept(entry);
    if (message == null) {
      marks.accept(entry.event());
      teller.accept(entry);
    } else if (traffic.isRunning(message.to())) {
      teller.acceptMessage(entry, message, exchange);
      var hasCards = traffic.runningCount() <= Replicas.MAX_BAR_NODES;
      if (message.lands && !message.isInFlight() && hasCards) {
        marks.add(message);
      }
    }
  }
}
