package hearsay.story;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEvent;

/// The measure of how far the gossip of a step has come: the messages that have changed a node or
/// served a request. Unlike a time, it is the same at every message delay.
public final class Arrivals {
  private Arrivals() {}

  /// Counts those between the latest step and the end of a journal.
  public static int sinceLastStep(Journal journal) {
    return between(journal, 0, journal.end());
  }

  /// Counts those before `end` that follow both `from` and the latest step.
  static int between(Journal journal, long from, long end) {
    return (int)
        JournalPages.backward(journal, end)
            .takeWhile(it -> it.position() >= from && !(it.event() instanceof JournalEvent.Stepped))
            .filter(entry ->
                entry.event() instanceof JournalEvent.FrameDelivered it
                    && (it.reception() == Reception.CHANGED || it.kind().isQuorum()))
            .count();
  }
}
