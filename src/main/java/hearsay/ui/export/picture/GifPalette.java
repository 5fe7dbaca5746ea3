package hearsay.ui.export.picture;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A palette of at most 256 colours, which takes one colour after another: always the one that it
/// shows worst so far. Frequent colours count for more, so that a white card stays distinct from a
/// near-white background. Not thread-safe.
final class GifPalette {
  static final int MAX_COLOURS = 256;

  private final int[] colours;

  /// The index for each colour that has been looked up.
  private final Map<Integer, Byte> indexes = new HashMap<>();

  private GifPalette(int[] colours) {
    this.colours = colours;
  }

  /// @param pictures frames of opaque ARGB pixels
  /// @param reserved fewer than 256 colours to keep exactly, however rare they are in the pictures
  static GifPalette of(List<int[]> pictures, int... reserved) {
    var counts =
        pictures.stream()
            .flatMapToInt(Arrays::stream)
            .boxed()
            .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
    var seen = counts.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
    // The root leaves the colours of thin lines a chance beside those of large areas.
    var weights =
        Arrays.stream(seen).mapToDouble(it -> Math.sqrt(counts.getOrDefault(it, 0L))).toArray();
    var errors = Arrays.stream(weights).map(it -> it * distance(0, 0xFFFFFF)).toArray();
    var colours = Arrays.copyOf(reserved, MAX_COLOURS);
    for (int i = 0; i < colours.length; i++) {
      if (i >= reserved.length) {
        colours[i] = seen[least(seen.length, it -> -errors[it])];
      }
      int taken = colours[i];
      Arrays.setAll(errors, it -> Math.min(errors[it], weights[it] * distance(seen[it], taken)));
    }
    return new GifPalette(Arrays.stream(colours).distinct().toArray());
  }

  /// Returns the index of the nearest colour.
  byte index(int argb) {
    return indexes.computeIfAbsent(argb, this::nearest);
  }

  private byte nearest(int argb) {
    return (byte) least(colours.length, it -> distance(colours[it], argb));
  }

  /// Returns the first index below `count` that has the least cost.
  private static int least(int count, IntToDoubleFunction cost) {
    return IntStream.range(0, count)
        .reduce(0, (best, it) -> cost.applyAsDouble(it) < cost.applyAsDouble(best) ? it : best);
  }

  private static int distance(int one, int other) {
    var red = (one >> 16 & 0xFF) - (other >> 16 & 0xFF);
    var green = (one >> 8 & 0xFF) - (other >> 8 & 0xFF);
    var blue = (one & 0xFF) - (other & 0xFF);
    return red * red + green * green + blue * blue;
  }

  /// The palette as opaque ARGB values.
  int[] colours() {
    return colours.clone();
  }
}
