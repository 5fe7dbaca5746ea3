package hearsay.engine.net.transport;

import hearsay.engine.fault.FaultDecision;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The fault injector for the link from one peer to this node. It delays, drops, reorders and
/// duplicates frames.
///
/// Thread-safe. Only one thread delivers frames at a time. That thread does not hold this link's
/// lock, so cutting the link never waits for the receiving node.
final class FaultyLink {
  /// The point at which a lost frame is dropped, as a fraction of the frame's transit time.
  private static final double LOSS_AT = 0.6;

  /// A reordered frame's maximum extra delay is the larger of this value and its transit time.
  private static final long MIN_REORDER_NANOS = 2_000_000L;

  /// The base latency is divided by this value to get the delay between a frame and a duplicate
  /// that the user creates. The delay keeps the two frames visibly apart.
  private static final long COPY_DELAY_DIVISOR = 4;

  /// The base latency is divided by this value to get the time that a node takes to notice the end
  /// of a connection. Meanwhile, the other links of a partition are cut.
  private static final long END_DELAY_DIVISOR = 4;

  private final PeerAddress peer;
  private final HeldFrames frames;
  private final long seed;
  private final LinkedHashMap<FrameId, HeldFrame> held = new LinkedHashMap<>();

  /// The due frames, in delivery order. They count toward the [HeldFrames] limit until delivered.
  private final ArrayDeque<Arrived> arrived = new ArrayDeque<>();

  private @Nullable Thread deliveringThread;
  private Clock.@Nullable Timer endTimer;
  private LinkFaults faults = LinkFaults.NONE;
  private long arrivals;
  private long lastDueNanos = Long.MIN_VALUE;

  private record Arrived(FrameId id, Frame frame) {}

  FaultyLink(PeerAddress peer, HeldFrames frames, long seed) {
    this.peer = peer;
    this.frames = frames;
    this.seed = seed;
  }

  void arrived(FrameId id, Frame frame) {
    decide(id, frame);
    deliverDue();
  }

  /// Tells the node that a connection has ended, but not before the frames that it carried.
  synchronized void connectionEnded() {
    if (endTimer != null) {
      endTimer.cancel();
    }
    long sinceNanos = frames.clock().nowNanos();
    if (!held.isEmpty()) {
      sinceNanos = Math.max(sinceNanos, lastDueNanos);
    }
    long atNanos = sinceNanos + frames.hopNanos() / END_DELAY_DIVISOR;
    endTimer = frames.clock().at(atNanos, () -> frames.receiver().sendingEnded(peer));
  }

  private synchronized void decide(FrameId id, Frame frame) {
    if (admit(id)) {
      apply(FaultDecision.of(faults, seed, arrivals), id, frame);
    }
  }

  /// Counts a frame, and loses it if the node is down or the link is cut.
  private boolean admit(FrameId id) {
    arrivals++;
    if (frames.isClosed()) {
      frames.lost(id, peer, LossReason.NODE_DOWN);
      return false;
    } else if (faults.isSevered()) {
      frames.lost(id, peer, LossReason.SEVERED);
      return false;
    }
    return true;
  }

  /// Implements [FaultyTransport#restoreDelayed].
  synchronized void restore(
      FrameId id, Frame frame, long sentNanos, long dueNanos, AtomicInteger copies) {
    if (!admit(id) || !reserve(id, frame)) {
      return;
    }
    long lossNanos = lossNanos(sentNanos, dueNanos);
    boolean isLost =
        id.copy() == 0
            && frames.clock().nowNanos() <= lossNanos
            && FaultDecision.of(faults, seed, arrivals).isLost();
    lastDueNanos = Math.max(lastDueNanos, dueNanos);
    schedule(new HeldFrame(this, id, frame, dueNanos, copies), isLost, sentNanos);
  }

  private void apply(FaultDecision decision, FrameId id, Frame frame) {
    var copies = new AtomicInteger();
    var transitNanos = transitNanos(decision.delayNanos());
    if (decision.isReordered()) {
      transitNanos +=
          (long) (decision.reorderFraction() * Math.max(transitNanos, MIN_REORDER_NANOS));
    }

    if (transitNanos == 0 && held.isEmpty() && !frames.clock().isPaused()) {

      finishImmediately(id, frame, decision.isLost());
    } else {
      hold(
          new HeldFrame(this, id, frame, dueNanos(transitNanos, decision.isReordered()), copies),
          decision.isLost());
    }
    if (decision.isDuplicated()) {
      var copy = new FrameId(id.connection(), id.ordinal(), copies.incrementAndGet());
      hold(
          new HeldFrame(
              this,
              copy,
              frame,
              dueNanos(transitNanos(decision.duplicateDelayNanos()), false),
              copies),
          false);
    }
  }

  private long transitNanos(long extraNanos) {
    var sum = frames.hopNanos() + extraNanos;
    return sum < 0 ? Long.MAX_VALUE : sum;
  }

  /// Returns a frame's delivery time, which preserves FIFO order unless the frame is reordered.
  private long dueNanos(long transitNanos, boolean isReordered) {
    var nowNanos = frames.clock().nowNanos();
    var dueNanos = nowNanos + transitNanos;
    if (!isReordered) {
      dueNanos = held.isEmpty() ? dueNanos : Math.max(dueNanos, lastDueNanos);
      lastDueNanos = dueNanos;
    }
    return dueNanos;
  }

  private boolean hold(HeldFrame entry, boolean isLost) {
    if (!reserve(entry.id(), entry.frame())) {
      return false;
    }
    frames.observer().held(entry.id(), entry.frame(), entry.dueNanos());
    schedule(entry, isLost, frames.clock().nowNanos());
    return true;
  }

  private void schedule(HeldFrame entry, boolean isLost, long sentNanos) {
    held.put(entry.id(), entry);
    entry.isLost = isLost;
    var endNanos = isLost ? lossNanos(sentNanos, entry.dueNanos()) : entry.dueNanos();
    entry.timer = frames.clock().at(endNanos, entry::finish);
  }

  private static long lossNanos(long sentNanos, long dueNanos) {
    return sentNanos + (long) ((dueNanos - sentNanos) * LOSS_AT);
  }

  /// Reserves room for a frame, and loses the frame if there is none.
  private boolean reserve(FrameId id, Frame frame) {
    boolean hasRoom = frames.tryReserve(frame);
    if (!hasRoom) {
      frames.lost(id, peer, LossReason.HOLD_FULL);
    }
    return hasRoom;
  }

  private void finishImmediately(FrameId id, Frame frame, boolean isLost) {
    if (reserve(id, frame)) {
      finish(id, frame, isLost);
    }
  }

  void onDue(HeldFrame entry) {
    synchronized (this) {
      if (held.remove(entry.id(), entry)) {
        finish(entry.id(), entry.frame(), entry.isLost);
      }
    }
    deliverDue();
  }

  private void finish(FrameId id, Frame frame, boolean isLost) {
    if (isLost) {
      frames.release(frame);
      frames.lost(id, peer, LossReason.INJECTED);
    } else {
      arrived.add(new Arrived(id, frame));
    }
  }

  /// Delivers the frames that are due, unless another thread is already doing so.
  private void deliverDue() {
    try {
      for (var next = first(); next != null; next = next()) {
        frames.receiver().frameReceived(next.id(), next.frame());
      }
    } catch (RuntimeException | Error broken) {
      stopDelivering();
      throw broken;
    }
  }

  private synchronized @Nullable Arrived first() {
    return deliveringThread == null ? next() : null;
  }

  private synchronized @Nullable Arrived next() {
    var next = arrived.poll();
    if (next == null) {
      deliveringThread = null;
    } else {
      deliveringThread = Thread.currentThread();
      frames.release(next.frame());
    }
    return next;
  }

  private synchronized void stopDelivering() {
    deliveringThread = null;
  }

  /// Returns whether another thread is delivering a frame or is about to. No new delivery starts
  /// while the cluster clock is paused.
  synchronized boolean isDelivering() {
    return deliveringThread == null
        ? !arrived.isEmpty()
        : deliveringThread != Thread.currentThread();
  }

  /// Changes the link's faults. Frames in flight are affected only if the link is cut.
  synchronized void setFaults(LinkFaults changed) {
    faults = changed;
    if (changed.isSevered()) {
      loseAll(LossReason.SEVERED);
    }
  }

  synchronized Optional<HeldFrame> held(FrameId id) {
    return Optional.ofNullable(held.get(id));
  }

  synchronized List<HeldFrame> held() {
    return List.copyOf(held.values());
  }

  synchronized boolean take(HeldFrame entry) {
    if (!held.remove(entry.id(), entry)) {
      return false;
    }
    release(entry);
    return true;
  }

  synchronized boolean drop(HeldFrame entry) {
    if (!held.remove(entry.id(), entry)) {
      return false;
    }
    lose(entry, LossReason.DROPPED);
    return true;
  }

  /// Implements [HeldFrame#copy]. The duplicate does not delay later frames.
  synchronized Optional<HeldFrame> copy(HeldFrame entry) {
    if (frames.isClosed() || !held.containsKey(entry.id())) {
      return Optional.empty();
    }
    var dueNanos = entry.dueNanos() + frames.hopNanos() / COPY_DELAY_DIVISOR;
    var copy = new HeldFrame(this, entry.nextCopyId(), entry.frame(), dueNanos, entry.copies());
    if (!held.containsKey(new FrameId(copy.id().connection(), copy.id().ordinal()))) {
      frames.observer().sentAgain(copy.id(), copy.frame());
    }
    return hold(copy, false) ? Optional.of(copy) : Optional.empty();
  }

  private void lose(HeldFrame entry, LossReason reason) {
    release(entry);
    frames.lost(entry.id(), peer, reason);
  }

  private void release(HeldFrame entry) {
    if (entry.timer != null) {
      entry.timer.cancel();
    }
    frames.release(entry.frame());
  }

  synchronized void loseAll(LossReason reason) {
    held.values().forEach(entry -> lose(entry, reason));
    held.clear();
    for (var next = arrived.poll(); next != null; next = arrived.poll()) {
      frames.release(next.frame());
      frames.lost(next.id(), peer, reason);
    }
  }

  synchronized boolean isIdle() {
    return held.isEmpty()
        && arrived.isEmpty()
        && deliveringThread == null
        && faults.equals(LinkFaults.NONE);
  }
}
