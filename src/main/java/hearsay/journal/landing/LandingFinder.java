package hearsay.journal.landing;

import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.description.Replicas;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the [Landings] of a moment. The result depends only on the arguments. An instance merely
/// remembers what it has read, so that asking it in every frame is cheap. Not thread-safe.
public final class LandingFinder {
  /// The most entries that are searched for messages that have ended.
  private static final int MAX_BACK = 2_000;

  private @Nullable Journal source;
  private long position;
  private Landings found = Landings.NONE;

  /// Returns the same instance for as long as the result is equal.
  ///
  /// @param now a snapshot of the journal
  /// @param clusterNanos the cluster time shown
  /// @param tellsRoutine whether an exchange that changes nothing may be told, as on *Inside*
  public Landings at(
      Journal journal, ClusterSnapshot now, long clusterNanos, boolean tellsRoutine) {
    if (!journal.equals(source) || position != now.position()) {
      source = journal;
      position = now.position();
      var moving = Forecast.moving(now);
      var ended = ended(journal, now);
      var told = moving.stream().findFirst().or(() -> ended.reversed().stream().findFirst());
      var next = new Landings(moving, ended, told, Optional.empty());
      found = next.equals(found) ? found : next;
    }
    return found;
  }

  private static List<Landing> ended(Journal journal, ClusterSnapshot now) {
    var ended = new ArrayList<Landing>();
    if (now.nodes().size() > Replicas.MAX_BAR_NODES) {
      return ended;
    }
    long first = Math.max(journal.begin(), now.position() - MAX_BACK);
    long begin =
        JournalPages.backward(journal, now.position())
            .limit(MAX_BACK)
            .map(it -> it.event() instanceof JournalEvent.Stepped step ? step.begin() : -1L)
            .filter(it -> it >= 0)
            .findFirst()
            .orElse(first);
    var at = journal.snapshotAt(Math.max(first, begin));
    for (var entry : JournalPages.forward(journal, at.position(), now.position()).toList()) {
      for (var landing : ended(entry, at).stream().toList()) {
        ended.removeIf(it -> replaces(landing, it));
        ended.add(landing);
      }
      at = at.with(entry);
    }
    return ended;
  }

  private static boolean replaces(Landing later, Landing earlier) {
    return later.outcome() == Outcome.LOST || earlier.outcome() == Outcome.LOST
        ? later.link().equals(earlier.link())
        : later.link().to().equals(earlier.link().to());
  }

  private static Optional<Landing> ended(JournalEntry entry, ClusterSnapshot before) {
    if (entry.event() instanceof JournalEvent.FrameLost lost) {
      return expected(lost.frame(), before)
          .filter(it -> it.outcome() == Outcome.TAKEN || it.flight().waits())
          .map(it -> new Landing(it.flight(), Outcome.LOST, it.held(), Tally.ZERO, entry));
    } else if (entry.event() instanceof JournalEvent.FrameDelivered delivery) {
      var isTaken = StateChange.isMadeBy(delivery) || delivery.reception() == Reception.BUFFERED;
      return expected(delivery.frame(), before)
          .filter(it -> isTaken || it.flight().waits())
          .map(
              it ->
                  new Landing(
                      it.flight(),
                      isTaken
                          ? Outcome.TAKEN
                          : it.outcome() == Outcome.TAKEN ? Outcome.BOUNCED : it.outcome(),
                      delivery.before(),
                      it.replaced(),
                      entry));
    }
    return Optional.empty();
  }

  private static Optional<Landing> expected(FrameKey frame, ClusterSnapshot before) {
    return Optional.ofNullable(before.flights().get(frame)).flatMap(it -> Forecast.of(it, before));
  }
}
