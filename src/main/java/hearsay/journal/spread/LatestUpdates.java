package hearsay.journal.spread;

import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Tracks the spread of the latest operation and of those concurrent with it. Not thread-safe.
public final class LatestUpdates {
  /// The maximum number of journal entries searched, which limits a search to a few milliseconds.
  public static final int MAX_BACK = 20_000;

  /// Number of recent operations to replay when searching for concurrent ones.
  private static final int INITIAL_CONCURRENT = 8;

  /// The number of operations to replay if the last [#INITIAL_CONCURRENT] operations are
  /// concurrent.
  private static final int MAX_CONCURRENT = 200;

  /// The number of journal entries to look ahead for the remaining messages of a broadcast.
  private static final int STEP_ENTRIES = 64;

  private static final long STEP_MILLIS = 50;

  private final List<SpreadFold> tracked = new ArrayList<>();

  private @Nullable ExternalUpdates externalUpdates;

  /// Updates received from an external node, keyed by the node that made them.
  public record ExternalUpdates(String sender, Map<String, Tally> operations) {}

  /// Reconstructs the tracker's state just before the given journal position.
  public static LatestUpdates before(Journal journal, long position) {
    var updates = before(journal, position, INITIAL_CONCURRENT);
    return updates.tracked.size() < INITIAL_CONCURRENT
        ? updates
        : before(journal, position, MAX_CONCURRENT);
  }

  private static LatestUpdates before(Journal journal, long position, int operations) {
    var updates = new LatestUpdates();
    var from =
        JournalPages.backward(journal, position)
            .limit(MAX_BACK)
            .filter(entry ->
                entry.event() instanceof JournalEvent.OperationClicked
                    || isExternalUpdate(entry.event()))
            .limit(operations)
            .mapToLong(JournalEntry::position)
            .min();
    if (from.isPresent()) {
      var previous = new AtomicReference<>(ClusterSnapshot.EMPTY);
      JournalPages.forward(journal, from.getAsLong(), position)
          .forEach(entry ->
              updates.accept(
                  entry,
                  entry.event() instanceof JournalEvent.OperationsApplied
                      ? previous.updateAndGet(
                          near -> journal.snapshotAt(entry.position() + 1, near))
                      : ClusterSnapshot.EMPTY));
    }
    return updates;
  }

  /// Processes a journal entry. If the entry records an operation, `now` must be the snapshot just
  /// after the entry.
  public void accept(JournalEntry entry, ClusterSnapshot now) {
    tracked.removeIf(spread -> spread.isEndedBy(entry.event()));
    tracked.forEach(spread -> spread.accept(entry));
    switch (entry.event()) {
      case JournalEvent.ClusterStarted _ -> {
        tracked.clear();
        externalUpdates = null;
      }
      case JournalEvent.FrameDelivered delivered when isExternalUpdate(delivered) ->
          receiveExternal(delivered);
      // Tracking a huge batch would check every message against every operation.
      case JournalEvent.OperationsApplied _
          when now.nodes().size() > MAX_CONCURRENT && now.operations().isLargeBatch() -> {
        tracked.clear();
        externalUpdates = null;
      }
      case JournalEvent.OperationsApplied applied when applied.note() == null -> {
        var latest = new SpreadFold(entry, applied, now);
        // Keep only the concurrent suffix, so the result does not depend on where replay began.
        int first = tracked.size();
        while (first > 0 && tracked.get(first - 1).isConcurrentWith(latest, now)) {
          first--;
        }
        tracked.subList(0, first).clear();
        tracked.add(latest);
        externalUpdates = null;
      }
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  public static boolean isExternalUpdate(JournalEvent event) {
    return event instanceof JournalEvent.FrameDelivered delivered
        && delivered.reception() == Reception.CHANGED
        && delivered.note() == null
        && NodeNames.isAddress(delivered.link().from());
  }

  /// Records external updates, ignoring tracked operations that the external node merely relays.
  private void receiveExternal(JournalEvent.FrameDelivered delivered) {
    var operations =
        PnOperations.byNode(
            PnOperations.missing(delivered.before().history(), delivered.after().history()));
    spreads().forEach(spread -> operations.remove(spread.origin()));
    if (!operations.isEmpty()) {
      tracked.clear();
      externalUpdates = new ExternalUpdates(delivered.link().from(), operations);
    }
  }

  /// Returns the latest updates if they came from an external node, and otherwise empty.
  public Optional<ExternalUpdates> externalUpdates() {
    return Optional.ofNullable(externalUpdates);
  }

  /// Returns how far each tracked operation has propagated, oldest first. Large batches of
  /// operations in large clusters are not tracked.
  public List<Spread> spreads() {
    return tracked.stream().map(spread -> spread.result(List.of())).toList();
  }

  /// Returns each operation's `Spread` at a journal position. If the position is in the middle of a
  /// broadcast, the remaining messages of that broadcast are included.
  public List<Spread> spreadsAt(Journal journal, long position) {
    var around = journal.read(Math.max(0, position - 1), STEP_ENTRIES);
    var next =
        around.stream()
            .takeWhile(entry -> entry.wallMillis() - around.getFirst().wallMillis() <= STEP_MILLIS)
            .toList();
    return tracked.stream().map(spread -> spread.result(next)).toList();
  }
}
