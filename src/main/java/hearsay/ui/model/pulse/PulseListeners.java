package hearsay.ui.model.pulse;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The registry of per-frame listeners. Application thread only.
public final class PulseListeners {
  private static final class Registration {
    final BooleanSupplier isVisible;
    final PulseListener listener;
    boolean hasMissed = true;

    Registration(BooleanSupplier isVisible, PulseListener listener) {
      this.isVisible = isVisible;
      this.listener = listener;
    }
  }

  /// The time that listeners may use in each frame. The limit leaves JavaFX enough time to render.
  private static final long BUDGET_NANOS = 6_000_000;

  private final List<Registration> registrations = new ArrayList<>();
  private long frameStartNanos;

  public PulseListeners() {}

  public void add(PulseListener listener) {
    add(() -> true, listener);
  }

  /// Adds a listener that is skipped while its view is hidden. The first frame after skipped frames
  /// has `isJump` set, so that the view discards its cached state.
  public void add(BooleanSupplier isVisible, PulseListener listener) {
    registrations.add(new Registration(isVisible, listener));
  }

  /// Whether this frame's time budget is used up. If so, expensive work should wait one frame.
  public boolean isLate() {
    return System.nanoTime() - frameStartNanos > BUDGET_NANOS;
  }

  public void dispatch(ShownMoment showing) {
    frameStartNanos = System.nanoTime();
    for (var registration : List.copyOf(registrations)) {
      if (registration.isVisible.getAsBoolean()) {
        registration.listener.onFrame(registration.hasMissed ? showing.asJump() : showing);
        registration.hasMissed = false;
      } else {
        registration.hasMissed = true;
      }
    }
  }
}
