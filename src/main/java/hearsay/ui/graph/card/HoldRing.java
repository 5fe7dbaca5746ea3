package hearsay.ui.graph.card;

import hearsay.ui.control.Visibility;
import javafx.animation.AnimationTimer;
import javafx.scene.layout.Region;
import javafx.scene.shape.Arc;

/// A progress ring that fills during a long press and stays invisible during a normal click.
final class HoldRing extends Arc {
  private static final long CLICK_NANOS = 150_000_000;
  private static final long LONG_PRESS_NANOS = 550_000_000;

  /// The most that one frame counts for. While the window is frozen, the button's release waits in
  /// the event queue, so counting that time would turn a click into a long press.
  private static final long MAX_FRAME_NANOS = 100_000_000;

  private static final double GAP = 3;

  private final Region button;
  private final Runnable whenFull;
  private final AnimationTimer frames =
      new AnimationTimer() {
        @Override
        public void handle(long pulseNanos) {
          advance();
        }
      };
  private long lastFrameNanos;
  private long heldNanos;

  HoldRing(Region button, Runnable whenFull) {
    this.button = button;
    this.whenFull = whenFull;
    getStyleClass().add("hold-ring");
    setManaged(false);
    setMouseTransparent(true);
    setStartAngle(90);
    visibleProperty().bind(lengthProperty().lessThan(0));
    radiusXProperty().bind(button.widthProperty().divide(2).add(GAP));
    radiusYProperty().bind(radiusXProperty());
  }

  void fill() {
    heldNanos = 0;
    lastFrameNanos = System.nanoTime();
    frames.start();
  }

  void empty() {
    frames.stop();
    setLength(0);
  }

  private void advance() {
    long nowNanos = System.nanoTime();
    heldNanos += Math.min(nowNanos - lastFrameNanos, MAX_FRAME_NANOS);
    lastFrameNanos = nowNanos;
    if (!Visibility.isInOpenWindow(button)) {
      empty(); // a button that was removed while pressed is never released
    } else if (heldNanos >= LONG_PRESS_NANOS) {
      empty();
      whenFull.run();
    } else if (heldNanos > CLICK_NANOS) {
      setLength(-360.0 * (heldNanos - CLICK_NANOS) / (LONG_PRESS_NANOS - CLICK_NANOS));
    }
  }
}
