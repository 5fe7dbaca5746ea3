package hearsay.journal.recent;

import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.JournalEvent.OperationsApplied;
import hearsay.journal.event.NetworkChanges;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.spread.LatestUpdates;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The latest update, read or move on a message in manual mode. It is read from
/// [JournalEvent.Moved], and not from the [hearsay.journal.steps.StepLog], because each move of a
/// step such as `n1>n2` is narrated as it happens.
///
/// @param position the journal position of the step's first event
/// @param events that event and its effects so far
public record ManualStep(Journal journal, long position, List<JournalEvent> events) {
  public ManualStep {
    events = List.copyOf(events);
  }

  /// Returns the step that led to a snapshot of the journal. There is none in automatic mode, or if
  /// a fault, a change of settings or a refused update came last. An update or a delivery counts
  /// only once its node has handled it.
  public static Optional<ManualStep> before(Journal journal, ClusterSnapshot now) {
    if (!now.isManual()) {
      return Optional.empty();
    }
    var events = new ArrayDeque<JournalEvent>();
    for (var entries = earlier(journal, now.position()).iterator(); entries.hasNext(); ) {
      var entry = entries.next();
      var event = entry.event();
      if (isSetting(event) || event instanceof JournalEvent.OperationsRefused) {
        break;
      }
      if (!(event instanceof JournalEvent.Stepped)) {
        events.addFirst(event);
      }
      if (isMove(event)) {
        var step = new ManualStep(journal, entry.position(), List.copyOf(events));
        if (step.isHandled()) {
          return Optional.of(step);
        }
        events.clear();
      }
    }
    return Optional.empty();
  }

  /// Whether the event changes the nodes, the links or the way in which they work.
  private static boolean isSetting(JournalEvent event) {
    return NetworkChanges.include(event)
        || event instanceof JournalEvent.NodeRemoved
        || event instanceof JournalEvent.DiskErased
        || event instanceof JournalEvent.ClockChanged
        || event instanceof JournalEvent.ConsistencyChanged
        || event instanceof JournalEvent.DeliveryChanged;
  }

  private static boolean isMove(JournalEvent event) {
    return event instanceof JournalEvent.Moved
        || (event instanceof JournalEvent.RequestStarted(var request) && request.isRead());
  }

  private static Stream<JournalEntry> earlier(Journal journal, long position) {
    return JournalPages.backward(journal, position).limit(LatestUpdates.MAX_BACK);
  }

  private boolean isHandled() {
    return move() instanceof Step.Update
        ? applied().isPresent()
        : !(move() instanceof Step.Deliver) || delivery().isPresent();
  }

  public Step move() {
    return events.getFirst() instanceof JournalEvent.RequestStarted(var request)
        ? new Step.Read(request.node())
        : ((JournalEvent.Moved) events.getFirst()).move();
  }

  public Optional<OperationsApplied> applied() {
    return last(OperationsApplied.class);
  }

  public Optional<FrameDelivered> delivery() {
    return last(FrameDelivered.class);
  }

  /// The read or quorum write that this step started, advanced or ended.
  public Optional<ClientRequest> request() {
    return last(JournalEvent.RequestEvent.class).map(JournalEvent.RequestEvent::request);
  }

  private <T> Optional<T> last(Class<T> type) {
    return events.reversed().stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  /// Reads the message that was delivered from the journal.
  public Optional<InFlightMessage> flight() {
    return delivery().map(it -> journal.snapshotAt(position).flights().get(it.frame()));
  }

  /// Whether another copy of the message that was delivered had reached the same node before.
  public boolean isDuplicate() {
    return delivery().stream()
        .map(it -> it.frame().original())
        .anyMatch(frame ->
            earlier(FrameDelivered.class).anyMatch(it -> it.frame().original().equals(frame)));
  }

  /// The events of one type that precede this step, newest first.
  public <T> Stream<T> earlier(Class<T> type) {
    return earlier(journal, position)
        .map(JournalEntry::event)
        .filter(type::isInstance)
        .map(type::cast);
  }

  /// The recent events up to the end of this step, oldest first.
  public List<JournalEvent> history() {
    return Stream.concat(events.reversed().stream(), earlier(JournalEvent.class))
        .toList()
        .reversed();
  }
}
