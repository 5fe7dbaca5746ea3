package hearsay.engine.net.transport;

import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The state that a node's incoming [FaultyLink]s share: the clock, the receiver and the limit on
/// delayed frames.
final class HeldFrames {
  /// The number of slots (about 1 KB each) for delayed frames. They hold 30 s of heavy traffic.
  static final int MAX_HELD = 20_000;

  /// The number of counter entries per slot. A delayed frame also uses one slot for itself.
  private static final int ACTORS_PER_SLOT = 8;

  private final Clock clock;
  private final LongSupplier hopNanos;
  private final TransportObserver observer;
  private final AtomicInteger slots = new AtomicInteger();
  private volatile Transport.@Nullable Receiver receiver;
  private volatile boolean isClosed;

  HeldFrames(Clock clock, LongSupplier hopNanos, TransportObserver observer) {
    this.clock = clock;
    this.hopNanos = hopNanos;
    this.observer = observer;
  }

  void start(Transport.Receiver node) {
    receiver = node;
  }

  Transport.Receiver receiver() {
    return Objects.requireNonNull(receiver, "the transport has not been started");
  }

  Clock clock() {
    return clock;
  }

  long hopNanos() {
    return hopNanos.getAsLong();
  }

  boolean tryReserve(Frame frame) {
    if (slots.addAndGet(slots(frame)) <= MAX_HELD) {
      return true;
    }
    release(frame);
    return false;
  }

  void release(Frame frame) {
    slots.addAndGet(-slots(frame));
  }

  private static int slots(Frame frame) {
    return 1 + frame.message().size() / ACTORS_PER_SLOT;
  }

  void lost(FrameId id, PeerAddress from, LossReason reason) {
    observer.lost(id, from, reason);
  }

  TransportObserver observer() {
    return observer;
  }

  void close() {
    isClosed = true;
  }

  boolean isClosed() {
    return isClosed;
  }
}
