package hearsay.journal.spread;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NetworkChanges;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Exchange.Cause;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Chooses one of the many exchanges that run at once. It is taken up with its first message, and
/// kept until it has ended and been read. Only an update, or news in place of routine, cuts it
/// short. In manual mode, it is the one that the user has just moved. Not thread-safe.
final class ExchangeChoice {
  /// How long an exchange stays after its last message has ended, in real time.
  static final long READING_NANOS = 4_000_000_000L;

  /// How long routine exchanges leave room for a change of the network, in real time.
  static final long QUIET_NANOS = 2 * READING_NANOS;

  private final ExchangeFold fold;
  private boolean isManual;
  private double clockRate;
  private boolean hasSent;
  private @Nullable Exchange chosen;

  /// Whether the user has let a message arrive or dropped it, and that is still to happen. The
  /// chosen exchange stays until then.
  private boolean isMoving;

  // Both are in cluster time.
  private long readAtNanos;
  private long quietUntilNanos = Long.MIN_VALUE;

  ExchangeChoice(ClusterSnapshot start) {
    fold = new ExchangeFold(start);
    isManual = start.isManual();
    clockRate = start.clockRate();
    hasSent = start.position() > 0;
  }

  Optional<Exchange> chosen() {
    return Optional.ofNullable(chosen);
  }

  boolean isRead(long clusterNanos) {
    return !isManual && clusterNanos >= readAtNanos;
  }

  void accept(JournalEntry entry) {
    var event = entry.event();
    var moved = fold.accept(entry);
    if (moved != null && (isChosen(moved) || takesOver(moved, entry))) {
      chosen = moved;
      long endNanos = event instanceof JournalEvent.FrameHeld it ? it.dueNanos() : entry.atNanos();
      readAtNanos = endNanos + (long) (READING_NANOS * clockRate);
    } else if (isOutdatedBy(event)) {
      chosen = null;
    }
    if (event instanceof JournalEvent.Moved(var move)) {
      isMoving = move instanceof Step.Deliver || move instanceof Step.Drop;
    } else if (isEnd(event)) {
      isMoving = false;
    } else if (event instanceof JournalEvent.FrameSent) {
      hasSent = true;
    } else if (event instanceof JournalEvent.PaceChanged pace) {
      clockRate = pace.clockRate();
    } else if (event instanceof JournalEvent.DeliveryChanged mode) {
      isManual = mode.isManual();
    } else if (hasSent && NetworkChanges.include(event)) {
      quietUntilNanos = entry.atNanos() + (long) (QUIET_NANOS * clockRate);
    }
  }

  private static boolean isEnd(JournalEvent event) {
    return event instanceof JournalEvent.FrameDelivered || event instanceof JournalEvent.FrameLost;
  }

  private boolean isChosen(Exchange exchange) {
    return chosen != null && chosen.first().frame().equals(exchange.first().frame());
  }

  private boolean takesOver(Exchange other, JournalEntry entry) {
    var event = entry.event();
    if (!(event instanceof JournalEvent.FrameSent) || other.legs().size() > 1) {
      return isEnd(event) && (isMoving || isOutdatedBy(event));
    }
    if (chosen == null || isRead(entry.atNanos())) {
      return isManual || other.isNews() || entry.atNanos() >= quietUntilNanos;
    } else if (chosen.begin() == other.begin()) {
      // Which socket is written first is a matter of chance.
      return chosen.first().isInFlight()
          && (chosen.isNews() != other.isNews()
              ? other.isNews()
              : NodeNames.ORDER.compare(other.first().link().to(), chosen.first().link().to()) < 0);
    } else if (isManual) {
      return other.cause() == Cause.TIMER;
    }
    var isRoutine = !chosen.isNews() && chosen.legs().stream().noneMatch(Exchange.Leg::isChange);
    return other.isNews() && isRoutine;
  }

  /// Whether the event makes the chosen exchange old news, or its outcome untrue.
  private boolean isOutdatedBy(JournalEvent event) {
    if (chosen == null) {
      return false;
    } else if (isMoving && isEnd(event)) {
      return true;
    } else if (event instanceof JournalEvent.Moved(var move)) {
      return move instanceof Step.Send || move instanceof Step.Duplicate;
    } else if (event instanceof JournalEvent.FrameDelivered delivery) {
      return delivery.reception() == Reception.CHANGED
          && chosen.outcome().filter(it -> it.link().to().equals(delivery.link().to())).isPresent();
    } else if (event instanceof JournalEvent.OperationsApplied) {
      return isManual || chosen.cause() != Cause.UPDATE || !chosen.isOpen();
    }
    return NetworkChanges.include(event)
        || event instanceof JournalEvent.NodeRemoved
        || event instanceof JournalEvent.RequestStarted
        || event instanceof JournalEvent.DeliveryChanged;
  }
}
