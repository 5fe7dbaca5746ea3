package hearsay.ui.graph.group;

import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.model.Island;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.Background;
import javafx.scene.layout.BackgroundFill;
import javafx.scene.layout.CornerRadii;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// The tints of the islands in a window. JavaFX fills such large areas faster than it blends the
/// pixels of [SidesPainter#paintIslands] into every frame. They also give screen readers the
/// headings.
public final class IslandPane extends Pane {
  private List<?> shown = List.of();

  public IslandPane() {
    setMouseTransparent(true);
    setManaged(false);
  }

  public void show(SidesPicture picture, Palette palette) {
    var islands = picture.islands().stream().map(SidesPicture.Labelled::island).toList();
    var wanted = List.of(islands, palette);
    if (!wanted.equals(shown)) {
      shown = wanted;
      getChildren().setAll(islands.stream().map(island -> tint(island, palette)).toList());
    }
    for (var i = 0; i < islands.size(); i++) {
      getChildren().get(i).setAccessibleText(picture.islands().get(i).heading().sentence());
    }
  }

  private static Region tint(Island island, Palette palette) {
    var hue = Argb.color(palette.side(island.side()));
    // An opaque fill hides what is behind it, which then need not be drawn.
    var colour =
        Argb.color(palette.background())
            .interpolate(
                Argb.color(palette.sideEdge(island.side())), hue.getOpacity() * island.opacity());
    var frame = island.frame().snapped();
    var tint = new Region();
    tint.setManaged(false);
    tint.setAccessibleRole(AccessibleRole.TEXT);
    tint.setBackground(
        new Background(new BackgroundFill(colour, new CornerRadii(island.em()), Insets.EMPTY)));
    tint.resizeRelocate(frame.x(), frame.y(), frame.width(), frame.height());
    return tint;
  }
}
