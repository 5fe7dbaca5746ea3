package hearsay.engine.runtime;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A node's multi-producer, single-consumer queue of inputs.
///
/// Nothing overtakes a notice: items are admitted in the order of their arrival, and admission
/// stops behind a notice until it is served. A [FairQueue] chooses among the admitted items, so a
/// busy connection holds up neither that notice nor the items behind it. Frames from the same
/// connection stay in order.
///
/// A [SharedQuota] limits the frames queued for each connection. Dropping a frame is safe, because
/// anti-entropy resends its updates. Notices have no limit: they are rare and must not be lost.
final class Mailbox {
  /// The maximum number of queued frames. This is enough for several bursts from a 100-node mesh,
  /// and a full queue takes well under a second to process.
  static final int MAX_FRAMES = 4_096;

  /// The memory limit for queued frames, enough for the largest frame plus a typical state message.
  /// The limit is needed because frames can be decoded faster than they are handled, and a decoded
  /// frame takes up to ten times its encoded size.
  static final int MAX_BYTES = 12 << 20;

  /// Frames up to this size are exempt from the byte limit, so large frames cannot block digests
  /// and deltas.
  static final int LIGHT_BYTES = MAX_BYTES / MAX_FRAMES;

  private final Queue<MailboxItem> arrived = new ConcurrentLinkedQueue<>();

  private final FairQueue queue;
  private final SharedQuota frames = new SharedQuota(MAX_FRAMES);
  private final SharedQuota bytes = new SharedQuota(MAX_BYTES);

  /// Whether [#queue] holds a notice. It never holds two.
  private boolean isNoticeAdmitted;

  Mailbox(LongSupplier nanoClock) {
    this.queue = new FairQueue(nanoClock);
  }

  /// Queues a frame, or returns false if the frame's connection is over quota.
  boolean offerFrame(MailboxItem.Arrival arrival) {
    long connection = arrival.id().connection();
    boolean isOneTooMany = !frames.reserve(connection, 1);
    boolean isTooHeavy =
        !bytes.reserve(connection, arrival.weight()) && arrival.weight() > LIGHT_BYTES;
    if (isOneTooMany || isTooHeavy) {
      release(arrival);
      return false;
    }
    arrived.add(arrival);
    return true;
  }

  void offer(MailboxItem item) {
    arrived.add(item);
  }

  /// Moves the items that have no notice ahead of them to their queues. Only the consumer may call
  /// this.
  void admit() {
    while (!isNoticeAdmitted && !arrived.isEmpty()) {
      switch (arrived.remove()) {
        case MailboxItem.Request(var enqueue) -> enqueue.run();
        case MailboxItem.Scheduled item -> {
          queue.add(item);
          isNoticeAdmitted = item instanceof MailboxItem.Notice;
        }
      }
    }
  }

  /// Passes the next [admitted][#admit] item to the handler. Returns false if there is none.
  boolean serve(Consumer<MailboxItem.Scheduled> handler) {
    return queue.serve(item -> {
      switch (item) {
        case MailboxItem.Arrival arrival -> release(arrival);
        case MailboxItem.Notice _ -> isNoticeAdmitted = false;
        case MailboxItem.Barrier _ -> {}
      }
      handler.accept(item);
    });
  }

  /// Whether any item is queued. Only the consumer may call this.
  boolean hasItems() {
    return !arrived.isEmpty() || !queue.isEmpty();
  }

  private void release(MailboxItem.Arrival arrival) {
    long connection = arrival.id().connection();
    frames.release(connection, 1);
    bytes.release(connection, arrival.weight());
  }
}
