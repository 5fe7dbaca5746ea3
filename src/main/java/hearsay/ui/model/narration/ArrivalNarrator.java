package hearsay.ui.model.narration;

import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Handlings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NetworkChanges;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.model.narration.claim.Arrival;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Chooses the delivery that is explained. Messages arrive faster than anyone can read, so one
/// delivery stays on screen for a while and at most one waits for its turn. While the user steps
/// through a paused cluster, each delivery is shown at once.
///
/// The choice depends only on the journal and the time shown, never on how the entries fall into
/// frames, so rewinding shows the delivery that was shown live.
final class ArrivalNarrator {
  /// How long a delivery is shown, in real time. Pausing the cluster extends it.
  static final long READING_NANOS = 3_000_000_000L;

  /// The most entries that are replayed after a jump.
  private static final int MAX_REPLAYED = 5_000;

  private final Supplier<Journal> journal;
  private @Nullable Arrival shown;
  private @Nullable Arrival waiting;

  /// The cluster time at which `shown` has been read.
  private long readAtNanos;

  private boolean isPaused;
  private double clockRate;

  ArrivalNarrator(Supplier<Journal> journal) {
    this.journal = journal;
  }

  /// Returns the delivery to explain in this frame, if any.
  Optional<Arrival> onFrame(ShownMoment showing) {
    var now = showing.snapshot();
    // The cards of a larger counter have no figures that the arithmetic could refer to.
    if (isBuiltInCounter(now) && now.nodes().size() > Replicas.MAX_ROW_ENTRIES) {
      clear();
      return Optional.empty();
    }
    if (showing.isJump()) {
      replay(now);
    } else {
      follow(showing.before(), showing.fresh(), now);
    }
    // Entries can lag behind the clock, so the time of a frame must not advance the queue.
    var lateNanos = showing.clusterNanos() - readAtNanos;
    var due = lateNanos < 0 ? shown : lateNanos < readingNanos() ? waiting : null;
    return Optional.ofNullable(due).filter(arrival -> arrival.isCurrent(now));
  }

  private void replay(ClusterSnapshot now) {
    clear();
    var position = now.position();
    var source = journal.get();
    var from = Math.max(source.begin(), position - MAX_REPLAYED);
    var entries = source.read(from, (int) Math.max(0, position - from));
    int first = entries.size();
    while (first > 0 && !startsAfresh(entries.get(first - 1).event(), now)) {
      first--;
    }
    if (first < entries.size()) {
      var before = source.snapshotAt(entries.get(first).position());
      follow(before, entries.subList(first, entries.size()), now);
    }
  }

  private static boolean isBuiltInCounter(ClusterSnapshot now) {
    return now.rule().isStateBasedCounter();
  }

  /// The merge of a cart or a custom rule outlasts a change of links, because a story cuts each
  /// link after one merge.
  private static boolean startsAfresh(JournalEvent event, ClusterSnapshot now) {
    if (event instanceof JournalEvent.LinkFaultsChanged) {
      return isBuiltInCounter(now);
    }
    return event instanceof JournalEvent.OperationsApplied || NetworkChanges.include(event);
  }

  private void follow(ClusterSnapshot before, List<JournalEntry> entries, ClusterSnapshot now) {
    isPaused = before.isPaused();
    clockRate = before.clockRate();
    var sent = new HashMap<FrameKey, Message>();
    for (var entry : entries) {
      var event = entry.event();
      if (startsAfresh(event, now)) {
        clear();
      } else if (event instanceof JournalEvent.Paused || event instanceof JournalEvent.Resumed) {
        isPaused = event instanceof JournalEvent.Paused;
      } else if (event instanceof JournalEvent.PaceChanged pace) {
        clockRate = pace.clockRate();
      } else if (event instanceof JournalEvent.FrameSent frame) {
        sent.put(frame.frame(), frame.message());
      } else if (event instanceof JournalEvent.FrameDelivered delivery) {
        var original = delivery.frame().original();
        var flight =
            before.flights().getOrDefault(delivery.frame(), before.flights().get(original));
        var message = flight == null ? sent.get(original) : flight.message();
        if (message != null) {
          accept(new Arrival(delivery, message), entry.atNanos());
        }
      }
    }
  }

  private void accept(Arrival arrival, long atNanos) {
    while (shown != null && atNanos >= readAtNanos) {
      showNext(readAtNanos);
    }
    if (waiting != null && replaces(arrival, waiting)) {
      waiting = null;
    }
    if (deservesTurn(arrival)) {
      waiting = arrival;
    }
    if (shown == null
        || replaces(arrival, shown)
        || (isPaused && arrival.equals(waiting))
        || (arrival.isChange() && !shown.isChange())) {
      showNext(atNanos);
    }
  }

  private static boolean replaces(Arrival later, Arrival earlier) {
    return later.isChange() && later.receiver().equals(earlier.receiver());
  }

  /// A repeat of what is shown is skipped, and a redundant delivery never displaces a change.
  private boolean deservesTurn(Arrival arrival) {
    var isRepeat =
        shown != null
            && !isPaused
            && shown.isChange() == arrival.isChange()
            && shown.message().equals(arrival.message());
    if (arrival.delivery().handled() != null) {
      return Handlings.isRemarkable(arrival.delivery());
    }
    return !isRepeat
        && (arrival.isChange()
            || (isInstructive(arrival) && (waiting == null || !waiting.isChange())));
  }

  /// Whether a redundant message is worth explaining. Anti-entropy sends whole states all the time,
  /// so only an outdated one is.
  private static boolean isInstructive(Arrival arrival) {
    var carried = PnOperations.carried(arrival.message());
    var own = arrival.delivery().after();
    return !carried.isEmpty()
        && switch (own.rule().type()) {
          case PN, VERSIONED -> !arrival.message().kind().isQuorum();
          case CART, CUSTOM_COUNTER -> !carried.equals(own.history());
        };
  }

  private void showNext(long atNanos) {
    shown = waiting;
    waiting = null;
    readAtNanos = atNanos + readingNanos();
  }

  private long readingNanos() {
    return (long) (READING_NANOS * clockRate);
  }

  private void clear() {
    shown = null;
    waiting = null;
  }
}
