package hearsay.ui.export.picture;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/// A palette of at most 256 colours, chosen by median cut (Heckbert, "Color image quantization for
/// frame buffer display", 1982, section 4).
///
/// Colours are quantised to five bits per channel. Colours that fill large areas are not quantised,
/// so that a white card stays distinct from a near-white background.
final class GifPalette {
  static final int MAX_COLOURS = 256;

  private static final int CELLS = 1 << 15;

  /// A colour is exempt from quantisation if it covers more than 1 / `AREA_SHARE` of all pixels.
  private static final int AREA_SHARE = 1_000;

  /// The maximum number of colours that are exempt from quantisation.
  private static final int MAX_AREAS = 64;

  private static final int OPAQUE = 0xFF000000;

  /// The palette, with the unquantised colours first.
  private final int[] colours;

  private final Map<Integer, Byte> areas = new HashMap<>();
  private final short[] nearest = new short[CELLS];

  private record Cell(int index, long count, long red, long green, long blue) {
    int channel(int which) {
      return index >> (5 * which) & 31;
    }
  }

  /// A box in colour space. `priority` is the priority for splitting it, or 0 if it has only one
  /// cell.
  private record CellBox(List<Cell> cells, double priority) {
    CellBox(List<Cell> cells) {
      this(cells, GifPalette.splitPriority(cells));
    }
  }

  /// The colour last looked up. It is cached because consecutive pixels usually have the same
  /// colour.
  private int lastColour;

  private byte lastIndex;

  private GifPalette(int[] areas, int[] others) {
    colours = IntStream.concat(Arrays.stream(areas), Arrays.stream(others)).toArray();
    for (var i = 0; i < areas.length; i++) {
      this.areas.put(areas[i] | OPAQUE, (byte) i);
    }
    Arrays.fill(nearest, (short) -1);
    lastIndex = find(lastColour);
  }

  /// @param pictures frames of opaque ARGB pixels
  /// @param reserved at most 64 colours to keep exactly, however rare they are in the pictures
  static GifPalette of(List<int[]> pictures, int... reserved) {
    var areas =
        IntStream.concat(Arrays.stream(areas(pictures)), Arrays.stream(reserved))
            .map(colour -> colour & ~OPAQUE)
            .distinct()
            .toArray();
    var boxes = new PriorityQueue<>(Comparator.comparingDouble(CellBox::priority).reversed());
    boxes.add(new CellBox(cells(pictures)));
    while (boxes.size() < MAX_COLOURS - areas.length && boxes.element().cells().size() > 1) {
      split(boxes.remove().cells()).forEach(half -> boxes.add(new CellBox(half)));
    }
    return new GifPalette(areas, boxes.stream().mapToInt(box -> mean(box.cells())).toArray());
  }

  /// The colours of large areas, most frequent first.
  private static int[] areas(List<int[]> pictures) {
    var counts = new HashMap<Integer, Long>();
    var all = 0L;
    for (var picture : pictures) {
      all += picture.length;
      var sorted = picture.clone();
      Arrays.sort(sorted);
      var from = 0;
      for (var i = 1; i <= sorted.length; i++) {
        if (i == sorted.length || sorted[i] != sorted[from]) {
          counts.merge(sorted[from] & ~OPAQUE, (long) i - from, Long::sum);
          from = i;
        }
      }
    }
    var least = all / AREA_SHARE;
    return counts.entrySet().stream()
        .filter(colour -> colour.getValue() > least)
        .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
        .limit(MAX_AREAS)
        .mapToInt(Map.Entry::getKey)
        .toArray();
  }

  private static List<Cell> cells(List<int[]> pictures) {
    var sums = new long[CELLS][];
    for (var picture : pictures) {
      for (var pixel : picture) {
        var cell = cell(pixel);
        if (sums[cell] == null) {
          sums[cell] = new long[4];
        }
        var sum = sums[cell];
        sum[0]++;
        sum[1] += pixel >> 16 & 0xFF;
        sum[2] += pixel >> 8 & 0xFF;
        sum[3] += pixel & 0xFF;
      }
    }
    var cells = new ArrayList<Cell>();
    for (var i = 0; i < CELLS; i++) {
      if (sums[i] != null) {
        cells.add(new Cell(i, sums[i][0], sums[i][1], sums[i][2], sums[i][3]));
      }
    }
    return cells;
  }

  private static int cell(int pixel) {
    return (pixel >> 9 & 0x7C00) | (pixel >> 6 & 0x3E0) | (pixel >> 3 & 0x1F);
  }

  /// Returns the priority for splitting a box. Colour range counts for more than pixel count, so
  /// that the colours of thin lines are preserved.
  private static double splitPriority(List<Cell> box) {
    var count = box.stream().mapToLong(Cell::count).sum();
    return width(box, widest(box)) * Math.log1p((double) count);
  }

  private static int widest(List<Cell> box) {
    var widest = 0;
    for (var which = 1; which < 3; which++) {
      widest = width(box, which) > width(box, widest) ? which : widest;
    }
    return widest;
  }

  private static int width(List<Cell> box, int which) {
    var range = box.stream().mapToInt(cell -> cell.channel(which)).summaryStatistics();
    return range.getMax() - range.getMin();
  }

  private static List<List<Cell>> split(List<Cell> box) {
    var which = widest(box);
    var sorted = box.stream().sorted(Comparator.comparingInt(cell -> cell.channel(which))).toList();
    var half = sorted.stream().mapToLong(Cell::count).sum() / 2;
    var passed = 0L;
    var cut = 0;
    while (cut < sorted.size() - 1 && (cut == 0 || passed + sorted.get(cut).count() <= half)) {
      passed += sorted.get(cut).count();
      cut++;
    }
    return List.of(sorted.subList(0, cut), sorted.subList(cut, sorted.size()));
  }

  private static int mean(List<Cell> box) {
    var count = box.stream().mapToLong(Cell::count).sum();
    var red = box.stream().mapToLong(Cell::red).sum() / count;
    var green = box.stream().mapToLong(Cell::green).sum() / count;
    var blue = box.stream().mapToLong(Cell::blue).sum() / count;
    return (int) (red << 16 | green << 8 | blue);
  }

  byte index(int argb) {
    if (argb != lastColour) {
      lastColour = argb;
      lastIndex = find(argb);
    }
    return lastIndex;
  }

  private byte find(int argb) {
    var area = areas.get(argb);
    if (area != null) {
      return area;
    }
    var cell = cell(argb);
    if (nearest[cell] < 0) {
      nearest[cell] = (short) nearest(argb);
    }
    return (byte) nearest[cell];
  }

  private int nearest(int argb) {
    var best = 0;
    for (var i = 1; i < colours.length; i++) {
      best = distance(colours[i], argb) < distance(colours[best], argb) ? i : best;
    }
    return best;
  }

  private static int distance(int one, int other) {
    var red = (one >> 16 & 0xFF) - (other >> 16 & 0xFF);
    var green = (one >> 8 & 0xFF) - (other >> 8 & 0xFF);
    var blue = (one & 0xFF) - (other & 0xFF);
    return red * red + green * green + blue * blue;
  }

  /// The palette as RGB values.
  int[] colours() {
    return colours.clone();
  }
}
