package hearsay.ui.draw;

import java.util.Arrays;

/// Tracks which runs of consecutive pixels may have changed since the last frame. Message dots
/// cover about 1 % of a surface, so most pixels need not be cleared or compared. Not thread-safe.
final class DirtyRuns {
  private static final int RUN_BITS = 6;

  private static final byte SAME = 0;
  private static final byte WIPED = 1;
  private static final byte PAINTED = 2;

  private final byte[] runs;
  private final byte[] none;

  DirtyRuns(int pixels) {
    runs = new byte[(pixels >> RUN_BITS) + 1];
    none = new byte[runs.length];
  }

  void markPainted(int pixel) {
    runs[pixel >> RUN_BITS] = PAINTED;
  }

  /// Marks the pixels from `from` to `to` (exclusive).
  void markPainted(int from, int to) {
    if (from < to) {
      Arrays.fill(runs, from >> RUN_BITS, ((to - 1) >> RUN_BITS) + 1, PAINTED);
    }
  }

  /// Whether anything was painted in the run that contains this pixel.
  boolean isPainted(int pixel) {
    return runs[pixel >> RUN_BITS] == PAINTED;
  }

  /// Marks every pixel run as changed but unpainted, so that `wipe` restores nothing.
  void markAllDirty() {
    Arrays.fill(runs, WIPED);
  }

  /// Starts a new frame by restoring the painted pixel runs from the background image `base`.
  void wipe(int[] base, int[] pixels) {
    for (int run = next(0); run >= 0; run = next(run + 1)) {
      if (runs[run] == PAINTED) {
        int from = run << RUN_BITS;
        System.arraycopy(base, from, pixels, from, Math.min(1 << RUN_BITS, pixels.length - from));
        runs[run] = WIPED;
      } else {
        runs[run] = SAME;
      }
    }
  }

  void copy(DirtyRuns other) {
    System.arraycopy(other.runs, 0, runs, 0, runs.length);
  }

  interface RunConsumer {
    /// Receives a range of pixel indices. `to` is exclusive and may lie beyond the last pixel.
    void accept(int from, int to);
  }

  void forEach(RunConsumer consumer) {
    for (int run = next(0); run >= 0; run = next(run + 1)) {
      consumer.accept(run << RUN_BITS, (run + 1) << RUN_BITS);
    }
  }

  private int next(int run) {
    int found = Arrays.mismatch(runs, run, runs.length, none, run, runs.length);
    return found < 0 ? -1 : run + found;
  }

  boolean isEmpty() {
    return next(0) < 0;
  }

  /// Whether any pixel from `from` to `to` (exclusive) may have changed.
  boolean isDirty(int from, int to) {
    for (int run = from >> RUN_BITS; run <= (to - 1) >> RUN_BITS; run++) {
      if (runs[run] != SAME) {
        return true;
      }
    }
    return false;
  }
}
