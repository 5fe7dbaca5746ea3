package hearsay.ui.draw;

import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// A mouse-transparent region that shows software-rendered pixels.
///
/// A static background (base), animated content and an optional overlay (cover) are composed into
/// one image, because blending large images in JavaFX is slower than copying their pixels.
public final class PixelLayer extends Region {
  private final TextSprites sprites = new TextSprites();
  private PixelSurface base = new PixelSurface(1, 1, 1, sprites);
  private PixelSurface surface = new PixelSurface(1, 1, 1, sprites);
  private Consumer<Surface> basePainter = any -> {};
  private Consumer<Surface> painter = any -> {};
  private List<PixelTile> tiles = List.of();
  private boolean isBaseNew;

  /// The cache key of the static background; null until the background is painted.
  private @Nullable Object baseKey;

  private @Nullable Cover cover;

  private Consumer<Surface> coverPainter = any -> {};

  /// The overlay and the result of blending it over the content. The result is stored separately,
  /// so that the next frame starts without the overlay.
  private record Cover(PixelSurface overlay, PixelSurface composed) {}

  public PixelLayer() {
    setMouseTransparent(true);
    setManaged(false);
  }

  /// Sets the size and output scale, clearing the static background if either changes.
  public void fit(double width, double height, double scale) {
    if (!tiles.isEmpty()
        && getWidth() == width
        && getHeight() == height
        && surface.scale() == scale) {
      return;
    }
    resize(width, height);
    base = base.resized(width, height, scale);
    surface = surface.resized(width, height, scale);
    tiles = PixelTile.over(surface);
    // If many children change, JavaFX redraws their whole parent; a group has the tightest bounds.
    var group = new Group(tiles.stream().<Node>map(PixelTile::view).toList());
    group.setManaged(false);
    getChildren().setAll(group);
    isBaseNew = true;
    baseKey = null;
    if (cover != null) {
      cover =
          new Cover(
              cover.overlay().resized(width, height, scale),
              cover.composed().resized(width, height, scale));
      drawCover(coverPainter);
    }
  }

  /// Repaints the overlay. The change becomes visible on the next call to [#draw].
  public void drawCover(Consumer<Surface> painter) {
    if (cover == null) {
      cover = new Cover(empty(), empty());
    }
    coverPainter = painter;
    cover.overlay().clear();
    painter.accept(cover.overlay());
    isBaseNew = true;
  }

  private PixelSurface empty() {
    return new PixelSurface(getWidth(), getHeight(), surface.scale(), sprites);
  }

  /// Removes the overlay. The change becomes visible on the next call to [#draw].
  public void dropCover() {
    isBaseNew |= cover != null;
    cover = null;
    coverPainter = any -> {};
  }

  /// Repaints the static background. The change becomes visible on the next call to [#draw].
  public void drawBase(Consumer<Surface> painter) {
    drawBase(new Object(), painter);
  }

  /// Repaints the background if `key` has changed. `key` must hold all the painter's inputs.
  public void drawBase(Object key, Consumer<Surface> painter) {
    if (key.equals(baseKey)) {
      return;
    }
    baseKey = key;
    basePainter = painter;
    base.clear();
    painter.accept(base);
    isBaseNew = true;
  }

  /// Paints the animated content and uploads only the pixels that changed.
  public void draw(Consumer<Surface> painter) {
    this.painter = painter;
    if (isBaseNew) {
      surface.copy(base);
    } else {
      surface.restore(base);
    }
    painter.accept(surface);
    if (cover != null) {
      cover.composed().compose(surface, cover.overlay());
    }
    var whole = cover == null ? surface : cover.composed();
    if (!surface.dirtyRuns().isEmpty()) {
      tiles.forEach(tile -> tile.show(whole));
    }
    isBaseNew = false;
  }

  /// Paints all layers at or below a node again, at another output scale.
  public static void rescaleAll(Node node, double scale) {
    if (node instanceof PixelLayer layer && !layer.tiles.isEmpty()) {
      layer.fit(layer.getWidth(), layer.getHeight(), scale);
      layer.drawBase(layer.basePainter);
      layer.draw(layer.painter);
    } else if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(child -> rescaleAll(child, scale));
    }
  }

  void drawOn(Surface other) {
    basePainter.accept(other);
    painter.accept(other);
    coverPainter.accept(other);
  }
}
