package hearsay.ui.model.narration;

import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.analysis.RecentEvents;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.model.entry.Replicas;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Chooses the delivery whose arithmetic is shown. Messages arrive faster than anyone can read, so
/// one delivery stays on screen for a while and at most one waits for its turn. While the user
/// steps through a paused cluster, each delivery is shown at once.
final class ArrivalNarrator {
  /// How long a delivery is shown, in real time. Pausing the cluster extends it.
  static final long READING_NANOS = 3_000_000_000L;

  private record Arrival(JournalEvent.FrameDelivered delivery, Message message, long atNanos) {
    boolean isChange() {
      return delivery.reception() == Reception.CHANGED;
    }

    /// Whether the receiver's card still shows the result of this delivery.
    boolean isCurrent(ClusterSnapshot now) {
      return now.node(delivery.link().to())
          .filter(node -> !node.isDown() && node.state().equals(delivery.after()))
          .isPresent();
    }
  }

  private @Nullable Arrival shown;
  private @Nullable Arrival waiting;
  private long shownAtNanos;
  private Optional<Claim> claim = Optional.empty();

  /// Returns the arithmetic to show in this frame, if any.
  Optional<Claim> onFrame(ShownMoment showing) {
    var now = showing.snapshot();
    // The cards of a larger cluster have no figures that the arithmetic could refer to.
    var isLarge = now.nodes().size() > Replicas.MAX_ROW_ENTRIES;
    if (showing.isJump() || isLarge) {
      clear();
    }
    if (isLarge) {
      return Optional.empty();
    }
    var sent = new HashMap<FrameKey, Message>();
    showing.fresh().forEach(entry -> accept(entry, sent, showing));
    if (shown != null && (!shown.isCurrent(now) || isRead(showing))) {
      shown = null;
    }
    var next = waiting;
    if (next != null
        && (shown == null
            || (now.isPaused() && next.atNanos() >= showing.before().atNanos())
            || (next.isChange() && !shown.isChange()))) {
      waiting = null;
      shownAtNanos = showing.isJump() ? next.atNanos() : showing.clusterNanos();
      shown = next.isCurrent(now) && !isRead(showing) ? next : null;
      claim =
          MergeText.arrival(next.delivery(), next.message(), now)
              .map(text -> new CounterClaim.Arrival(next.delivery(), text));
    }
    return shown == null ? Optional.empty() : claim;
  }

  private boolean isRead(ShownMoment showing) {
    return showing.clusterNanos() - shownAtNanos >= READING_NANOS * showing.snapshot().clockRate();
  }

  private void clear() {
    shown = null;
    waiting = null;
  }

  private void accept(JournalEntry entry, Map<FrameKey, Message> sent, ShownMoment showing) {
    if (entry.event() instanceof JournalEvent.OperationsApplied
        || RecentEvents.changesNetwork(entry.event())) {
      clear();
    } else if (entry.event() instanceof JournalEvent.FrameSent frame) {
      sent.put(frame.frame(), frame.message());
    } else if (entry.event() instanceof JournalEvent.FrameDelivered delivery) {
      var flight = showing.before().flights().get(delivery.frame());
      var message = flight == null ? sent.get(delivery.frame()) : flight.message();
      if (message != null) {
        var isSought = showing.isJump() && entry.position() + 1 == showing.snapshot().position();
        offer(new Arrival(delivery, message, entry.atNanos()), isSought, showing.snapshot());
      }
    }
  }

  /// Queues a delivery, unless it repeats the one that is shown. A redundant delivery displaces a
  /// change only if the user has navigated to it.
  private void offer(Arrival arrival, boolean isSought, ClusterSnapshot now) {
    var isRepeat =
        shown != null
            && !now.isPaused()
            && shown.isChange() == arrival.isChange()
            && shown.message().equals(arrival.message());
    var isRelevant =
        arrival.isChange()
            || (!arrival.message().kind().isQuorum()
                && !PnOperations.carried(arrival.message()).isEmpty()
                && (isSought || waiting == null || !waiting.isChange()));
    if (isRelevant && !isRepeat) {
      waiting = arrival;
    }
  }
}
