package hearsay.ui.graph.link;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.draw.Surface;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The animations of newly opened sockets. In each, a line grows from a node to the link's middle.
public final class OpeningLinks {
  private static final long DURATION_NANOS = 500_000_000;

  /// The wall-clock time at which each socket opened, in nanoseconds since the epoch.
  private final Map<Link, Long> startNanos = new HashMap<>();

  /// Processes new journal entries and returns whether an animation started or ended.
  public boolean update(ShownMoment now) {
    if (now.isJump()) {
      startNanos.clear();
    }
    var hasChanged = false;
    for (var entry : now.fresh()) {
      if (entry.event() instanceof JournalEvent.SocketOpened opened) {
        startNanos.put(opened.link(), entry.wallMillis() * 1_000_000);
        hasChanged = true;
      }
    }
    return startNanos.values().removeIf(start -> now.wallNanos() - start >= DURATION_NANOS)
        || hasChanged;
  }

  /// Ends all animations and returns whether any was running.
  public boolean end() {
    var wasOpening = !startNanos.isEmpty();
    startNanos.clear();
    return wasOpening;
  }

  public Set<Link> links() {
    return Set.copyOf(startNanos.keySet());
  }

  public void paint(
      Surface surface, LinkFrame frame, LinkPainter painter, boolean isMotionReduced, long nanos) {
    if (startNanos.isEmpty() || frame.isThinned()) {
      return;
    }
    for (var line : frame.lines()) {
      for (var direction : List.of(line, line.reversed())) {
        var start = startNanos.get(direction.pair());
        if (start != null && direction.forward() == LinkState.CLOSED) {
          var age = Math.clamp((double) (nanos - start) / DURATION_NANOS, 0, 1);
          painter.paintOpening(surface, direction.segment(), age, isMotionReduced);
        }
      }
    }
  }
}
