package hearsay.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/// The changes of a picture after a press, from which its [Latency] follows. Times count from the
/// press. Not thread-safe.
final class Film {
  /// A change that is no wider than this many pixels is a blinking caret.
  private static final int CARET_WIDTH = 3;

  /// A pixel that has changed within this time of the film's end belongs to something that moves.
  private static final Duration MOVING = Duration.ofMillis(200);

  /// The share of the lasting pixels that makes content complete while something moves.
  private static final double SHARE = 0.9;

  private static final long NEVER = -1;

  private final int width;
  private final int watchedWidth;
  private final int[] before;
  private final int[] latest;
  private final long[] changedNanos;
  private long firstNanos = NEVER;
  private long lastNanos;
  private long endNanos;

  /// @param firstNanos until the first changed pixel
  /// @param completeNanos until the content is complete
  record Latency(long firstNanos, long completeNanos) {}

  /// Watches the leftmost `watchedWidth` columns of the picture.
  Film(Picture start, int watchedWidth) {
    this.watchedWidth = watchedWidth;
    width = start.width();
    before = start.pixels().clone();
    latest = before.clone();
    changedNanos = new long[before.length];
  }

  void add(Picture picture, long atNanos) {
    endNanos = atNanos;
    var pixels = picture.pixels();
    int left = width;
    int right = 0;
    for (int row = 0; row < pixels.length; row += width) {
      int from = Arrays.mismatch(pixels, row, row + watchedWidth, latest, row, row + watchedWidth);
      for (int x = from < 0 ? watchedWidth : from; x < watchedWidth; x++) {
        if (pixels[row + x] != latest[row + x]) {
          latest[row + x] = pixels[row + x];
          changedNanos[row + x] = atNanos;
          left = Math.min(left, x);
          right = Math.max(right, x + 1);
        }
      }
    }
    if (right - left > CARET_WIDTH) {
      firstNanos = hasChanged() ? firstNanos : atNanos;
      lastNanos = atNanos;
    }
  }

  boolean hasChanged() {
    return firstNanos != NEVER;
  }

  /// The time since the first change, or else since the press.
  Duration sinceFirstChange() {
    return Duration.ofNanos(endNanos - Math.max(0, firstNanos));
  }

  boolean isStillFor(Duration time) {
    return endNanos - lastNanos >= time.toNanos();
  }

  /// For a picture that comes to rest, whose last change completes it. Empty without a change.
  Optional<Latency> latency() {
    return hasChanged() ? Optional.of(new Latency(firstNanos, lastNanos)) : Optional.empty();
  }

  /// For a picture in which something goes on moving. It is complete when nearly all pixels that
  /// have changed for good have their last colour. Empty without a change.
  Optional<Latency> latencyAmidMotion() {
    var lasting =
        IntStream.range(0, latest.length)
            .filter(pixel -> latest[pixel] != before[pixel])
            .mapToLong(pixel -> changedNanos[pixel])
            .filter(nanos -> nanos <= endNanos - MOVING.toNanos())
            .toArray();
    long completeNanos =
        lasting.length == 0 ? firstNanos : Math.max(firstNanos, Percentiles.of(lasting).at(SHARE));
    return latency().map(it -> new Latency(it.firstNanos(), completeNanos));
  }
}
