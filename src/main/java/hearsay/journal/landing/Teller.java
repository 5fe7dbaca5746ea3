package hearsay.journal.landing;

import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NetworkChanges;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Exchange;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the message that is told. It is taken up when it is sent, and kept until it has ended
/// and been read. Only a step, a message of a higher [Rank] or a later change at its receiver cuts
/// it short. In manual mode, it is the one that the user has just moved.
final class Teller {
  /// How long routine exchanges leave room for a change of the network, in real time.
  private static final long QUIET_NANOS = 8_000_000_000L;

  /// An exchange takes two sentences. In real time.
  private static final long EXCHANGE_READING_NANOS = 4_000_000_000L;

  private enum Rank {
    ROUTINE,

    /// It changes nothing itself, but belongs to an exchange between nodes that differ.
    QUESTION,

    /// It lands, but is lost, bounces off, or serves a quorum request.
    MINOR,
    NEWS,

    /// It repairs a node that has just started, or frees operations from a buffer.
    REPAIR
  }

  /// A message, and its exchange if exchanges are told.
  record Told(Transit message, @Nullable Exchange exchange) {}

  /// The nodes that have started since the latest update.
  private final Set<String> newcomers = new HashSet<>();

  /// See [#rivals].
  private final Set<Transit> rivals = new LinkedHashSet<>();

  private boolean isManual;
  private boolean isPaused;
  private boolean isBuiltInCounter;
  private boolean hasSent;
  private double clockRate;
  private @Nullable Told chosen;
  private @Nullable Told outdated;

  /// A duplicate, a late message or a tie that has ended and waits for its turn.
  private @Nullable Transit next;

  // Both are in cluster time.
  private long readAtNanos;
  private long quietUntilNanos = Long.MIN_VALUE;

  Teller(ClusterSnapshot start) {
    isManual = start.isManual();
    isPaused = start.isPaused();
    isBuiltInCounter = start.rule().isStateBasedCounter();
    clockRate = start.clockRate();
    hasSent = start.position() > 0;
  }

  /// Entries can lag behind the clock, so the time shown must not change any field.
  @Nullable Told at(long clusterNanos) {
    if (!isRead(clusterNanos)) {
      return chosen;
    }
    return next != null && clusterNanos - readAtNanos < scaled(Landings.READING_NANOS)
        ? new Told(next, null)
        : null;
  }

  /// The latest to be told, unless events have outdated it.
  @Nullable Told latest() {
    return next == null ? chosen : new Told(next, null);
  }

  @Nullable Told outdated() {
    return outdated;
  }

  /// The questions in flight that a node has sent with a told one, to nodes that differ from it.
  /// Any of them may get the answer that is told next, so all are shown.
  Stream<Transit> rivals() {
    return rivals.stream().filter(Transit::isInFlight);
  }

  private boolean isRead(long clusterNanos) {
    return chosen == null || (!isManual && clusterNanos >= readAtNanos);
  }

  private long scaled(long realNanos) {
    return (long) (realNanos * clockRate);
  }

  /// Takes an entry about a message.
  ///
  /// @param exchange the exchange that the entry begins or continues, if exchanges are told
  void acceptMessage(JournalEntry entry, Transit message, @Nullable Exchange exchange) {
    hasSent = true;
    long atNanos = entry.atNanos();
    if (next != null && isRead(atNanos)) {
      choose(new Told(next, null), readAtNanos);
    }
    if (isManual && message.isInFlight() && !message.flight.waits()) {
      return; // it is about to get its name
    }
    var other = new Told(message, exchange);
    noteRivals(other);
    if (chosen != null && isSame(chosen, other)) {
      var queued = next;
      var staysOnChange = chosen.message.outcome == Outcome.TAKEN && !message.lands;
      choose(new Told(staysOnChange ? chosen.message : message, exchange), endNanos(entry));
      next = queued;
    } else if (message.isInFlight() ? startsOver(other, entry) : endsOver(other, atNanos)) {
      choose(other, endNanos(entry));
    } else if (!message.isInFlight() && isWorthATurn(message)) {
      next = message;
    }
    if (next != null && !next.equals(message) && changes(message, next.to())) {
      next = null;
    }
  }

  private void noteRivals(Told other) {
    rivals.removeIf(it -> !it.isInFlight());
    if (chosen != null
        && isNewsQuestion(chosen)
        && isNewsQuestion(other)
        && isSameSend(chosen.message, other.message)) {
      rivals.add(chosen.message);
      rivals.add(other.message);
    }
  }

  private static boolean isNewsQuestion(Told told) {
    return told.exchange != null
        && told.exchange.isNews()
        && Exchange.isQuestion(told.message.message().kind());
  }

  private static boolean isSameSend(Transit own, Transit other) {
    return own.isInFlight()
        && own.from().equals(other.from())
        && own.message().equals(other.message());
  }

  private static long endNanos(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.FrameHeld it ? it.dueNanos() : entry.atNanos();
  }

  private void choose(Told told, long endNanos) {
    chosen = told;
    next = null;
    var readingNanos = told.exchange == null ? Landings.READING_NANOS : EXCHANGE_READING_NANOS;
    readAtNanos = endNanos + scaled(readingNanos);
    if (rank(told) == Rank.REPAIR) {
      quietUntilNanos = endNanos + scaled(QUIET_NANOS);
    }
  }

  private static boolean isSame(Told one, Told other) {
    return one.message.equals(other.message)
        || (one.exchange != null
            && other.exchange != null
            && one.exchange.first().frame().equals(other.exchange.first().frame()));
  }

  private static boolean changes(Transit message, String node) {
    return message.hasBroughtNews() && message.to().equals(node);
  }

  /// Whether a message that has just been sent or held takes the place of the chosen one.
  private boolean startsOver(Told other, JournalEntry entry) {
    var message = other.message;
    var isOpening =
        entry.event() instanceof JournalEvent.FrameSent
            && other.exchange != null
            && other.exchange.legs().size() == 1;
    if (!message.lands && !isOpening && !isManual) {
      return false;
    }
    var rank = rank(other);
    var told = chosen;
    if (told == null || isRead(entry.atNanos())) {
      return isManual || rank != Rank.ROUTINE || entry.atNanos() >= quietUntilNanos;
    }
    int order = rank.compareTo(rank(told));
    var own = told.message;
    if (isSameSend(own, message)) {
      // Of one send to several peers, which socket is written first is a matter of chance.
      return order > 0 || (order == 0 && NodeNames.ORDER.compare(message.to(), own.to()) < 0);
    }
    var overtakes = own.isInFlight() && own.to().equals(message.to()) && message.isAheadOf(own);
    return !isManual && message.lands && (order > 0 || (order == 0 && overtakes));
  }

  /// Whether a message that has just arrived or been lost takes the place of the chosen one.
  private boolean endsOver(Told other, long atNanos) {
    var message = other.message;
    var told = chosen;
    if (!message.lands || isOldNewsToANewcomer(message)) {
      return false;
    } else if (told == null || isRead(atNanos) || isPaused || message.flight.waits()) {
      return true;
    }
    return changes(message, told.message.to()) || rank(other).compareTo(rank(told)) > 0;
  }

  private boolean isWorthATurn(Transit message) {
    var isLate =
        message.outcome == Outcome.BOUNCED
            && !message.hasBroughtNews()
            && !message.message().kind().isQuorum()
            && (message.isDuplicate()
                || chosen == null
                || !chosen.message.message().equals(message.message()));
    return message.lands && !isOldNewsToANewcomer(message) && (isLate || isRemarkable(message));
  }

  /// To say that nothing changes at a node that has just caught up would deny what one has seen.
  private boolean isOldNewsToANewcomer(Transit message) {
    return message.outcome == Outcome.BOUNCED
        && !message.hasBroughtNews()
        && !message.flight.waits()
        && newcomers.contains(message.to());
  }

  private static boolean isRemarkable(Transit message) {
    var delivery = message.delivery();
    return delivery != null && delivery.isRemarkable();
  }

  private Rank rank(Told told) {
    var message = told.message;
    if (!message.lands) {
      return told.exchange != null && told.exchange.isNews() ? Rank.QUESTION : Rank.ROUTINE;
    } else if (message.outcome == Outcome.TIED) {
      return Rank.NEWS;
    }
    var isNews =
        message.isInFlight()
            ? !message.isDuplicate() && !message.message().kind().isQuorum()
            : message.hasBroughtNews();
    if (!isNews) {
      return Rank.MINOR;
    }
    return newcomers.contains(message.to()) || isRemarkable(message) ? Rank.REPAIR : Rank.NEWS;
  }

  /// Takes an entry that is about no message.
  void accept(JournalEntry entry) {
    var event = entry.event();
    if (chosen != null && isOutdatedBy(event, chosen)) {
      outdated = chosen;
      chosen = null;
      next = null;
    }
    if (event instanceof JournalEvent.OperationsApplied) {
      newcomers.clear();
    } else if (event instanceof JournalEvent.ClusterStarted start) {
      isBuiltInCounter = start.rule().isStateBasedCounter();
      clockRate = ClusterFold.apply(ClusterSnapshot.EMPTY, entry).clockRate();
    } else if (event instanceof JournalEvent.PaceChanged pace) {
      clockRate = pace.clockRate();
    } else if (event instanceof JournalEvent.DeliveryChanged mode) {
      isManual = mode.isManual();
    } else if (event instanceof JournalEvent.Paused || event instanceof JournalEvent.Resumed) {
      isPaused = event instanceof JournalEvent.Paused;
    } else if (hasSent && NetworkChanges.include(event)) {
      quietUntilNanos = entry.atNanos() + scaled(QUIET_NANOS);
      if (event instanceof JournalEvent.NodeStarted start) {
        newcomers.add(start.node());
      }
    }
  }

  /// Whether the event makes the chosen message old news, or what is said of it untrue.
  private boolean isOutdatedBy(JournalEvent event, Told told) {
    var isLanding = !isManual && told.message.lands && told.message.isInFlight();
    if (event instanceof JournalEvent.Moved(var move)) {
      return move instanceof Step.Send || move instanceof Step.Duplicate;
    } else if (event instanceof JournalEvent.Stepped step) {
      return told.message.endPosition() < step.begin();
    } else if (event instanceof JournalEvent.RoundStarted) {
      return isManual;
    } else if (event instanceof JournalEvent.OperationsApplied) {
      return !isLanding || (told.exchange != null && told.exchange.isPull());
    } else if (event instanceof JournalEvent.LinkFaultsChanged) {
      // An old story of a cart or a custom rule cuts each link after one merge.
      return isBuiltInCounter && !isLanding;
    }
    return NetworkChanges.include(event)
        || event instanceof JournalEvent.NodeRemoved
        || event instanceof JournalEvent.RequestStarted
        || event instanceof JournalEvent.DeliveryChanged;
  }
}
