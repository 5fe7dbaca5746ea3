package hearsay.journal;

import hearsay.crdt.CounterState;
import hearsay.crdt.PnCounter;
import hearsay.journal.event.JournalEvent;

/// About how much memory an entry keeps from being freed. Most of it is states: a node that learns
/// something has a new one, with an entry for each actor.
final class EntryWeight {
  /// The entry, its event and what they name, without states.
  static final int BASE_BYTES = 250;

  /// A reference and two numbers in the arrays of a [PnCounter].
  static final int BYTES_PER_ACTOR = 20;

  private EntryWeight() {}

  /// In bytes; a state that only this entry holds counts in full, one that it shares with an
  /// earlier entry not at all. One that shares some of its arrays counts in full, too: the journal
  /// then holds less than it may.
  static long bytes(JournalEvent event) {
    return BASE_BYTES + BYTES_PER_ACTOR * (long) actors(event);
  }

  private static int actors(JournalEvent event) {
    return switch (event) {
      case JournalEvent.NodeStarted started -> actors(started.state());
      case JournalEvent.OperationsApplied applied -> actors(applied.after());
      case JournalEvent.FrameDelivered delivered ->
          delivered.after() == delivered.before() ? 0 : actors(delivered.after());
      case JournalEvent.FrameSent sent -> sent.message().size();
      case JournalEvent.LogAppended appended -> actors(appended.changed());
      case JournalEvent.Forked forked -> forked.operations().acknowledged().size();
      case JournalEvent.TreeChanged changed -> changed.actors().size();
      case JournalEvent.TopologyChanged changed -> changed.links().size();
      case JournalEvent.RoundStarted round -> round.targets().size();
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.DiscoveryEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.LinkEvent _ ->
          0;
    };
  }

  private static int actors(CounterState state) {
    return state instanceof PnCounter counter ? counter.size() : 0;
  }
}
