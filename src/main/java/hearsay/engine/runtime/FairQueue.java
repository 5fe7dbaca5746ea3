package hearsay.engine.runtime;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A fair queue with one flow (sub-queue) per connection and one for local events. The flow that
/// has used the least processing time is served next (Goyal, Vin and Cheng 1996, "Start-time fair
/// queueing"). A peer that floods the node therefore delays other peers only by about the time
/// needed to handle one message. Not thread-safe.
final class FairQueue {
  /// The key of the flow for local events. No connection has this number.
  private static final long NO_CONNECTION = 0;

  private static final class Flow implements Comparable<Flow> {
    final long connection;
    final Queue<MailboxItem.Scheduled> items = new ArrayDeque<>(4);

    /// The flow's virtual time: its initial virtual time plus the time spent processing its items.
    long servedNanos;

    Flow(long connection, long servedNanos) {
      this.connection = connection;
      this.servedNanos = servedNanos;
    }

    @Override
    public int compareTo(Flow other) {
      return Long.compare(servedNanos, other.servedNanos);
    }
  }

  private final LongSupplier nanoClock;
  private final Map<Long, Flow> flows = new HashMap<>();

  /// All flows, ordered by virtual time. An empty flow is kept until its next turn, so that a peer
  /// cannot reset its virtual time by sending expensive messages one at a time.
  private final PriorityQueue<Flow> schedule = new PriorityQueue<>();

  /// The virtual time of the most recently served flow. New flows start at this time.
  private long servedNanos;

  FairQueue(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /// Appends an item to its flow. A barrier is appended to every flow.
  void add(MailboxItem.Scheduled item) {
    switch (item) {
      case MailboxItem.Arrival arrival -> flow(arrival.id().connection()).items.add(item);
      case MailboxItem.Notice _ -> flow(NO_CONNECTION).items.add(item);
      case MailboxItem.Barrier barrier -> {
        flow(NO_CONNECTION);
        barrier.queuedIn(flows.size());
        flows.values().forEach(flow -> flow.items.add(barrier));
      }
    }
  }

  private Flow flow(long connection) {
    return flows.computeIfAbsent(
        connection,
        _ -> {
          var flow = new Flow(connection, servedNanos);
          schedule.add(flow);
          return flow;
        });
  }

  /// Passes the next item to the handler. Returns false if the queue is empty.
  boolean serve(Consumer<MailboxItem.Scheduled> handler) {
    for (var flow = schedule.poll(); flow != null; flow = schedule.poll()) {
      var item = flow.items.poll();
      if (item != null) {
        serve(flow, item, handler);
        return true;
      }
      flows.remove(flow.connection);
    }
    return false;
  }

  private void serve(
      Flow flow, MailboxItem.Scheduled item, Consumer<MailboxItem.Scheduled> handler) {
    servedNanos = flow.servedNanos;
    long begunNanos = nanoClock.getAsLong();
    try {
      handler.accept(item);
    } finally {
      flow.servedNanos += Math.max(1, nanoClock.getAsLong() - begunNanos);
      schedule.add(flow);
    }
  }

  boolean isEmpty() {
    return flows.values().stream().allMatch(flow -> flow.items.isEmpty());
  }
}
