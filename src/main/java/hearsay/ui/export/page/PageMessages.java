package hearsay.ui.export.page;

import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.flight.MessageShape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/// The gossip messages shown on an exported page. The data includes each message's endpoints, kind,
/// timing and outcome, and the periods in which the message was redundant.
final class PageMessages {
  /// If there are more messages than this, redundant ones are omitted so that the page opens
  /// quickly.
  private static final int MAX_MESSAGES = 30_000;

  /// The outcome codes shared with the page's scripts.
  private static final int APPLIED = 0;

  private static final int REDUNDANT = 1;
  private static final int LOST = 2;
  private static final int UNKNOWN = 3;
  private static final int MERGE_FAILED = 4;

  /// @param sentMillis the send time on the page's clock, which keeps running during a pause
  /// @param row the index of the message's content in [PageEntries]
  private record SentMessage(
      int from, int to, int kind, long sent, long end, int outcome, long sentMillis, int row) {}

  /// The `sentMillis` of a message that the graph draws from [#waiting] instead.
  private static final long WAITED = -1;

  private final Map<FrameKey, ArrayNode> waiting = new LinkedHashMap<>();
  private final ToIntFunction<String> nodeIndex;
  private final PageClock time;
  private final PageEntries entries;
  private final Map<FrameKey, SentMessage> messages = new LinkedHashMap<>();

  /// The ticks at which each message becomes redundant or stops being redundant. A message can stop
  /// being redundant if its receiver loses state.
  private final Map<FrameKey, List<Long>> toggles = new HashMap<>();

  PageMessages(ToIntFunction<String> nodeIndex, PageClock time, PageEntries entries) {
    this.entries = entries;
    this.time = time;
    this.nodeIndex = nodeIndex;
  }

  /// @param ticks the event's time on the cluster clock
  @SuppressWarnings("EnumOrdinal") // the page's scripts index shapes in declaration order
  void add(JournalEvent.FrameEvent event, long ticks) {
    switch (event) {
      case JournalEvent.FrameSent(var frame, Link(var from, var to), var message, _, _) ->
          messages.put(
              frame,
              new SentMessage(
                  nodeIndex.applyAsInt(from),
                  nodeIndex.applyAsInt(to),
                  MessageShape.of(message).ordinal(),
                  ticks,
                  ticks,
                  UNKNOWN,
                  time.millis(),
                  entries.row(message)));
      case JournalEvent.FrameDelivered delivered ->
          end(delivered.frame(), ticks, outcome(delivered));
      case JournalEvent.FrameLost lost -> end(lost.frame(), ticks, LOST);
      case JournalEvent.FrameHeld held -> {
        var original = messages.get(held.frame().original());
        if (original != null) {
          messages.putIfAbsent(held.frame(), original);
        }
        end(held.frame(), time.ticks(held.dueNanos()), UNKNOWN);
        var name = held.name();
        if (name != null && original != null) {
          addWaiting(held.frame(), name, held.link(), original.row());
        }
      }
      case JournalEvent.FrameUnsent _ -> {}
    }
  }

  private void addWaiting(FrameKey frame, String name, Link link, int row) {
    var item = JsonNodeFactory.instance.arrayNode().add(name).add(row);
    item.add(nodeIndex.applyAsInt(link.from())).add(nodeIndex.applyAsInt(link.to()));
    waiting.put(frame, item.add(time.millis()));
  }

  /// The messages that waited for the user: name, row, sender, receiver, and the times on the
  /// page's clock at which the wait began and, if it did, ended with an outcome.
  ArrayNode waiting() {
    return JsonNodeFactory.instance.arrayNode().addAll(waiting.values());
  }

  private static int outcome(JournalEvent.FrameDelivered delivered) {
    if (delivered.reception() == Reception.REFUSED && delivered.after().rule().isCustom()) {
      return MERGE_FAILED;
    }
    return delivered.reception() == Reception.CHANGED
            || delivered.reception() == Reception.BUFFERED
            || delivered.kind().isQuorum()
        ? APPLIED
        : REDUNDANT;
  }

  void sample(ClusterSnapshot shown) {
    var now = time.ticks(shown.atNanos());
    for (var flight : shown.flights().values()) {
      var name = flight.name();
      if (name != null && !waiting.containsKey(flight.frame())) { // sent before the export begins
        addWaiting(flight.frame(), name, flight.link(), entries.row(flight.message()));
      }
      var isFirstSeen = !toggles.containsKey(flight.frame());
      var its = toggles.computeIfAbsent(flight.frame(), _ -> new ArrayList<>());
      if (MessageShape.isProminent(flight, shown) != (its.size() % 2 == 1)) {
        its.add(isFirstSeen ? time.ticks(flight.sentAtNanos()) : now);
      }
      if (flight.isExternal()) {
        end(flight.frame(), time.ticks(flight.dueNanos()), UNKNOWN);
      }
    }
  }

  private void end(FrameKey frame, long ticks, int outcome) {
    var waited = waiting.get(frame);
    if (waited != null && outcome != UNKNOWN) {
      waited.add(time.millis()).add(outcome);
    }
    messages.computeIfPresent(
        frame,
        (_, flight) ->
            new SentMessage(
                flight.from(),
                flight.to(),
                flight.kind(),
                flight.sent(),
                ticks,
                outcome,
                flight.sentMillis(),
                flight.row()));
  }

  /// The messages as a flat array, ordered by send time.
  ArrayNode list() {
    var list = JsonNodeFactory.instance.arrayNode();
    boolean areTooMany = messages.size() > MAX_MESSAGES;
    var bySending =
        Map.Entry.<FrameKey, SentMessage>comparingByValue(
            Comparator.comparingLong(SentMessage::sent));
    for (var entry : messages.entrySet().stream().sorted(bySending).toList()) {
      var flight = entry.getValue();
      // The diagram would draw a message that is still waiting as if it had arrived.
      var isWaiting = flight.outcome() == UNKNOWN && waiting.containsKey(entry.getKey());
      if (!isWaiting && (!areTooMany || flight.outcome() != REDUNDANT)) {
        list.add(flight.sent()).add(flight.end() - flight.sent()).add(flight.outcome());
        list.add(flight.from()).add(flight.to()).add(flight.kind());
        var unseen = flight.outcome() == APPLIED ? List.of(flight.sent()) : List.<Long>of();
        var ink = list.addArray();
        toggles.getOrDefault(entry.getKey(), unseen).forEach(at -> ink.add(at - flight.sent()));
        list.add(waiting.containsKey(entry.getKey()) ? WAITED : flight.sentMillis())
            .add(flight.row());
      }
    }
    return list;
  }
}
