package hearsay.bench;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;

/// The pixels of a screen, row by row. The array is shared, so that a film can reuse it.
final class Picture {
  private static final int RGB = 0xffffff;

  private final int width;
  private final int[] pixels;

  Picture(int width, int[] pixels) {
    this.width = width;
    this.pixels = pixels;
  }

  int width() {
    return width;
  }

  int height() {
    return pixels.length / width;
  }

  int[] pixels() {
    return pixels;
  }

  /// The colour without its alpha, or black outside the picture.
  int at(int x, int y) {
    return x < 0 || x >= width || y < 0 || y >= height() ? 0 : pixels[y * width + x] & RGB;
  }

  boolean has(int x, int y, int colour) {
    return at(x, y) == (colour & RGB);
  }

  void save(Path png) throws IOException {
    var image = new BufferedImage(width, height(), BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, width, height(), pixels, 0, width);
    ImageIO.write(image, "png", png.toFile());
  }
}
