package hearsay.ui.graph;

import hearsay.journal.Journal;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.Recovery;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Shows the two beats of a [Recovery] one after the other. The sides stay apart for a moment after
/// the last state has arrived, so that their new values can be read, and for as long as the user
/// aims at something. A jump shows what the journal says at once.
final class RecoveryPacer {
  private @Nullable MergeHistory history;
  private ShownSides sides = ShownSides.of(ClusterSnapshot.EMPTY);
  private Optional<MergeTable> table = Optional.empty();
  private boolean isLingering;
  private long lingersSinceNanos;

  /// What decides beside the journal whether healed sides stay apart.
  enum Pace {
    /// They never do, because that would tell that they have not yet agreed.
    CONCEALED,
    JUMP,
    PLAYING,
    /// The user is about to click.
    HELD
  }

  /// Follows the journal to a snapshot, and returns whether the cards need other places.
  boolean update(Journal journal, ClusterSnapshot now, Pace pace, long realNanos) {
    history = MergeHistory.of(journal, history);
    var recovery = history.at(now);
    var before = sides;
    var tableBefore = table;
    var joined =
        recovery
            .apart()
            .or(() -> Optional.of(before.origin()).filter(_ -> mayLinger(now, pace)))
            .filter(_ -> pace != Pace.CONCEALED)
            .flatMap(origin -> ShownSides.joined(origin, now));
    lingersSinceNanos = isLingering ? lingersSinceNanos : realNanos;
    var isOver =
        recovery.apart().isEmpty()
            && pace != Pace.HELD
            && realNanos - lingersSinceNanos >= Recovery.LINGER.toNanos();
    joined = joined.filter(_ -> !isOver);
    isLingering = joined.isPresent() && recovery.apart().isEmpty();
    sides = joined.orElseGet(() -> ShownSides.of(now));
    table = recovery.table().filter(_ -> !isLingering);
    return !table.equals(tableBefore) || !sides.joinedIn().equals(before.joinedIn());
  }

  private boolean mayLinger(ClusterSnapshot now, Pace pace) {
    return pace != Pace.JUMP
        && sides.list().size() > now.groups().size()
        && now.position() >= sides.now().position();
  }

  ShownSides sides() {
    return sides;
  }

  Optional<MergeTable> table() {
    return table;
  }

  boolean isExchanging() {
    return !isLingering && !sides.joinedIn().isEmpty();
  }

  /// Whether the sides are about to close up.
  boolean isLingering() {
    return isLingering;
  }
}
