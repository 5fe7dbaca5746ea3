package hearsay.ui.graph.waiting;

import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The order in which messages began and ceased to wait, since the last moment when none waited.
final class WaitHistory {

  /// @param message the content of a message that begins to wait, if the journal still has it
  record Change(Chip.Id id, boolean isStart, @Nullable Message message) {}

  private final Map<FrameKey, Chip.Id> waiting = new LinkedHashMap<>();
  private final Map<FrameKey, Message> messages = new HashMap<>();
  private final List<Change> changes = new ArrayList<>();

  private WaitHistory() {}

  /// Reads the history that led to `now`, a snapshot of the journal.
  static List<Change> of(Journal journal, ClusterSnapshot now) {
    var history = new WaitHistory();
    var base = journal.base();
    base.flights().values().forEach(it -> history.sent(it.frame(), it.message()));
    base.waiting().forEach(message -> history.start(message.frame(), Chip.Id.of(message)));
    JournalPages.forward(journal, base.position(), now.position())
        .forEach(entry -> history.apply(entry.event()));
    // Entries may have been evicted meanwhile, and every message needs a place.
    now.waiting().forEach(message -> history.start(message.frame(), Chip.Id.of(message)));
    return List.copyOf(history.changes);
  }

  private void apply(JournalEvent event) {
    switch (event) {
      case JournalEvent.FrameSent it -> sent(it.frame(), it.message());
      case JournalEvent.FrameHeld(var frame, var link, _, _, String name) when name != null ->
          start(frame, new Chip.Id(name, link, frame.copy()));
      case JournalEvent.FrameHeld released -> end(released.frame());
      case JournalEvent.FrameDelivered delivered -> end(delivered.frame());
      case JournalEvent.FrameLost lost -> end(lost.frame());
      case JournalEvent.NodeRemoved(var node) ->
          waiting.entrySet().stream()
              .filter(it -> it.getValue().involves(node))
              .map(Map.Entry::getKey)
              .toList()
              .forEach(this::end);
      case JournalEvent _ -> {}
    }
  }

  private void sent(FrameKey frame, Message message) {
    messages.put(frame.original(), message);
  }

  private void start(FrameKey frame, Chip.Id id) {
    if (waiting.putIfAbsent(frame, id) == null) {
      // The messages of one send are journalled in any order, so they are sorted.
      var at = changes.size();
      while (at > 0 && isLaterInSameSend(changes.get(at - 1), id)) {
        at--;
      }
      changes.add(at, new Change(id, true, messages.get(frame.original())));
    }
  }

  private static boolean isLaterInSameSend(Change change, Chip.Id id) {
    var other = change.id();
    return change.isStart()
        && other.name().equals(id.name())
        && other.copy() == 0
        && id.copy() == 0
        && NodeNames.LINK_ORDER.compare(other.link(), id.link()) > 0;
  }

  private void end(FrameKey frame) {
    var id = waiting.remove(frame);
    if (waiting.isEmpty()) {
      changes.clear();
    } else if (id != null) {
      changes.add(new Change(id, false, null));
    }
  }
}
