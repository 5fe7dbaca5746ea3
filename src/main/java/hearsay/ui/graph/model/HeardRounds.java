package hearsay.ui.graph.model;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.journal.verdict.Settling;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads from a journal in which round each node heard the latest update. It reads the entries of a
/// curve only once. Not thread-safe.
public final class HeardRounds {
  private record Source(Journal journal, long position, int rounds) {}

  private final Map<String, Integer> heard = new HashMap<>();
  private @Nullable Source source;

  /// Returns the round of each node that is up to date. There are none until the gossip is over, or
  /// if the journal has discarded the update.
  public Map<String, Integer> at(Journal journal, ClusterSnapshot now) {
    var curve = Settling.finishedCurve(now).orElse(null);
    if (curve == null || curve.position() < journal.begin()) {
      source = null;
      return Map.of();
    }
    var wanted = new Source(journal, curve.position(), curve.rounds());
    if (!wanted.equals(source)) {
      source = wanted;
      read(journal, curve, now.position());
    }

    var rounds = new HashMap<String, Integer>();
    for (var node : GossipRounds.upToDate(now.running())) {
      var round = heard.get(node.name());
      if (round != null && node.state().hasUpdate()) {
        rounds.put(node.name(), round);
      }
    }
    return Collections.unmodifiableMap(rounds);
  }

  /// Notes the round of each node's last change, which is the one that brought it up to date.
  private void read(Journal journal, SpreadCurve curve, long end) {
    heard.clear();
    GossipRounds.upToDate(journal.snapshotAt(curve.position() + 1).running())
        .forEach(node -> heard.put(node.name(), 0));
    int round = 0;
    for (var event :
        JournalPages.forward(journal, curve.position() + 1, end)
            .map(JournalEntry::event)
            .toList()) {
      if (event instanceof JournalEvent.GossipRoundBegan) {
        round++;
      } else if (event instanceof JournalEvent.FrameDelivered it
          && it.reception() == Reception.CHANGED) {
        heard.put(it.link().to(), round);
      }
    }
  }
}
