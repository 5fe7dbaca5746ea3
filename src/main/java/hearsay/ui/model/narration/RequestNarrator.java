package hearsay.ui.model.narration;

import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Narrates the read or quorum write whose status changed last. Its outcome stays on screen until
/// the next update, link change or node start.
final class RequestNarrator {
  /// The number of journal entries that are replayed after a seek.
  private static final int MAX_REPLAYED = 5_000;

  private final Supplier<Journal> journal;
  private @Nullable ClientRequest shown;

  RequestNarrator(Supplier<Journal> journal) {
    this.journal = journal;
  }

  Optional<String> onFrame(ShownMoment showing) {
    if (showing.isJump()) {
      shown = null;
      var end = showing.snapshot().position();
      journal.get().read(Math.max(0, end - MAX_REPLAYED), MAX_REPLAYED).stream()
          .takeWhile(entry -> entry.position() < end)
          .forEach(this::accept);
    } else {
      showing.fresh().forEach(this::accept);
    }
    return Optional.ofNullable(shown).map(RequestText::sentence);
  }

  private void accept(JournalEntry entry) {
    if (entry.event() instanceof JournalEvent.RequestEvent event) {
      shown = event.request();
    } else if (shown != null && supersedes(entry.event(), shown)) {
      shown = null;
    }
  }

  private static boolean supersedes(JournalEvent event, ClientRequest request) {
    var mayStartMerge =
        event instanceof JournalEvent.LinkFaultsChanged
            || event instanceof JournalEvent.NodeStarted;
    return event instanceof JournalEvent.OperationClicked
        || event instanceof JournalEvent.ClusterStarted
        || event instanceof JournalEvent.Forked
        || (mayStartMerge && !request.isWaiting());
  }
}
