package hearsay.ui.draw;

import java.util.LinkedHashMap;
import java.util.Map;
import javafx.geometry.Rectangle2D;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.PixelFormat;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.transform.Scale;

/// An LRU cache of rasterised text. It is needed because JavaFX is slow to redraw many moving
/// labels. JavaFX thread only.
final class TextSprites {
  private static final String FONT = "Inter";

  private static final int MAX_SPRITES = 600;

  private final Map<Key, Sprite> sprites =
      new LinkedHashMap<>(64, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Sprite> eldest) {
          return size() > MAX_SPRITES;
        }
      };

  private record Key(String text, double size, boolean isBold, int argb, double scale) {}

  /// Rasterised text. `advance` is its width, and `left` and `top` are the image's offset from the
  /// start of the baseline, all in logical pixels.
  @SuppressWarnings("ArrayRecordComponent") // never compared or modified
  record Sprite(int[] pixels, int width, double advance, double left, double top) {}

  Sprite of(String text, double size, boolean isBold, int argb, double scale) {
    return sprites.computeIfAbsent(
        new Key(text, size, isBold, argb, scale), TextSprites::rasterize);
  }

  private static Sprite rasterize(Key key) {
    var text = new ShapedText();
    var face = text.face();
    face.setFont(Font.font(FONT, key.isBold() ? FontWeight.BOLD : FontWeight.NORMAL, key.size()));
    face.setFill(Argb.color(key.argb()));
    text.show(key.text());
    var scale = key.scale();
    var bounds = text.box();
    var left = (int) Math.floor(bounds.getMinX() * scale) - 1;
    var top = (int) Math.floor(bounds.getMinY() * scale) - 1;
    var width = (int) Math.ceil(bounds.getMaxX() * scale) + 1 - left;
    var height = (int) Math.ceil(bounds.getMaxY() * scale) + 1 - top;
    var parameters = new SnapshotParameters();
    parameters.setFill(Color.TRANSPARENT);
    parameters.setTransform(new Scale(scale, scale));
    parameters.setViewport(new Rectangle2D(left, top, width, height));
    var pixels = new int[width * height];
    text.snapshot(parameters, null)
        .getPixelReader()
        .getPixels(0, 0, width, height, PixelFormat.getIntArgbPreInstance(), pixels, 0, width);
    return new Sprite(pixels, width, bounds.getWidth(), left / scale, top / scale);
  }
}
