package hearsay.ui.model.pulse;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.verdict.Lag;
import hearsay.ui.model.pulse.ShownMessages.CatchUp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Follows the journal to find out since when each side has been catching up, and so which messages
/// are [shown][ShownMessages]. Application thread only.
public final class MessageFilter {
  /// The most entries that are replayed after a jump. Beyond that, a side that is catching up shows
  /// all its messages.
  private static final int MAX_REPLAYED = 1_000;

  /// In a larger cluster, routine messages would hide the updates, so they are drawn only on
  /// request.
  private static final int MAX_NODES = 12;

  /// Which routine messages are wanted.
  public enum Mode {
    ALL,
    /// Those sent while their side is catching up.
    CATCHING_UP,
    /// Those of [#CATCHING_UP], except the ones that only compare states.
    WITHOUT_DIGESTS,
    /// None, because they would tell that a side is not up to date.
    NONE
  }

  private final Supplier<Journal> journal;
  private Map<String, CatchUp> catchUps = Map.of();
  private Set<String> upToDate = Set.of();
  private ShownMessages shown = ShownMessages.ALL;
  private boolean hasBegun;
  private boolean isInside;

  public MessageFilter(Supplier<Journal> journal) {
    this.journal = journal;
  }

  /// The result for the latest frame. It is the same instance for as long as it is equal.
  public ShownMessages shown() {
    return shown;
  }

  /// From the next frame on, names the messages and draws the routine ones too, unless [Mode#NONE]
  /// hides them.
  public void setInside(boolean isInside) {
    this.isInside = isInside;
  }

  public void onFrame(ShownMoment showing, Mode mode, @Nullable FrameKey selected) {
    var now = showing.snapshot();
    if (showing.isJump() || !hasBegun) {
      replay(showing.before(), now);
    } else if (!showing.fresh().isEmpty()) {
      walk(showing.before(), showing.fresh(), now);
    }
    hasBegun = true;
    if (now.isPaused()) {
      // Time stands still, so the messages of a catch-up that has ended would never fade.
      catchUps = new HashMap<>(catchUps);
      catchUps.values().removeIf(it -> !it.isOpen());
    }
    // An imported trace has no sides, in manual mode every message is the user's, and in rounds the
    // useless calls are half of the story.
    var isCrowd = now.nodes().size() > MAX_NODES;
    var isAll =
        mode == Mode.ALL
            || now.isManual()
            || now.rounds().isOn()
            || now.groups().isEmpty()
            || (isInside && mode != Mode.NONE && !isCrowd);
    var next =
        new ShownMessages(
            isAll,
            isAll || isCrowd || mode == Mode.NONE ? Map.of() : catchUps,
            selected,
            isInside,
            mode == Mode.ALL || mode == Mode.CATCHING_UP);
    shown = next.equals(shown) ? shown : next;
  }

  /// Whether an event that follows the latest frame is hidden traffic within sides that are up to
  /// date, so that it cannot change the picture.
  boolean hides(JournalEvent event) {
    if (shown.isAll()) {
      return false;
    } else if (event instanceof JournalEvent.FrameSent sent) {
      return isUpToDate(sent.link()) && !sent.message().kind().isQuorum();
    } else if (event instanceof JournalEvent.FrameHeld held) {
      return isUpToDate(held.link()) && !held.kind().isQuorum() && held.name() == null;
    } else if (event instanceof JournalEvent.FrameDelivered frame) {
      return isUpToDate(frame.link())
          && !frame.kind().isQuorum()
          && frame.reception() == Reception.KNEW
          && !frame.frame().equals(shown.selected());
    }
    return event instanceof JournalEvent.RoundStarted
        || event instanceof JournalEvent.RoundRescheduled;
  }

  private boolean isUpToDate(Link link) {
    return upToDate.contains(link.from()) && upToDate.contains(link.to());
  }

  /// Replays the time since the oldest message was sent that moves in either snapshot.
  private void replay(ClusterSnapshot before, ClusterSnapshot now) {
    var source = journal.get();
    long oldest =
        Stream.of(before, now)
            .flatMap(it -> it.flights().values().stream())
            .filter(flight -> !flight.waits())
            .mapToLong(InFlightMessage::position)
            .reduce(before.position(), Math::min);
    var isKnown = oldest >= Math.max(source.begin(), now.position() - MAX_REPLAYED);
    var start = isKnown && oldest < now.position() ? source.snapshotAt(oldest) : now;
    catchUps = Map.of();
    follow(List.of(), start);
    if (start.position() < now.position()) {
      walk(start, source.read(oldest, (int) (now.position() - oldest)), now);
    }
  }

  /// Compares the sides before and after every cause of a catch-up, so that the result does not
  /// depend on how the entries fall into frames.
  private void walk(ClusterSnapshot before, List<JournalEntry> entries, ClusterSnapshot now) {
    var isWalked = now.nodes().size() <= MAX_NODES && entries.size() <= MAX_REPLAYED;
    var at = before;
    int from = 0;
    for (int to = 1; isWalked && to < entries.size(); to++) {
      if (isCause(entries.get(to)) != isCause(entries.get(to - 1))) {
        at = ClusterFold.apply(at, entries.subList(from, to));
        follow(entries.subList(from, to), at);
        from = to;
      }
    }
    follow(entries.subList(from, entries.size()), now);
  }

  /// Begins and ends catch-ups. Without `entries`, it is not known when they began.
  private void follow(List<JournalEntry> entries, ClusterSnapshot now) {
    upToDate = Lag.onUpToDateSides(now);
    var begun =
        entries.stream()
            .filter(MessageFilter::isCause)
            .findFirst()
            .or(() -> entries.stream().findFirst())
            .map(cause -> new CatchUp(cause.position(), cause.atNanos(), Long.MAX_VALUE))
            .orElse(new CatchUp(0, 0, Long.MAX_VALUE));
    var next = new HashMap<String, CatchUp>();
    for (var side : now.groups()) {
      long endNanos = lastChangeNanos(entries, side).orElse(now.atNanos());
      for (var node : side.members()) {
        var known = catchUps.get(node);
        if (!upToDate.contains(node)) {
          next.put(node, known != null && known.isOpen() ? known : begun);
        } else if (known != null) {
          next.put(
              node,
              known.isOpen() ? new CatchUp(known.from(), known.fromNanos(), endNanos) : known);
        }
      }
    }
    catchUps = next;
  }

  private static Optional<Long> lastChangeNanos(List<JournalEntry> entries, Group side) {
    return entries.reversed().stream()
        .filter(entry ->
            entry.event() instanceof JournalEvent.FrameDelivered frame
                && frame.reception() == Reception.CHANGED
                && side.members().contains(frame.link().to()))
        .findFirst()
        .map(JournalEntry::atNanos);
  }

  /// Whether an entry can put a side behind, as an update, a heal or a restart does.
  private static boolean isCause(JournalEntry entry) {
    return !(entry.event() instanceof JournalEvent.FrameEvent
        || entry.event() instanceof JournalEvent.GossipEvent
        || entry.event() instanceof JournalEvent.DiscoveryEvent);
  }
}
