package hearsay.engine.protocol;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An incremental decoder for the byte stream of one connection. Complete frames are read in place,
/// and at most one partial frame is buffered. The buffer grows with the bytes received, not with
/// the length that the peer declares. Not thread-safe.
public final class FrameDecoder {
  /// The maximum buffer size kept between frames. A larger buffer is released to free its memory.
  private static final int KEPT_BUFFER_BYTES = 4_096;

  private static final int FIRST_BUFFER_BYTES = 64;

  private final FrameHeader header = new FrameHeader();

  private byte[] pending = {};

  private int pendingSize;

  /// The size in bytes that the partial frame must reach before parsing can continue.
  private int needed;

  private int frameBytes;

  private @Nullable Introduction introduction;
  private @Nullable MalformedFrameException failure;

  /// Decodes bytes and passes each completed frame to the callback `frames`, which must not throw.
  /// The decoder keeps no reference to `bytes`.
  ///
  /// @throws MalformedFrameException if this call or an earlier call found a protocol violation.
  ///   Frames that precede the violation are still delivered.
  public void feed(byte[] bytes, int offset, int length, Consumer<Frame> frames) {
    if (failure != null) {
      throw failure;
    }
    try {
      int end = offset + length;
      int next = finishPending(bytes, offset, end, frames);
      while (next < end) {
        int available = end - next;
        needed = header.read(bytes, next, available);
        if (needed > available) {
          buffer(bytes, next, available);
          return;
        }
        var frame = decode(bytes, next, needed);
        next += needed;
        if (frame != null) {
          frames.accept(frame);
        }
      }
    } catch (MalformedFrameException e) {
      failure = e;
      pending = new byte[0];
      pendingSize = 0;
      throw e;
    }
  }

  /// Whether a partial frame is buffered. False after a protocol violation.
  public boolean isInsideFrame() {
    return pendingSize > 0;
  }

  /// Returns the connection's handshake frame, or null if none was received.
  public @Nullable Introduction introduction() {
    return introduction;
  }

  /// Returns the encoded size of the current or most recently delivered frame.
  public int frameBytes() {
    return frameBytes;
  }

  public int bufferBytes() {
    return pending.length;
  }

  /// Appends bytes to the partial frame, and returns the offset of the first unused byte.
  private int finishPending(byte[] bytes, int offset, int end, Consumer<Frame> frames) {
    int next = offset;
    while (pendingSize > 0) {
      int taken = Math.min(needed - pendingSize, end - next);
      buffer(bytes, next, taken);
      next += taken;
      if (pendingSize < needed) {
        return next;
      }
      needed = header.read(pending, 0, pendingSize);
      if (needed == pendingSize) {
        var frame = decode(pending, 0, pendingSize);
        clearPending();
        if (frame != null) {
          frames.accept(frame);
        }
      }
    }
    return next;
  }

  /// Decodes a complete frame. If it is an `Introduction`, this method stores it and returns null.
  private @Nullable Frame decode(byte[] bytes, int offset, int length) {
    if (header.isIntroduction()) {
      if (frameBytes > 0 || introduction != null) {
        throw new MalformedFrameException(
            MalformedFrameException.Rule.INTRODUCTION, "the introduction must be the first frame");
      }
      introduction = header.introduction(bytes, offset, length);
      return null;
    }
    frameBytes = length;
    return header.frame(bytes, offset, length);
  }

  private void buffer(byte[] bytes, int offset, int length) {
    int size = pendingSize + length;
    if (size > pending.length) {
      int grown = Math.max(FIRST_BUFFER_BYTES, 2 * pending.length);
      pending = Arrays.copyOf(pending, Math.max(size, grown));
    }
    System.arraycopy(bytes, offset, pending, pendingSize, length);
    pendingSize = size;
  }

  private void clearPending() {
    pendingSize = 0;
    if (pending.length > KEPT_BUFFER_BYTES) {
      pending = new byte[0];
    }
  }
}
