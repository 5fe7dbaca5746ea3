package hearsay.journal.landing;

import hearsay.engine.crdt.Tally;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.StateChange;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.landing.Teller.Told;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.spread.Exchange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the [Landings] of a moment. The result depends only on the arguments. An instance merely
/// remembers what it has read, so that asking it in every frame is cheap. Not thread-safe.
public final class LandingFinder {
  /// Reading starts one to two blocks of this many entries before the moment, and what came earlier
  /// is forgotten. Fixed starts give the same result after a jump as after following the journal.
  static final int BLOCK = 4_096;

  /// What a fold was begun with.
  private record Source(Journal journal, long start, boolean tellsExchanges) {}

  private @Nullable Source source;
  private LandingFold fold = new LandingFold(ClusterSnapshot.EMPTY, false);
  private long position;

  /// The snapshot of the previous call, from which those in between are quickly reached.
  private ClusterSnapshot near = ClusterSnapshot.EMPTY;

  private @Nullable Told chosen;
  private Landings found = Landings.NONE;

  /// Returns the same instance for as long as the result is equal.
  ///
  /// @param now a snapshot of the journal
  /// @param clusterNanos the cluster time shown
  /// @param tellsRoutine whether an exchange that changes nothing may be told, as on *Inside*
  public Landings at(
      Journal journal, ClusterSnapshot now, long clusterNanos, boolean tellsRoutine) {
    var hasRead = follow(journal, now, tellsRoutine && hasExchanges(now));
    var told = fold.teller().at(clusterNanos);
    if (hasRead || !Objects.equals(told, chosen)) {
      chosen = told;
      var next = landings(journal, now, told);
      found = next.equals(found) ? found : next;
      near = now;
    }
    return found;
  }

  private static boolean hasExchanges(ClusterSnapshot now) {
    return now.rule().isStateBasedCounter()
        && !now.rounds().isOn()
        && !now.environment().bug().affectsReplication();
  }

  /// Reads the journal up to the moment, and returns whether that is another one than before.
  private boolean follow(Journal journal, ClusterSnapshot now, boolean tellsExchanges) {
    long start = Math.max(journal.begin(), (now.position() / BLOCK - 1) * BLOCK);
    var wanted = new Source(journal, start, tellsExchanges);
    if (!wanted.equals(source) || now.position() < position) {
      near = source != null && source.journal.equals(journal) ? near : ClusterSnapshot.EMPTY;
      source = wanted;
      fold = new LandingFold(journal.snapshotAt(start), tellsExchanges);
      position = start;
    } else if (position == now.position()) {
      return false;
    }
    JournalPages.forward(journal, position, now.position()).forEach(fold::accept);
    position = now.position();
    return true;
  }

  private Landings landings(Journal journal, ClusterSnapshot now, @Nullable Told told) {
    var latest = fold.teller().latest();
    var exchange = exchange(told, now);
    var pinned = new LinkedHashSet<Transit>();
    exchange.stream()
        .flatMap(it -> it.legs().stream())
        .flatMap(leg -> Stream.ofNullable(fold.traffic().find(leg.frame())))
        .forEach(pinned::add);
    fold.teller().rivals().forEach(pinned::add);
    if (told != null) {
      pinned.add(told.message());
    }
    var isCrowd = now.nodes().size() > Replicas.MAX_BAR_NODES;
    var moving = moving(now, pinned);
    var ended = ended(journal, isCrowd ? List.of() : fold.marks().all(), pinned);
    var shown = Optional.ofNullable(told).flatMap(it -> landing(it, moving, journal, now));
    var earlier =
        Optional.ofNullable(latest == null ? fold.teller().outdated() : latest)
            .filter(_ -> shown.isEmpty())
            .map(it -> it.message().flight);
    return new Landings(
        moving,
        ended,
        shown,
        exchange.filter(_ -> shown.isPresent()),
        earlier,
        told == null ? exchange(latest, now) : Optional.empty(),
        moving.stream()
            .map(Landing::flight)
            .filter(it -> fold.pauses().contains(it.sentAtNanos()))
            .toList());
  }

  /// An exchange is not told once its outcome is no longer what its receiver's card shows.
  private static Optional<Exchange> exchange(@Nullable Told told, ClusterSnapshot now) {
    return Optional.ofNullable(told)
        .map(Told::exchange)
        .filter(it ->
            it.outcome().map(Exchange.Leg::delivery).stream()
                .allMatch(delivery ->
                    now.node(delivery.link().to())
                        .filter(node -> node.state().equals(delivery.after()))
                        .isPresent()));
  }

  private List<Landing> moving(ClusterSnapshot now, Set<Transit> pinned) {
    // During manual delivery, a message without a name is about to get one.
    if (now.isManual()) {
      return List.of();
    }
    var own = Stream.concat(fold.traffic().landing(), pinned.stream()).distinct().toList();
    var ties =
        own.stream()
            .filter(it -> it.showsTie)
            .map(it -> it.flight.frame())
            .collect(Collectors.toSet());
    var flights =
        Stream.concat(
                own.stream().flatMap(it -> Stream.ofNullable(now.flights().get(it.flight.frame()))),
                toExternal(now))
            .filter(it -> !it.waits())
            .sorted(Transit.BY_ARRIVAL)
            .toList();
    var forecasts = new HashMap<String, Forecast>();
    var landings = new ArrayList<Landing>();
    for (var flight : flights) {
      now.node(flight.link().to())
          .map(node -> forecasts.computeIfAbsent(node.name(), _ -> new Forecast(now, node)))
          .ifPresent(it -> landings.add(it.next(flight, ties.contains(flight.frame()))));
    }
    return List.copyOf(landings);
  }

  /// No end of these messages is reported, so there is only the snapshot's estimate.
  private static Stream<InFlightMessage> toExternal(ClusterSnapshot now) {
    return !now.hasSeenExternal() && !now.isTraced()
        ? Stream.empty()
        : now.flights().values().stream()
            .filter(InFlightMessage::isExternal)
            .filter(it -> it.message().kind().isQuorum() || StateChange.isPossible(it, now));
  }

  /// What is there only because it is told comes first, so that it covers no mark.
  private List<Landing> ended(Journal journal, List<Transit> marks, SequencedSet<Transit> pinned) {
    return Stream.concat(
            pinned.stream()
                .filter(it -> !it.isInFlight() && !marks.contains(it))
                .sorted(Comparator.comparingLong(Transit::endPosition)),
            marks.stream())
        .map(it -> landed(it, journal))
        .toList();
  }

  private Optional<Landing> landing(
      Told told, List<Landing> moving, Journal journal, ClusterSnapshot now) {
    var message = told.message();
    if (!message.isInFlight()) {
      return Optional.of(landed(message, journal));
    }
    var flight = now.flights().get(message.flight.frame());
    return flight != null && flight.waits()
        ? Forecast.of(flight, now)
        : moving.stream().filter(it -> it.frame().equals(message.flight.frame())).findFirst();
  }

  private Landing landed(Transit message, Journal journal) {
    var replaced = message.replaced == null ? replaced(message, journal) : message.replaced;
    message.replaced = replaced;
    var outcome = Objects.requireNonNull(message.outcome);
    return new Landing(message.flight, outcome, message.held, replaced, message.end);
  }

  /// Only a snapshot knows which updates a versioned counter had.
  private Tally replaced(Transit message, Journal journal) {
    if (message.outcome != Outcome.TAKEN || !Ties.canTie(message.held)) {
      return Tally.ZERO;
    }
    near = journal.snapshotAt(message.endPosition(), near);
    var flight = near.flights().get(message.flight.frame());
    return flight == null ? Tally.ZERO : Forecast.replaced(flight, near);
  }
}
