package hearsay.story;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import java.util.OptionalLong;

/// The measure of how far the gossip of a step has come: the messages that have changed a node or
/// advanced a request. Unlike a time, it is the same at every message delay.
public final class Arrivals {
  /// The count for a step that comes before any such message is under way.
  public static final int AT_ONCE = -1;

  private Arrivals() {}

  /// Returns the cluster time of the next one, if it is under way.
  public static OptionalLong nextNanos(ClusterSnapshot now) {
    return now.flights().values().stream()
        .filter(it -> !it.waits() && now.canArrive(it))
        .filter(it -> now.wouldChangeReceiver(it) || now.answersRequest(it))
        .mapToLong(InFlightMessage::dueNanos)
        .min();
  }

  /// Counts those between the latest step and the end of a journal.
  public static int sinceLastStep(Journal journal) {
    return between(journal, 0, journal.end());
  }

  /// Counts those before `end` that follow both `from` and the latest step.
  static int between(Journal journal, long from, long end) {
    return (int)
        JournalPages.backward(journal, end)
            .takeWhile(it -> it.position() >= from && !(it.event() instanceof JournalEvent.Stepped))
            .map(JournalEntry::event)
            .filter(event ->
                event instanceof JournalEvent.RequestEvent
                    || (event instanceof JournalEvent.FrameDelivered it
                        && it.reception() == Reception.CHANGED))
            .count();
  }
}
