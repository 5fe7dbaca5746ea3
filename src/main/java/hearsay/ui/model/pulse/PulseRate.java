package hearsay.ui.model.pulse;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Chooses the frame rate. The screen's refresh rate is used while the user acts or an update
/// spreads, and a lower idle rate is used otherwise. Idle frames that would change nothing are
/// skipped. Application thread only.
public final class PulseRate {
  /// The idle frame interval. At twelve frames a second, routine messages still appear to move.
  static final int IDLE_MILLIS = 1000 / 12;

  /// The duration of the longest fade animation after an event.
  public static final long FADE_NANOS = 2_500_000_000L;

  /// The duration of the longest movement after an event, which is that of the cards. What lasts
  /// longer only fades, and looks smooth at the idle rate.
  static final long ACTIVE_NANOS = 600_000_000L;

  /// How long a total rolls after a message has arrived. The rest fades, as the idle rate can show.
  static final long LANDED_NANOS = 200_000_000L;

  /// The fade duration for an anti-entropy round that changes nothing.
  static final long SHORT_FADE_NANOS = 750_000_000L;

  /// Maximum number of unread journal entries to inspect; a backlog of this size forces a redraw.
  public static final int MAX_UNREAD = 64;

  /// The number of directed links above which opening or closing a socket counts as routine.
  static final int MANY_LINKS = 300;

  /// If one read returns this many journal entries, the nodes are assumed to be saturating the CPU.
  static final int FLOOD_ENTRIES = 1_000;

  private static final long SECOND_NANOS = 1_000_000_000L;

  private final MessageFilter messages;
  private long shownSecond;

  private boolean isServerSeen;
  private long activeUntilNanos;
  private long fadedAtNanos;
  private long floodedUntilNanos;
  private long inputUntilNanos;
  private long pulsedNanos;
  private @Nullable Journal pulsedJournal;

  public PulseRate(MessageFilter messages, long realNanos) {
    this.messages = messages;
    fadedAtNanos = realNanos;
    floodedUntilNanos = realNanos;
    inputUntilNanos = realNanos;
    markActive(realNanos);
  }

  /// Records user input, whose effects the next frames must show at once.
  public void markInput(long realNanos) {
    markActive(realNanos);
    inputUntilNanos = realNanos + IDLE_MILLIS * 1_000_000L;
  }

  /// Records that the view models have been updated from a journal.
  public void markPulsed(Journal journal, long realNanos) {
    pulsedJournal = journal;
    pulsedNanos = realNanos;
  }

  /// Whether the view models need an update even if the journal has no new entry. They get one at
  /// the idle rate in any case.
  public boolean needsPulse(Journal journal, long realNanos) {
    return !journal.equals(pulsedJournal)
        || pulsedNanos - inputUntilNanos < 0
        || realNanos - pulsedNanos >= IDLE_MILLIS * 1_000_000L;
  }

  /// Switches to the full frame rate for a short time.
  public void markActive(long realNanos) {
    activeUntilNanos = realNanos + ACTIVE_NANOS;
    fadeUntil(realNanos + FADE_NANOS);
  }

  private void fadeUntil(long realNanos) {
    fadedAtNanos = Math.max(fadedAtNanos, realNanos);
  }

  /// Returns the delay until the next frame; 0 means the screen's next refresh.
  public int pauseMillis(long realNanos) {
    return realNanos - activeUntilNanos < 0 && realNanos - floodedUntilNanos >= 0 ? 0 : IDLE_MILLIS;
  }

  /// Whether a frame is needed. Frames are needed after a visible event, during animations, and
  /// once a second to update time labels. `unread` must have at most [#MAX_UNREAD] entries.
  public boolean isDue(long realNanos, List<JournalEntry> unread) {
    return realNanos - activeUntilNanos < 0
        || realNanos - fadedAtNanos < 0
        || Scheduler.SYSTEM.wallNanosAt(realNanos) / SECOND_NANOS != shownSecond
        || unread.size() == MAX_UNREAD
        || !unread.stream().allMatch(this::isInvisible);
  }

  private boolean isInvisible(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.DiscoveryContacted contact
        ? !isServerSeen && contact.isOk()
        : messages.hides(entry.event());
  }

  private long fadeNanos(JournalEntry entry) {
    var event = entry.event();
    var isRoutine =
        event instanceof JournalEvent.RoundStarted
            || event instanceof JournalEvent.FrameSent
            || event instanceof JournalEvent.FrameHeld
            || (event instanceof JournalEvent.FrameDelivered frame
                && frame.reception() == Reception.KNEW);
    return isInvisible(entry) ? 0 : isRoutine ? SHORT_FADE_NANOS : FADE_NANOS;
  }

  /// Records a displayed frame, which the [MessageFilter] must already have seen.
  ///
  /// @param isActive whether a command or playback is in progress
  /// @param isServerSeen whether discovery traffic is drawn
  public void onFrame(ShownMoment showing, boolean isActive, boolean isServerSeen, long realNanos) {
    this.isServerSeen = isServerSeen;
    shownSecond = Scheduler.SYSTEM.wallNanosAt(realNanos) / SECOND_NANOS;
    for (var entry : showing.fresh()) {
      fadeUntil(realNanos + fadeNanos(entry));
    }
    var snapshot = showing.snapshot();
    // Without a message delay nothing is animated, and drawing would slow the nodes down.
    if (showing.isLive() && snapshot.hopNanos() == 0 && showing.fresh().size() >= FLOOD_ENTRIES) {
      floodedUntilNanos = realNanos + SECOND_NANOS;
    }
    var moving =
        showing.isLive() && !snapshot.isPaused()
            ? snapshot.flights().values()
            : List.<InFlightMessage>of();
    if (isActive
        || showing.isJump()
        || showing.fresh().stream().anyMatch(entry -> isSignificant(entry, snapshot))) {
      markActive(realNanos);
    } else if (moving.stream().anyMatch(flight -> isInformative(flight, snapshot))) {
      activeUntilNanos = Math.max(activeUntilNanos, realNanos + LANDED_NANOS);
      fadeUntil(realNanos + FADE_NANOS);
    } else if (moving.stream()
        .anyMatch(flight -> !flight.waits() && messages.shown().has(flight))) {
      fadeUntil(realNanos + SHORT_FADE_NANOS);
    }
  }

  /// A routine message counts where it may be drawn large, with its name.
  private boolean isInformative(InFlightMessage flight, ClusterSnapshot snapshot) {
    return !flight.waits()
        && (snapshot.rounds().isOn()
            || (messages.shown().areNamed() && messages.shown().isAll())
            || flight.message().kind().isQuorum()
            || snapshot.wouldChangeReceiver(flight));
  }

  private static boolean isSignificant(JournalEntry entry, ClusterSnapshot snapshot) {
    return switch (entry.event()) {
      case JournalEvent.SocketOpened _, JournalEvent.SocketClosed _ ->
          snapshot.links().size() <= MANY_LINKS;
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.LinkEvent _ ->
          true;
      case JournalEvent.FrameEvent _, JournalEvent.GossipEvent _, JournalEvent.DiscoveryEvent _ ->
          false;
    };
  }
}
