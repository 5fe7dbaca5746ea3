package hearsay.ui.graph.legend;

import hearsay.ui.control.Tooltips;
import hearsay.ui.graph.model.StateIdenticon;
import java.util.Objects;
import javafx.scene.layout.Region;
import javafx.scene.shape.SVGPath;
import org.jspecify.annotations.Nullable;

/// A control that shows a [StateIdenticon]. Its cells are sized in whole pixels to avoid blur.
public final class IdenticonView extends Region {
  private final Region sign = new Region();
  private @Nullable StateIdenticon shown;

  public IdenticonView() {
    getStyleClass().add("mark");
    sign.getStyleClass().add("mark-sign");
    getChildren().add(sign);
    setVisible(false);
  }

  public static IdenticonView withTooltip() {
    var icon = new IdenticonView();
    icon.setPickOnBounds(true);
    Tooltips.install(icon, GraphSymbol.STATE::meaning);
    return icon;
  }

  public void show(@Nullable StateIdenticon identicon) {
    if (Objects.equals(identicon, shown)) {
      return;
    }
    shown = identicon;
    setVisible(identicon != null);
    if (identicon != null) {
      var path = new SVGPath();
      path.setContent(identicon.path());
      sign.setShape(path);
    }
  }

  @Override
  protected void layoutChildren() {
    var side =
        StateIdenticon.SIDE
            * Math.max(1, Math.floor(Math.min(getWidth(), getHeight()) / StateIdenticon.SIDE));
    sign.resizeRelocate(
        onPixel(getLayoutX(), getWidth() - side),
        onPixel(getLayoutY(), getHeight() - side),
        side,
        side);
  }

  private static double onPixel(double start, double left) {
    return Math.round(start + left / 2) - start;
  }
}
