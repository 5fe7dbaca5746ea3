package hearsay.engine.net.transport;

import hearsay.engine.protocol.Frame;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Handle to a frame that a `FaultyLink` has delayed. Compared by identity. Thread-safe.
public final class HeldFrame {
  private final FaultyLink link;
  private final FrameId id;
  private final Frame frame;
  private final long dueNanos;

  /// The counter that gives duplicates unique IDs. A frame shares it with all its duplicates.
  private final AtomicInteger copies;

  /// The timer that delivers or drops the frame. Guarded by the link's lock.
  Clock.@Nullable Timer timer;

  /// Whether the link's faults will drop the frame. Guarded by the link's lock.
  boolean isLost;

  HeldFrame(FaultyLink link, FrameId id, Frame frame, long dueNanos, AtomicInteger copies) {
    this.link = link;
    this.id = id;
    this.frame = frame;
    this.dueNanos = dueNanos;
    this.copies = copies;
  }

  public FrameId id() {
    return id;
  }

  public Frame frame() {
    return frame;
  }

  /// Drops the frame at the user's request. Returns false if the frame is no longer in flight.
  public boolean drop() {
    return link.drop(this);
  }

  /// Sends a duplicate that is exempt from random loss and travels just behind this frame.
  ///
  /// @return empty if the frame is no longer in flight or too many frames are being delayed
  public Optional<HeldFrame> copy() {
    return link.copy(this);
  }

  /// Takes the frame off its link, so that the caller must deliver it or report it as lost. Returns
  /// false if the frame is no longer in flight.
  public boolean take() {
    return link.take(this);
  }

  /// Delivers or loses the frame now, as its timer would, even while the clock is paused.
  public void finish() {
    link.onDue(this);
  }

  public long dueNanos() {
    return dueNanos;
  }

  /// Returns the counter that numbers this frame's duplicates.
  public AtomicInteger copies() {
    return copies;
  }

  FrameId nextCopyId() {
    return new FrameId(id.connection(), id.ordinal(), copies.incrementAndGet());
  }
}
