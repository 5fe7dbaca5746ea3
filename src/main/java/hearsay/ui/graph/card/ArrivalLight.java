package hearsay.ui.graph.card;

import hearsay.ui.graph.model.Arrivals;
import hearsay.ui.graph.style.Styles;
import java.util.Objects;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The halo of a card at which an update has just arrived. While it fades, the changed entries
/// swell and settle. Only the first step needs a CSS pass.
final class ArrivalLight extends Region {
  private static final double OPACITY = 0.8;

  /// The size of a changed entry at each step. It starts at 1, because history can stop there.
  private static final double[] SCALES = {1, 1.3, 1.18, 1.06, 1, 1};

  private Arrivals.@Nullable Light shown;
  private Set<Node> landed = Set.of();

  ArrivalLight(String node) {
    Styles.styled(this, "arrival");
    setId("arrival-" + node);
    setManaged(false);
    setMouseTransparent(true);
    setVisible(false);
    Styles.keepAsBitmapInWindow(this); // only its opacity changes from step to step
  }

  /// @param light null to turn the light off
  void show(Arrivals.@Nullable Light light, Node card) {
    if (Objects.equals(light, shown)) {
      return;
    }
    shown = light;
    setVisible(light != null);
    scale(1);
    landed = light == null ? Set.of() : card.lookupAll(":changed");
    if (light != null) {
      StateCell.colour(this, light.colour());
      setOpacity(OPACITY * (Arrivals.STEPS - light.step()) / Arrivals.STEPS);
      scale(SCALES[light.step()]);
    }
  }

  private void scale(double factor) {
    for (var entry : landed) {
      entry.setScaleX(factor);
      entry.setScaleY(factor);
    }
  }
}
