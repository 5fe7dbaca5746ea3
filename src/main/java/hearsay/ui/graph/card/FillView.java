package hearsay.ui.graph.card;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.Fill;
import javafx.geometry.Insets;
import javafx.scene.layout.Background;
import javafx.scene.layout.BackgroundFill;
import javafx.scene.layout.CornerRadii;
import javafx.scene.layout.Region;

/// The [Fill] of a card, behind its face. It has the card's bounds. Its bands are the layers of one
/// background, so that a change needs neither CSS nor layout.
final class FillView extends Region {
  private record Look(Fill fill, double corner, Palette palette) {}

  private Look look = new Look(Fill.BLANK, 0, Palette.of(false));

  FillView(String node) {
    setId("fill-" + node);
    setManaged(false);
    setMouseTransparent(true);
    layoutBoundsProperty().subscribe((_, _) -> paint());
  }

  void show(Fill fill, double corner, Palette palette) {
    var next = new Look(fill, corner, palette);
    if (!next.equals(look)) {
      look = next;
      paint();
    }
  }

  private void paint() {
    var areas = look.fill.areas(new Box(0, 0, getWidth(), getHeight()), look.corner);
    setBackground(new Background(areas.stream().map(this::layer).toArray(BackgroundFill[]::new)));
  }

  private BackgroundFill layer(Fill.Area area) {
    var box = area.box();
    var radii = area.corners();
    return new BackgroundFill(
        Argb.color(look.palette.band(area.colour())),
        new CornerRadii(
            radii.topLeft(), radii.topRight(), radii.bottomRight(), radii.bottomLeft(), false),
        new Insets(box.y(), getWidth() - box.right(), getHeight() - box.bottom(), box.x()));
  }
}
