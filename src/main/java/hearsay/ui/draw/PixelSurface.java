package hearsay.ui.draw;

import java.util.Arrays;

/// A software rasteriser that draws anti-aliased shapes into premultiplied ARGB pixels. JavaFX's
/// own software renderer is too slow for thousands of shapes at 60 frames per second.
///
/// Pixel coverage is computed from the signed distance to a shape's edge. Coordinates and sizes are
/// in logical pixels. Not thread-safe.
public final class PixelSurface implements Surface {
  /// The mask and rounding term for processing two colour channels at once.
  private static final int EVEN = 0xFF00FF;

  private static final int HALVES = 0x800080;

  private final int width;
  private final int height;
  private final double scale;
  private final int[] pixels;
  private final TextSprites sprites;
  private final DirtyRuns dirtyRuns;

  /// The opacity of what is drawn, from 0 to 256.
  private int alpha = 256;

  /// Creates a surface sized in logical pixels, with `scale` physical pixels per logical pixel.
  public PixelSurface(double width, double height, double scale) {
    this(width, height, scale, new TextSprites());
  }

  PixelSurface(double width, double height, double scale, TextSprites sprites) {
    this(width, height, scale, sprites, new int[0]);
  }

  private PixelSurface(
      double width, double height, double scale, TextSprites sprites, int[] spare) {
    this.sprites = sprites;
    this.width = Math.max(1, (int) Math.ceil(width * scale));
    this.height = Math.max(1, (int) Math.ceil(height * scale));
    this.scale = scale;
    this.pixels = spare.length < size() ? new int[size()] : spare;
    this.dirtyRuns = new DirtyRuns(size());
  }

  /// Returns an empty surface of another size, which replaces this one. It takes over the pixel
  /// array if that is large enough, because new memory is slow to touch.
  PixelSurface resized(double newWidth, double newHeight, double newScale) {
    clear();
    return new PixelSurface(newWidth, newHeight, newScale, sprites, pixels);
  }

  private int size() {
    return width * height;
  }

  /// The width in physical pixels.
  public int width() {
    return width;
  }

  /// The height in physical pixels.
  public int height() {
    return height;
  }

  public double scale() {
    return scale;
  }

  /// Returns the backing array itself, which stores the pixels row by row.
  public int[] pixels() {
    return pixels;
  }

  DirtyRuns dirtyRuns() {
    return dirtyRuns;
  }

  public void clear() {
    Arrays.fill(pixels, 0, size(), 0);
    dirtyRuns.markAllDirty();
  }

  /// Copies all pixels from a surface of the same size.
  void copy(PixelSurface other) {
    System.arraycopy(other.pixels, 0, pixels, 0, size());
    dirtyRuns.markAllDirty();
  }

  /// Resets the painted pixels to those of `other`, which must be the surface last copied.
  void restore(PixelSurface other) {
    dirtyRuns.wipe(other.pixels, pixels);
  }

  /// Blends `above` over `below` and stores the result in this surface. All three surfaces must
  /// have the same size. Only pixels that changed in `below` are processed, so this surface must
  /// still hold the result of an earlier call.
  void compose(PixelSurface below, PixelSurface above) {
    dirtyRuns.copy(below.dirtyRuns);
    dirtyRuns.forEach((from, to) -> {
      var end = Math.min(to, size());
      if (above.dirtyRuns.isPainted(from)) {
        for (var i = from; i < end; i++) {
          pixels[i] = over(above.pixels[i], below.pixels[i]);
        }
      } else {
        System.arraycopy(below.pixels, from, pixels, from, end - from);
      }
    });
  }

  /// Fills a circle. For speed, square roots are computed only for pixels near the edge.
  @Override
  public void disc(double x, double y, double radius, int argb) {
    var cx = x * scale;
    var cy = y * scale;
    var outer = radius * scale + 0.5;
    var inner = square(Math.max(0, outer - 1));
    for (int py = top(cy - outer), endY = bottom(cy + outer); py < endY; py++) {
      var dySquared = square(py + 0.5 - cy);
      var reach = Math.sqrt(larger(0, square(outer) - dySquared));
      for (int px = left(cx - reach), endX = right(cx + reach); px < endX; px++) {
        var squared = square(px + 0.5 - cx) + dySquared;
        blend(py * width + px, argb, squared <= inner ? 1 : outer - Math.sqrt(squared));
      }
    }
  }

  @Override
  public void ring(double x, double y, double radius, double thickness, int argb) {
    box(x, y, radius, radius, radius, thickness, argb);
  }

  @Override
  public void wedge(double x, double y, double radius, double from, double to, int argb) {
    var cx = x * scale;
    var cy = y * scale;
    var outer = radius * scale + 0.5;
    // In a frame whose first axis halves the wedge, both straight edges are the same line.
    var middleX = Math.sin(Math.PI * (from + to));
    var middleY = -Math.cos(Math.PI * (from + to));
    var sin = Math.sin(Math.PI * (to - from));
    var cos = Math.cos(Math.PI * (to - from));
    for (int py = top(cy - outer), endY = bottom(cy + outer); py < endY; py++) {
      var dy = py + 0.5 - cy;
      for (int px = left(cx - outer), endX = right(cx + outer); px < endX; px++) {
        var dx = px + 0.5 - cx;
        var outside =
            Math.abs(dx * middleY - dy * middleX) * cos - (dx * middleX + dy * middleY) * sin;
        var within = to - from >= 1 ? 1 : 0.5 - outside;
        if (within > 0) {
          blend(py * width + px, argb, Math.min(within, outer - Math.sqrt(dx * dx + dy * dy)));
        }
      }
    }
  }

  @Override
  public void diamond(double x, double y, double radius, int argb) {
    var cx = x * scale;
    var cy = y * scale;
    var r = radius * scale;
    var outer = r + 0.7071;
    for (int py = top(cy - outer), endY = bottom(cy + outer); py < endY; py++) {
      var dy = Math.abs(py + 0.5 - cy);
      for (int px = left(cx - outer + dy), endX = right(cx + outer - dy); px < endX; px++) {
        var dx = Math.abs(px + 0.5 - cx);
        blend(py * width + px, argb, 0.5 - (dx + dy - r) * 0.7071);
      }
    }
  }

  @Override
  public void arrowhead(double x, double y, double dx, double dy, double halfWidth, int argb) {
    var length = Math.hypot(dx, dy);
    var side = Math.hypot(length, halfWidth);
    // Half the base's extent along each axis. The margins hold the anti-aliased corners.
    var baseX = Math.abs(dy) * halfWidth / length;
    var baseY = Math.abs(dx) * halfWidth / length;
    var fromPx = left((x + Math.min(-baseX, dx)) * scale - 2);
    var toPx = right((x + Math.max(baseX, dx)) * scale + 2);
    var toPy = bottom((y + Math.max(baseY, dy)) * scale + 2);
    for (int py = top((y + Math.min(-baseY, dy)) * scale - 2); py < toPy; py++) {
      var fromY = (py + 0.5) / scale - y;
      for (int px = fromPx; px < toPx; px++) {
        var fromX = (px + 0.5) / scale - x;
        var along = (fromX * dx + fromY * dy) / length;
        var across = Math.abs(fromX * dy - fromY * dx) / length;
        var outside = larger(-along, (across * length + (along - length) * halfWidth) / side);
        blend(py * width + px, argb, 0.5 - outside * scale);
      }
    }
  }

  /// Draws a rounded rectangle. An outline takes time proportional to its perimeter, not its area.
  @Override
  public void box(
      double x,
      double y,
      double halfWidth,
      double halfHeight,
      double radius,
      double thickness,
      int argb) {
    var cx = x * scale;
    var cy = y * scale;
    var innerX = (halfWidth - radius) * scale;
    var innerY = (halfHeight - radius) * scale;
    var r = radius * scale;
    var half = thickness * scale / 2;
    var outer = r + half + 0.5;
    var clear = r - half - 0.5;
    for (int py = top(cy - innerY - outer), end = bottom(cy + innerY + outer); py < end; py++) {
      var dy = Math.abs(py + 0.5 - cy) - innerY;
      var reach = innerX + halfChord(outer, dy);
      // Half the width of the interior in this row, which needs no anti-aliasing.
      var free = dy < clear ? innerX + halfChord(clear, dy) : 0;
      int gap = free > 1 ? left(cx - free) : -1;
      for (int px = left(cx - reach), endX = right(cx + reach); px < endX; px++) {
        if (px == gap && left(cx + free) > px) {
          var after = Math.min(width, left(cx + free));
          if (thickness <= 0) {
            span(py * width + px, py * width + after, argb);
          }
          px = after - 1;
          continue;
        }
        var dx = Math.abs(px + 0.5 - cx) - innerX;
        var distance = (dx > 0 && dy > 0 ? Math.sqrt(dx * dx + dy * dy) : larger(dx, dy)) - r;
        var covered = thickness > 0 ? Math.abs(distance) - half : distance;
        blend(py * width + px, argb, 0.5 - covered);
      }
    }
  }

  /// Returns half the length of the chord at distance `aside` from a circle's centre. Returns the
  /// radius if `aside` is negative.
  private static double halfChord(double radius, double aside) {
    return aside > 0 ? Math.sqrt(larger(0, square(radius) - square(aside))) : radius;
  }

  /// Draws a line in time proportional to its length, not to the area of its bounding box.
  @Override
  public void line(double x1, double y1, double x2, double y2, double thickness, int argb) {
    var dx = (x2 - x1) * scale;
    var dy = (y2 - y1) * scale;
    var length = Math.sqrt(dx * dx + dy * dy);
    if (length < 1e-6) {
      return;
    }
    if (Math.abs(dx) >= Math.abs(dy)) {
      strokes(x1 * scale, y1 * scale, dx, dy, length, thickness * scale / 2, argb, false);
    } else {
      strokes(y1 * scale, x1 * scale, dy, dx, length, thickness * scale / 2, argb, true);
    }
  }

  /// Rasterises a line by stepping along its major axis `a` and filling across its minor axis `b`.
  private void strokes(
      double a0,
      double b0,
      double da,
      double db,
      double length,
      double half,
      int argb,
      boolean isSteep) {
    var ua = da / length;
    var ub = db / length;
    var slope = db / da;
    var across = (half + 0.5) / Math.abs(ua);
    var bLimit = isSteep ? width : height;
    var aStep = isSteep ? width : 1;
    var bStep = isSteep ? 1 : width;
    var start = Math.min(a0, a0 + da);
    var end = Math.max(a0, a0 + da);
    var from = Math.max(0, (int) Math.floor(start - half - 1));
    var to = Math.min(isSteep ? height : width, (int) Math.ceil(end + half + 1));
    for (var a = from; a < to; a++) {
      var pa = a + 0.5 - a0;
      var middle = b0 + pa * slope;
      var first = Math.max(0, (int) (middle - across + 0.5));
      var last = Math.min(bLimit, (int) (middle + across + 0.5));
      var isEnd = a < start + half + 1 || a > end - half - 2;
      for (var b = first; b < last; b++) {
        var outside = Math.abs((b + 0.5 - middle) * ua) - half;
        if (isEnd) {
          var along = pa * ua + (b + 0.5 - b0) * ub;
          outside = larger(outside, larger(-along, along - length));
        }
        blend(a * aStep + b * bStep, argb, 0.5 - outside);
      }
    }
  }

  /// Fills a rectangle snapped to physical pixels.
  @Override
  public void fill(double x, double y, double fillWidth, double fillHeight, int argb) {
    var fromX = Math.clamp(Math.round(x * scale), 0, width);
    var fromY = Math.clamp(Math.round(y * scale), 0, height);
    var toX = Math.clamp(Math.max(Math.round((x + fillWidth) * scale), fromX + 1L), 0, width);
    var toY = Math.clamp(Math.max(Math.round((y + fillHeight) * scale), fromY + 1L), 0, height);
    for (var py = fromY; py < toY; py++) {
      span(py * width + fromX, py * width + toX, argb);
    }
  }

  /// Covers the pixels from `from` to `to` (exclusive) completely.
  private void span(int from, int to, int argb) {
    if (argb >>> 24 == 0xFF && alpha == 256) {
      Arrays.fill(pixels, from, to, argb);
      dirtyRuns.markPainted(from, to);
    } else {
      for (var index = from; index < to; index++) {
        blend(index, argb, 1);
      }
    }
  }

  /// Draws text. Unlike the other drawing methods, this method must run on the JavaFX thread.
  @Override
  public void text(
      String text, double x, double y, Anchor anchor, double size, boolean isBold, int argb) {
    if (text.isEmpty()) {
      return;
    }
    var sprite = sprites.of(text, size, isBold, argb, scale);
    var start =
        switch (anchor) {
          case START -> x;
          case MIDDLE -> x - sprite.advance() / 2;
          case END -> x - sprite.advance();
        };
    image(sprite.pixels(), sprite.width(), start + sprite.left(), y + sprite.top());
  }

  @Override
  public void stamp(Stamp stamp, double x, double y) {
    var painted = stamp.pixels(scale);
    image(painted.pixels, painted.width, x - stamp.radius(), y - stamp.radius());
  }

  @Override
  public void faded(double opacity, Runnable shapes) {
    var outer = alpha;
    alpha = (int) Math.round(outer * opacity);
    shapes.run();
    alpha = outer;
  }

  /// Draws a premultiplied image, clipped to this surface. The position of its top left corner is
  /// rounded to the nearest physical pixel.
  private void image(int[] image, int imageWidth, double x, double y) {
    var fromX = (int) Math.round(x * scale);
    var fromY = (int) Math.round(y * scale);
    var firstX = Math.max(0, -fromX);
    var lastX = Math.min(imageWidth, width - fromX);
    var lastY = Math.min(image.length / imageWidth, height - fromY);
    for (var row = Math.max(0, -fromY); row < lastY; row++) {
      int start = (fromY + row) * width + fromX;
      for (var column = firstX; column < lastX; column++) {
        var above = image[row * imageWidth + column];
        if (above != 0) {
          dirtyRuns.markPainted(start + column);
          pixels[start + column] = over(faded(above), pixels[start + column]);
        }
      }
    }
  }

  private int faded(int premultiplied) {
    return (((premultiplied & EVEN) * alpha) >>> 8 & EVEN)
        | (((premultiplied >>> 8 & EVEN) * alpha) & ~EVEN);
  }

  /// Blends `above` over `below` (source-over), two channels at a time, with weights from 0 to 256.
  /// This method and [#blend] avoid branches, because mispredictions cost more than the arithmetic.
  private static int over(int above, int below) {
    int rest = 256 - (above >>> 24) - (above >>> 31);
    return above
        + ((((below & EVEN) * rest + HALVES) >>> 8 & EVEN)
            | (((below >>> 8 & EVEN) * rest + HALVES) & ~EVEN));
  }

  /// Blends a colour into a pixel. `coverage` is the fraction of the pixel that the shape covers,
  /// and is clamped to the range 0 to 1.
  private void blend(int index, int argb, double coverage) {
    int whole = (((argb >>> 24) + (argb >>> 31)) * alpha) >> 8;
    int weight = Math.max(0, Math.min(whole, (int) (whole * coverage + 0.5)));
    int rest = 256 - weight;
    int below = pixels[index];
    int even = (argb & EVEN) * weight + (below & EVEN) * rest + HALVES;
    int odd = ((argb >>> 8 & 0xFF) | 0xFF0000) * weight + (below >>> 8 & EVEN) * rest + HALVES;
    pixels[index] = (even >>> 8 & EVEN) | (odd & ~EVEN);
    dirtyRuns.markPainted(index);
  }

  /// Returns the larger value. This is faster than [Math#max], which must also handle NaN and -0.0.
  private static double larger(double one, double other) {
    return one > other ? one : other;
  }

  private static double square(double value) {
    return value * value;
  }

  /// Returns the first pixel column whose centre is to the right of `x`. This bound is inclusive,
  /// whereas `right` and `bottom` return exclusive bounds.
  private int left(double x) {
    return Math.max(0, (int) (x + 0.5));
  }

  private int right(double x) {
    return Math.min(width, (int) (x + 0.5));
  }

  private int top(double y) {
    return Math.max(0, (int) (y + 0.5));
  }

  private int bottom(double y) {
    return Math.min(height, (int) (y + 0.5));
  }
}
