package hearsay.journal.spread;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the [Exchange] that the *Inside* stage tells. The result depends only on the journal and
/// the moment. An instance merely remembers how far it has read, so that asking it in every frame
/// is cheap. Not thread-safe.
public final class ToldExchange {
  /// Reading starts one to two blocks of this many entries before the moment. Fixed starts give the
  /// same result after a jump as after following the journal.
  static final int BLOCK = 2_048;

  private @Nullable Journal source;
  private ExchangeChoice choice = new ExchangeChoice(ClusterSnapshot.EMPTY);
  private long from;
  private long end;

  /// Returns the exchange that is being told. There is none between two exchanges, nor unless the
  /// nodes are state-based counters that gossip by themselves or in manual mode.
  ///
  /// @param now a snapshot of the journal
  /// @param clusterNanos the cluster time shown
  public Optional<Exchange> at(Journal journal, ClusterSnapshot now, long clusterNanos) {
    return latest(journal, now).filter(_ -> !choice.isRead(clusterNanos));
  }

  /// Returns the exchange that is being told or was told last, unless it has become outdated.
  public Optional<Exchange> latest(Journal journal, ClusterSnapshot now) {
    if (!now.rule().isStateBasedCounter()
        || now.rounds().isOn()
        || now.environment().bug().affectsReplication()) {
      return Optional.empty();
    }
    long start = Math.max(journal.begin(), (now.position() / BLOCK - 1) * BLOCK);
    if (!journal.equals(source) || start != from || now.position() < end) {
      source = journal;
      choice = new ExchangeChoice(journal.snapshotAt(start));
      from = start;
      end = start;
    }
    if (end < now.position()) {
      JournalPages.forward(journal, end, now.position()).forEach(choice::accept);
      end = now.position();
    }
    return choice.chosen();
  }
}
