package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.Motion;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The [Landings] of a page over time. [LandingTracks] draws them in each layout.
final class PageLandings {
  /// The time in which a waiting message goes from its place into its receiver.
  static final long DELIVERY_MILLIS = 900;

  static final long AFTERMATH_MILLIS = Motion.AFTERMATH_NANOS / 1_000_000;

  /// If the landings of a scene change more often, its moving messages are only dots and leave no
  /// marks, so that the page opens quickly.
  private static final int MAX_MOMENTS = 2_000;

  /// What lands from some time on.
  record Moment(ClusterSnapshot now, Landings landings, PagePress press) {
    FlightTable.View view(CardPlan plan) {
      var shown = new ShownMessages(true, Map.of(), null, press.isInside(), true);
      return new FlightTable.View(plan, shown, press.concealed(), null);
    }
  }

  /// A waiting message that leaves its place at a time.
  record Departure(long millis, InFlightMessage flight, Moment moment) {}

  private final Journal journal;
  private final LandingFinder finder = new LandingFinder();
  private final NavigableMap<Long, Moment> moments = new TreeMap<>();
  private final List<Departure> departures = new ArrayList<>();

  /// The time of each delivery, by its journal position.
  private final Map<Long, Long> arrivals = new HashMap<>();

  private @Nullable Moment latest;
  private long restMillis;

  PageLandings(Journal journal) {
    this.journal = journal;
  }

  void add(JournalEntry entry, long millis) {
    if (entry.event() instanceof JournalEvent.FrameDelivered) {
      arrivals.put(entry.position(), millis);
    }
  }

  void depart(InFlightMessage flight, ClusterSnapshot now, PagePress press, long millis) {
    departures.add(new Departure(millis, flight, new Moment(now, Landings.NONE, press)));
  }

  Landings at(ClusterSnapshot now, PagePress press, long clusterNanos) {
    var tellsRoutine = press.isInside() && !press.concealed().contains(Concealed.TRAFFIC);
    return finder.at(journal, now, clusterNanos, tellsRoutine);
  }

  /// @param areCardsNew whether the cards may have changed, and with them the places of the marks
  void sample(Moment moment, boolean areCardsNew, long millis) {
    var landings = moment.landings;
    if (latest == null
        || !landings.equals(latest.landings)
        || !moment.press.equals(latest.press)
        || moment.now.isPaused() != latest.now.isPaused()
        || (areCardsNew && !landings.ended().isEmpty())) {
      latest = moment;
      if (moments.size() <= MAX_MOMENTS) {
        moments.put(millis, latest);
      }
      landings.ended().stream()
          .filter(it -> it.delivery().isPresent())
          .forEach(it -> restMillis = Math.max(restMillis, arrivalMillis(it) + AFTERMATH_MILLIS));
    }
  }

  /// Returns when the latest landing is over.
  long restMillis() {
    return restMillis;
  }

  /// What has arrived before the page begins is long over.
  long arrivalMillis(Landing landing) {
    return arrivals.getOrDefault(
        Objects.requireNonNull(landing.end()).position(), -AFTERMATH_MILLIS);
  }

  NavigableMap<Long, Moment> moments() {
    return moments.size() > MAX_MOMENTS ? new TreeMap<>() : moments;
  }

  List<Departure> departures() {
    return departures;
  }
}
