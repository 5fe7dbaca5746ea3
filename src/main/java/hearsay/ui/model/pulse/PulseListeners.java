package hearsay.ui.model.pulse;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The registry of per-frame listeners. Application thread only.
public final class PulseListeners {
  private static final class Registration {
    final BooleanSupplier isVisible;
    final PulseListener listener;
    final boolean isAnimated;
    boolean hasMissed = true;

    Registration(BooleanSupplier isVisible, PulseListener listener, boolean isAnimated) {
      this.isAnimated = isAnimated;
      this.isVisible = isVisible;
      this.listener = listener;
    }
  }

  /// The time that listeners may use in each frame. The limit leaves JavaFX enough time to render.
  private static final long BUDGET_NANOS = 6_000_000;

  private final List<Registration> registrations = new ArrayList<>();
  private long frameStartNanos;

  public void add(PulseListener listener) {
    add(() -> true, listener);
  }

  /// Adds a listener that is skipped while its view is hidden. The first frame after skipped frames
  /// has `isJump` set, so that the view discards its cached state.
  public void add(BooleanSupplier isVisible, PulseListener listener) {
    registrations.add(new Registration(isVisible, listener, true));
  }

  /// Adds a listener whose view does not change with time alone, so that [#animate] skips it.
  public void addStill(PulseListener listener) {
    registrations.add(new Registration(() -> true, listener, false));
  }

  /// Whether this frame's time budget is used up. If so, expensive work should wait one frame.
  public boolean isLate() {
    return System.nanoTime() - frameStartNanos > BUDGET_NANOS;
  }

  public void dispatch(ShownMoment showing) {
    dispatch(showing, List.copyOf(registrations));
  }

  /// Dispatches a moment that differs from the previous one only in its time.
  public void animate(ShownMoment showing) {
    dispatch(showing, registrations.stream().filter(it -> it.isAnimated).toList());
  }

  private void dispatch(ShownMoment showing, List<Registration> listeners) {
    frameStartNanos = System.nanoTime();
    for (var registration : listeners) {
      if (registration.isVisible.getAsBoolean()) {
        registration.listener.onFrame(registration.hasMissed ? showing.asJump() : showing);
        registration.hasMissed = false;
      } else {
        registration.hasMissed = true;
      }
    }
  }
}
