package hearsay.ui.model.narration;

import hearsay.journal.Journal;
import hearsay.journal.description.Replicas;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.landing.Landings;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.Recovery;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.recent.RecentEvents;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.spread.LatestUpdates;
import hearsay.journal.spread.Spread;
import hearsay.ui.model.narration.claim.Arrival;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.claim.StatusInput;
import hearsay.ui.model.narration.claim.UpdateSummary;
import hearsay.ui.model.narration.spread.CostText;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// Follows a journal from frame to frame, and applies [StatusRules] when their input changes. Not
/// thread-safe.
public final class StatusFollower {
  private final Supplier<Journal> journal;
  private final ReadOnlyObjectWrapper<UpdateSummary> text =
      new ReadOnlyObjectWrapper<>(UpdateSummary.NONE);
  private final ReadOnlyObjectWrapper<CostText> cost = new ReadOnlyObjectWrapper<>(CostText.NONE);
  private final LandingFinder finder = new LandingFinder();
  private BiConsumer<StatusInput, Status> listener = (_, _) -> {};
  private LatestUpdates updates = new LatestUpdates();
  private RecentEvents recent = new RecentEvents();
  private List<Spread> spreads = List.of();
  private Optional<ManualStep> step = Optional.empty();
  private Optional<Arrival> stepArrival = Optional.empty();
  private @Nullable StatusInput last;
  private @Nullable MergeHistory merges;
  private Status status = Status.NONE;
  private long askedAt;

  public StatusFollower(Supplier<Journal> journal) {
    this.journal = journal;
  }

  /// Returns the status just before a journal position, as it is shown outside a lesson once the
  /// last deliveries have been read. `event` is the one that a diagram's labels describe.
  public static Status at(Journal journal, long position, Optional<LabelledEvent> event) {
    var now = journal.snapshotAt(position);
    var moment = new ShownMoment(now, now, List.of(), true, false, Long.MAX_VALUE / 2, 0);
    var landings = new LandingFinder().at(journal, now, moment.clusterNanos(), false);
    return new StatusFollower(() -> journal).onFrame(moment, Audience.VIEWER, landings, event);
  }

  /// The line under the headline.
  public ReadOnlyObjectProperty<UpdateSummary> textProperty() {
    return text.getReadOnlyProperty();
  }

  /// The cost of spreading the latest update; empty until the update has reached all nodes.
  public ReadOnlyObjectProperty<CostText> costProperty() {
    return cost.getReadOnlyProperty();
  }

  /// Sets the listener that is told of each new status and its input.
  public void setOnStatus(BiConsumer<StatusInput, Status> listener) {
    this.listener = listener;
  }

  /// Forgets the lesson questions, whose positions refer to the previous cluster's journal.
  public void clusterChanged() {
    askedAt = 0;
  }

  public Status onFrame(ShownMoment showing) {
    return onFrame(showing, Audience.VIEWER);
  }

  /// Finds the landings itself, for a caller that draws none.
  public Status onFrame(ShownMoment showing, Audience audience) {
    var tellsRoutine = audience.isInside() && !audience.hides(Concealed.TRAFFIC);
    var landings =
        finder.at(journal.get(), showing.snapshot(), showing.clusterNanos(), tellsRoutine);
    return onFrame(showing, audience, landings, Optional.empty());
  }

  /// Returns the status to show, which is the previous instance if nothing has changed.
  public Status onFrame(
      ShownMoment showing, Audience audience, Landings landings, Optional<LabelledEvent> event) {
    var now = showing.snapshot();
    var isChanged = follow(showing);
    var arrival = now.isManual() ? stepArrival : landings.told().flatMap(it -> arrival(it, now));
    if (audience.isAsked() && (last == null || !last.audience().isAsked())) {
      askedAt = now.position();
    }
    var exchange = landings.exchange().or(landings::earlierExchange);
    var isTold = landings.exchange().isPresent();
    if (isChanged
        || last == null
        || !last.audience().equals(audience)
        || !last.event().equals(event)
        || last.isExchangeTold() != isTold
        || !last.exchange().equals(exchange)
        || !last.arrival().equals(arrival)) {
      last =
          new StatusInput(
              now,
              recent,
              spreads,
              updates.externalUpdates(),
              arrival,
              step,
              askedAt,
              audience,
              event,
              exchange,
              isTold,
              recovery(now));
      status = StatusRules.apply(last);
      listener.accept(last, status);
      setIfChanged(
          text,
          status
              .line()
              .map(it -> new UpdateSummary(it.text(), it.nodes()))
              .orElse(UpdateSummary.NONE));
      setIfChanged(
          cost,
          audience.hides(Concealed.STATUS)
                  || now.isManual()
                  || now.rounds().isOn()
                  || event.isPresent()
              ? CostText.NONE
              : CostText.of(spreads, now));
    }
    return status;
  }

  private Recovery recovery(ClusterSnapshot now) {
    merges = MergeHistory.of(journal.get(), merges);
    return merges.at(now);
  }

  /// Returns the told message's delivery, if there is a comparison to explain.
  private static Optional<Arrival> arrival(Landing told, ClusterSnapshot now) {
    // The cards of a larger counter have no figures that the arithmetic could refer to.
    if (now.rule().isStateBasedCounter() && now.nodes().size() > Replicas.MAX_ROW_ENTRIES) {
      return Optional.empty();
    }
    return told.delivery()
        .map(it -> new Arrival(it, told.message()))
        .filter(it -> it.isCurrent(now) && isExplained(it));
  }

  private static boolean isExplained(Arrival arrival) {
    if (arrival.delivery().handled() != null) {
      return arrival.delivery().isRemarkable();
    }
    var message = arrival.message();
    return arrival.isChange()
        || (!message.kind().isQuorum() && !PnOperations.carried(message).isEmpty());
  }

  /// Reads the entries up to the moment shown, and returns whether there were any.
  private boolean follow(ShownMoment showing) {
    var position = showing.snapshot().position();
    if (showing.isJump()) {
      updates = LatestUpdates.before(journal.get(), position);
      recent = RecentEvents.before(journal.get(), position);
    } else if (showing.fresh().isEmpty()) {
      return false;
    } else {
      showing.fresh().forEach(entry -> updates.accept(entry, showing.snapshot()));
      showing.fresh().forEach(recent::accept);
    }
    spreads = showing.isLive() ? updates.spreads() : updates.spreadsAt(journal.get(), position);
    step = ManualStep.before(journal.get(), showing.snapshot());
    stepArrival =
        step.flatMap(it ->
            it.flight().map(sent -> new Arrival(it.delivery().orElseThrow(), sent.message())));
    return true;
  }

  /// Skips an equal value, which would cause a needless layout pass.
  static <T> void setIfChanged(ReadOnlyObjectWrapper<T> property, T value) {
    if (!value.equals(property.get())) {
      property.set(value);
    }
  }
}
