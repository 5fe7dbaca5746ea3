package hearsay.viz.draw;

import java.util.Arrays;

/// Draws anti-aliased shapes straight into an array of pixels (premultiplied ARGB), because Prism's
/// software renderer is too slow for thousands of them at 60 frames a second.
///
/// Each shape is a signed distance to its edge; a pixel is covered as far as its centre lies
/// inside. Coordinates and sizes are logical pixels, multiplied by the output scale. Not
/// thread-safe.
public final class PixelSurface implements Surface {
  private final int width;
  private final int height;
  private final double scale;
  private final int[] pixels;
  private final TextSprites sprites;
  private final Traces traces;

  /// @param width in logical pixels, @param height likewise
  /// @param scale physical pixels in one logical pixel
  public PixelSurface(double width, double height, double scale) {
    this(width, height, scale, new TextSprites());
  }

  /// @param sprites texts that were drawn before
  PixelSurface(double width, double height, double scale, TextSprites sprites) {
    this.sprites = sprites;
    this.width = Math.max(1, (int) Math.ceil(width * scale));
    this.height = Math.max(1, (int) Math.ceil(height * scale));
    this.scale = scale;
    this.pixels = new int[this.width * this.height];
    this.traces = new Traces(pixels.length);
  }

  /// Physical width.
  public int width() {
    return width;
  }

  /// Physical height.
  public int height() {
    return height;
  }

  public double scale() {
    return scale;
  }

  /// The pixels themselves, row by row.
  public int[] pixels() {
    return pixels;
  }

  /// Where pixels may have changed since the last picture was begun.
  Traces traces() {
    return traces;
  }

  public void clear() {
    Arrays.fill(pixels, 0);
    traces.replaced();
  }

  /// Becomes equal to another surface of the same size.
  void copy(PixelSurface other) {
    System.arraycopy(other.pixels, 0, pixels, 0, pixels.length);
    traces.replaced();
  }

  /// The same, if it was equal before it was last painted on: costs by what was painted.
  void restore(PixelSurface other) {
    traces.wipe(other.pixels, pixels);
  }

  /// Becomes one surface with another laid over it, all of the same size. Costs by what was wiped
  /// or painted below for this picture: in the rest it must be that since an earlier one.
  void compose(PixelSurface below, PixelSurface above) {
    traces.copy(below.traces);
    traces.forEach(
        (from, to) -> {
          var end = Math.min(to, pixels.length);
          System.arraycopy(below.pixels, from, pixels, from, end - from);
          for (var i = from; i < end; i++) {
            if (above.pixels[i] != 0) {
              pixels[i] = over(above.pixels[i], pixels[i]);
            }
          }
        });
  }

  /// The commonest shape by far, so that it takes roots only at its edge.
  @Override
  public void disc(double x, double y, double radius, int argb) {
    var cx = x * scale;
    var cy = y * scale;
    var r = radius * scale;
    var reach = r + 1;
    var inner = square(Math.max(0, r - 0.5));
    var outer = square(r + 0.5);
    int whole = scaled(argb | 0xFF000000, argb >>> 24);
    for (int py = top(cy - reach), endY = bottom(cy + reach); py < endY; py++) {
      var dySquared = square(py + 0.5 - cy);
      for (int px = left(cx - reach), endX = right(cx + reach); px < endX; px++) {
        var squared = square(px + 0.5 - cx) + dySquared;
        if (squared <= inner) {
          cover(py * width + px, whole);
        } else if (squared < outer) {
          blend(py * width + px, argb, 0.5 - (Math.sqrt(squared) - r));
        }
      }
    }
  }

  @Override
  public void ring(double x, double y, double radius, double thickness, int argb) {
    var cx = x * scale;
    var cy = y * scale;
    var r = radius * scale;
    var half = thickness * scale / 2;
    var reach = r + half + 1;
    for (int py = top(cy - reach), endY = bottom(cy + reach); py < endY; py++) {
      var dy = py + 0.5 - cy;
      for (int px = left(cx - reach), endX = right(cx + reach); px < endX; px++) {
        var dx = px + 0.5 - cx;
        var distance = Math.abs(Math.sqrt(dx * dx + dy * dy) - r) - half;
        blend(py * width + px, argb, 0.5 - distance);
      }
    }
  }

  @Override
  public void diamond(double x, double y, double radius, int argb) {
    var cx = x * scale;
    var cy = y * scale;
    var r = radius * scale;
    for (int py = top(cy - r - 1), endY = bottom(cy + r + 1); py < endY; py++) {
      var dy = Math.abs(py + 0.5 - cy);
      for (int px = left(cx - r - 1), endX = right(cx + r + 1); px < endX; px++) {
        var dx = Math.abs(px + 0.5 - cx);
        blend(py * width + px, argb, 0.5 - (dx + dy - r) * 0.7071);
      }
    }
  }

  /// Cost of an outline grows with its length, not with what it encloses.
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
    var reachX = halfWidth * scale + half + 1;
    var reachY = halfHeight * scale + half + 1;
    var clear = r - half - 1;
    for (int py = top(cy - reachY), endY = bottom(cy + reachY); py < endY; py++) {
      var dy = Math.abs(py + 0.5 - cy) - innerY;
      // Half of what the outline leaves free in this row.
      var free =
          thickness > 0 && dy < clear
              ? innerX + (dy > 0 ? Math.sqrt(square(clear) - square(dy)) : clear)
              : 0;
      for (int px = left(cx - reachX), endX = right(cx + reachX); px < endX; px++) {
        if (Math.abs(px + 0.5 - cx) < free) {
          px = Math.max(px, (int) (cx + free - 0.5));
          continue;
        }
        var dx = Math.abs(px + 0.5 - cx) - innerX;
        var distance = (dx > 0 && dy > 0 ? Math.sqrt(dx * dx + dy * dy) : larger(dx, dy)) - r;
        var covered = thickness > 0 ? Math.abs(distance) - half : distance;
        blend(py * width + px, argb, 0.5 - covered);
      }
    }
  }

  /// Cost grows with its length, not with the box around it.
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

  /// Walks along the longer direction (`a`) and paints the few pixels across (`b`).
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
    var across = (half + 1) / Math.abs(ua);
    var aLimit = isSteep ? height : width;
    var bLimit = isSteep ? width : height;
    var from = Math.max(0, (int) Math.floor(Math.min(a0, a0 + da) - half - 1));
    var to = Math.min(aLimit, (int) Math.ceil(Math.max(a0, a0 + da) + half + 1));
    for (var a = from; a < to; a++) {
      var pa = a + 0.5 - a0;
      var middle = b0 + pa * db / da;
      var first = Math.max(0, (int) Math.floor(middle - across));
      var last = Math.min(bLimit, (int) Math.ceil(middle + across));
      for (var b = first; b < last; b++) {
        var pb = b + 0.5 - b0;
        var along = pa * ua + pb * ub;
        var aside = Math.abs(pa * ub - pb * ua) - half;
        var beyond = larger(-along, along - length);
        var index = isSteep ? a * width + b : b * width + a;
        blend(index, argb, 0.5 - larger(aside, beyond));
      }
    }
  }

  /// The pixels are physical ones. The cheapest shape.
  @Override
  public void fill(double x, double y, double fillWidth, double fillHeight, int argb) {
    var fromX = Math.clamp(Math.round(x * scale), 0, width);
    var fromY = Math.clamp(Math.round(y * scale), 0, height);
    var toX = Math.clamp(Math.max(Math.round((x + fillWidth) * scale), fromX + 1L), 0, width);
    var toY = Math.clamp(Math.max(Math.round((y + fillHeight) * scale), fromY + 1L), 0, height);
    for (var py = fromY; py < toY; py++) {
      for (var px = fromX; px < toX; px++) {
        blend(py * width + px, argb, 1);
      }
    }
  }

  /// Application thread only, unlike all else.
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
    image(painted.pixels, painted.width, x - stamp.reach(), y - stamp.reach());
  }

  /// A picture of premultiplied pixels, with its upper left corner at the physical pixel nearest to
  /// a place; what lies outside is left out.
  private void image(int[] image, int imageWidth, double x, double y) {
    var fromX = (int) Math.round(x * scale);
    var fromY = (int) Math.round(y * scale);
    var firstX = Math.max(0, -fromX);
    var lastX = Math.min(imageWidth, width - fromX);
    var lastY = Math.min(image.length / imageWidth, height - fromY);
    for (var row = Math.max(0, -fromY); row < lastY; row++) {
      for (var column = firstX; column < lastX; column++) {
        var above = image[row * imageWidth + column];
        if (above != 0) {
          cover((fromY + row) * width + fromX + column, above);
        }
      }
    }
  }

  private void cover(int index, int premultiplied) {
    traces.painted(index);
    pixels[index] = over(premultiplied, pixels[index]);
  }

  private static int over(int above, int below) {
    return above >>> 24 == 255 ? above : above + scaled(below, 255 - (above >>> 24));
  }

  private void blend(int index, int argb, double coverage) {
    int alpha = coverage >= 1 ? argb >>> 24 : (int) ((argb >>> 24) * coverage + 0.5);
    if (alpha > 0) {
      cover(index, scaled(argb | 0xFF000000, alpha));
    }
  }

  /// Each of four bytes times a part of 255, rounded; two of them by one multiplication (Blinn:
  /// Three wrongs make a right, 1995).
  private static int scaled(int argb, int part) {
    int even = (argb & 0xFF00FF) * part + 0x800080;
    int odd = (argb >>> 8 & 0xFF00FF) * part + 0x800080;
    return (even + (even >>> 8 & 0xFF00FF)) >>> 8 & 0xFF00FF
        | (odd + (odd >>> 8 & 0xFF00FF)) & 0xFF00FF00;
  }

  /// [Math#max] minds NaN and the sign of zero, for each pixel.
  private static double larger(double one, double other) {
    return one > other ? one : other;
  }

  private static double square(double value) {
    return value * value;
  }

  private int left(double x) {
    return Math.max(0, (int) Math.floor(x));
  }

  private int right(double x) {
    return Math.min(width, (int) Math.ceil(x));
  }

  private int top(double y) {
    return Math.max(0, (int) Math.floor(y));
  }

  private int bottom(double y) {
    return Math.min(height, (int) Math.ceil(y));
  }
}
