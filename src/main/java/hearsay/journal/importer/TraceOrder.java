package hearsay.journal.importer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// A causal ordering of trace events. Each node's events keep their order, sends precede their
/// receives, and concurrent events are ordered by timestamp. Timestamps alone are unreliable
/// because clocks are skewed. File order is unreliable because logs are often concatenated.
final class TraceOrder {
  private static final int NONE = -1;

  /// The lookup key of a send event. An empty `from` or a null `message` is a wildcard.
  private record SendKey(String from, String to, @Nullable String message) {}

  private final List<TraceEvent> events;

  /// For each receive or loss event, the index of the matching send event, or [#NONE].
  private final int[] sendIndexes;

  /// For each send event, whether it has a matching receive or loss event.
  private final boolean[] isEnded;

  private final List<Integer> order = new ArrayList<>();

  TraceOrder(List<TraceEvent> events) {
    this.events = events;
    sendIndexes = new int[events.size()];
    isEnded = new boolean[events.size()];
    Arrays.fill(sendIndexes, NONE);
    match(false);
    match(true);
    sort();
  }

  List<Integer> order() {
    return order;
  }

  /// Whether the receive or loss event at index `end` has a matching send event.
  boolean isMatched(int end) {
    return sendIndexes[end] != NONE;
  }

  int sendOf(int end) {
    return sendIndexes[end];
  }

  boolean isEnded(int sending) {
    return isEnded[sending];
  }

  /// Pairs each receive or loss with the earliest unpaired send that has the same link and ID.
  ///
  /// @param isFallback if true, instead pairs events that have a message ID with those that do not
  private void match(boolean isFallback) {
    var sent = new HashMap<SendKey, Queue<Integer>>();
    for (int i = 0; i < events.size(); i++) {
      var event = events.get(i);
      if (event.kind() == TraceEvent.Kind.SEND && !isEnded[i]) {
        var id = isFallback && !event.messageId().isEmpty() ? null : event.messageId();
        put(sent, new SendKey(event.node(), event.peer(), id), i);
        put(sent, new SendKey("", event.peer(), id), i);
      }
    }
    for (int i = 0; i < events.size(); i++) {
      var event = events.get(i);
      var opposite = event.messageId().isEmpty() ? null : "";
      var id = isFallback ? opposite : event.messageId();
      var key =
          switch (event.kind()) {
            case RECEIVE -> new SendKey(event.peer(), event.node(), id);
            case LOSE -> new SendKey(event.node(), event.peer(), id);
            case OWN, SEND, CRASH, START, CUT, HEAL -> null;
          };
      var waiting = key == null ? null : sent.get(key);
      while (waiting != null && !waiting.isEmpty() && sendIndexes[i] == NONE) {
        int sending = waiting.remove();
        if (!isEnded[sending]) { // each send is queued under two keys
          isEnded[sending] = true;
          sendIndexes[i] = sending;
        }
      }
    }
  }

  private static void put(Map<SendKey, Queue<Integer>> sent, SendKey key, int number) {
    sent.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(number);
  }

  private void sort() {
    var lines = new HashMap<String, Queue<Integer>>();
    for (int i = 0; i < events.size(); i++) {
      lines.computeIfAbsent(events.get(i).node(), _ -> new ArrayDeque<>()).add(i);
    }
    var byTime =
        Comparator.<Integer>comparingLong(number -> events.get(number).atNanos())
            .thenComparing(Comparator.naturalOrder());
    var next = new PriorityQueue<>(byTime);
    lines.values().forEach(line -> next.add(line.remove()));
    var isTaken = new boolean[events.size()];
    var waiting = new HashMap<Integer, Integer>(); // from a send to its blocked receive or loss
    while (order.size() < events.size()) {
      if (next.isEmpty()) { // a cycle implies a wrong pairing, so undo the earliest
        var first = waiting.values().stream().min(byTime).orElseThrow();
        waiting.remove(sendIndexes[first]);
        isEnded[sendIndexes[first]] = false;
        sendIndexes[first] = NONE;
        next.add(first);
      }
      int number = next.remove();
      if (isMatched(number) && !isTaken[sendIndexes[number]]) {
        waiting.put(sendIndexes[number], number);
        continue;
      }
      isTaken[number] = true;
      order.add(number);
      var released = waiting.remove(number);
      if (released != null) {
        next.add(released);
      }
      var following = lines.getOrDefault(events.get(number).node(), new ArrayDeque<>()).poll();
      if (following != null) {
        next.add(following);
      }
    }
  }
}
