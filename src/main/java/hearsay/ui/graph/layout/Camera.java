package hearsay.ui.graph.layout;

import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.GraphViewport;
import javafx.animation.Animation;
import javafx.animation.Interpolator;
import javafx.animation.Transition;
import javafx.scene.shape.Rectangle;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// The zoom and pan of the graph, in window pixels. JavaFX thread only.
public final class Camera {
  private static final Duration GLIDE = Duration.millis(280);

  /// The maximum zoom factor for small clusters. It is high enough to show full cards.
  private static final double SMALL_CLUSTER_MAX_ZOOM = 4;

  /// The divisor that converts a large cluster's node count into its maximum zoom factor.
  private static final double NODES_PER_ZOOM = 13;

  private final Appearance appearance;
  private Box area = new Box(0, 0, 1, 1);
  private double maxZoom = SMALL_CLUSTER_MAX_ZOOM;
  private GraphViewport start = GraphViewport.ALL;
  private GraphViewport goal = GraphViewport.ALL;
  private final Animation glide =
      new Transition() {
        {
          setCycleDuration(GLIDE);
          setInterpolator(Interpolator.EASE_BOTH);
        }

        @Override
        protected void interpolate(double part) {
          appearance.viewportProperty().set(start.toward(goal, part));
        }
      };

  public Camera(Appearance appearance) {
    this.appearance = appearance;
  }

  public void fit(Box place, int nodes) {
    area = place;
    maxZoom = Math.max(SMALL_CLUSTER_MAX_ZOOM, nodes / NODES_PER_ZOOM);
  }

  /// The part of the window in which cards are visible.
  public Box area() {
    return area;
  }

  /// Returns the current viewport. If the stored zoom factor is more than twice this cluster's
  /// maximum, the returned viewport shows the whole graph.
  public GraphViewport viewport() {
    var wanted = appearance.viewportProperty().get();
    return wanted.zoom() > 2 * maxZoom ? GraphViewport.ALL : wanted.withMaxZoom(maxZoom);
  }

  /// The bounds of the whole graph, which extend beyond the window when zoomed in.
  public Box graphBounds() {
    var viewport = viewport();
    var width = area.width() * viewport.zoom();
    var height = area.height() * viewport.zoom();
    return viewport.showsAll()
        ? area
        : new Box(
            area.center().x() - viewport.x() * width,
            area.center().y() - viewport.y() * height,
            width,
            height);
  }

  /// A clipping rectangle for `part`; null if the whole graph fits in the window.
  public @Nullable Rectangle clip(Box part) {
    return viewport().showsAll()
        ? null
        : new Rectangle(part.x(), part.y(), part.width(), part.height());
  }

  private void show(GraphViewport next) {
    glide.stop();
    appearance.viewportProperty().set(next.withMaxZoom(maxZoom));
  }

  private void animateTo(GraphViewport next) {
    goal = next.withMaxZoom(maxZoom);
    if (appearance.reducedMotionProperty().get()) {
      show(goal);
    } else {
      glide.stop();
      start = viewport();
      glide.playFromStart();
    }
  }

  /// Zooms by `factor`, keeping the window point `at` fixed.
  public void zoom(double factor, Point at) {
    show(
        viewport()
            .zoomed(
                factor,
                part(at.x() - area.x(), area.width()),
                part(at.y() - area.y(), area.height())));
  }

  /// Zooms smoothly by `factor`, keeping the centre of the view fixed.
  public void zoom(double factor) {
    animateTo(viewport().zoomed(factor, 0.5, 0.5));
  }

  public void showAll() {
    animateTo(GraphViewport.ALL);
  }

  public void pan(double dx, double dy) {
    show(viewport().panned(dx / area.width(), dy / area.height()));
  }

  /// Pans until a card is fully visible, and returns whether the view moved.
  public boolean reveal(Box card) {
    var over = card.grown(Math.min(card.width(), card.height()) / 2);
    var right = beyond(area.x(), area.right(), over.x(), over.right());
    var down = beyond(area.y(), area.bottom(), over.y(), over.bottom());
    var before = viewport();
    if (right != 0 || down != 0) {
      pan(right, down);
    }
    return !viewport().equals(before);
  }

  private static double beyond(double from, double to, double low, double high) {
    return low < from ? from - low : Math.min(0, to - high);
  }

  private static double part(double pixels, double length) {
    return Math.clamp(pixels / length, 0, 1);
  }
}
