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

/// The ground of the islands in a window. JavaFX fills such large areas faster than it blends the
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
      getChildren().setAll(islands.stream().map(island -> ground(island, palette)).toList());
    }
    for (var i = 0; i < islands.size(); i++) {
      getChildren().get(i).setAccessibleText(picture.islands().get(i).heading().sentence());
    }
  }

  private static Region ground(Island island, Palette palette) {
    var frame = island.frame().snapped();
    var ground = new Region();
    ground.setManaged(false);
    ground.setAccessibleRole(AccessibleRole.TEXT);
    ground.setBackground(
        new Background(
            fill(island, 0, palette.link(), palette),
            fill(island, SidesPainter.SHORE, palette.diagramPartition(), palette)));
    ground.resizeRelocate(frame.x(), frame.y(), frame.width(), frame.height());
    return ground;
  }

  private static BackgroundFill fill(Island island, double inset, int argb, Palette palette) {
    // An opaque fill hides what is behind it, which then need not be drawn.
    var colour = Argb.color(palette.background()).interpolate(Argb.color(argb), island.opacity());
    return new BackgroundFill(colour, new CornerRadii(island.em() - inset), new Insets(inset));
  }
}
