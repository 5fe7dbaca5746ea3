package hearsay.ui.spacetime.layout;

import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.NodeMark;
import java.util.ArrayList;

/// The default span of the viewport, used until the user zooms.
public final class DefaultSpan {
  /// The least width to which the viewport grows with an automatic run, in events.
  public static final double STEPS = 36;

  /// The default number of visible events per node. The span grows with the number of nodes,
  /// because each update causes events at every node.
  private static final double STEPS_PER_NODE = 4;

  /// The largest readable span, as a multiple of the default span. In a larger span, the arrows are
  /// too dense.
  private static final double MAX_FACTOR = 9;

  /// The number of events that the viewport may show to fit a burst of updates, even in a small
  /// cluster. Showing 600 events leaves about two pixels per event.
  private static final double BURST_STEPS = 600;

  /// The maximum gap in cluster time between consecutive updates of the same burst. The value is a
  /// quarter of the maximum latency of one message hop.
  private static final long BURST_NANOS = 10_000_000;

  /// The width of the viewport before a run fills it, in events.
  private static final double MIN_STEPS = 4;

  /// The width to which the viewport grows with a manual run, in events.
  private static final double MAX_MANUAL_STEPS = 48;

  private DefaultSpan() {}

  /// Returns the span, which on the event-order axis grows with a short run so that it is filled.
  public static double of(Axis axis, DiagramIndex index, FrameFilter filter) {
    return switch (axis) {
      case ORDER ->
          Math.clamp(
              (steps(index, filter) + 1) / (1 - 2 * Viewport.LEAD),
              MIN_STEPS,
              index.isManual()
                  ? MAX_MANUAL_STEPS
                  : Math.max(STEPS, STEPS_PER_NODE * index.lifetimes().size()));
      case TIME, BUSY_TIME -> index.defaultSpanNanos();
    };
  }

  private static double steps(DiagramIndex index, FrameFilter filter) {
    return index.coordinate(Axis.ORDER, filter, index.end() - 1)
        - index.coordinate(Axis.ORDER, filter, index.begin());
  }

  /// Returns the span needed on the event-order axis to show the last burst of operations and all
  /// later events.
  public static double ofLastBurst(DiagramIndex index, FrameFilter filter) {
    var usual = of(Axis.ORDER, index, filter);
    var now = index.coordinate(Axis.ORDER, filter, index.end() - 1);
    var operations = new ArrayList<Long>();
    index.marks(
        index.firstAt(Axis.ORDER, filter, now - Math.max(MAX_FACTOR * usual, BURST_STEPS)),
        index.end(),
        mark -> {
          if (mark.kind() == NodeMark.Kind.OPERATION) {
            operations.add(mark.position());
          }
        });
    if (operations.isEmpty() || index.isManual()) {
      return usual;
    }
    long first = operations.removeLast();
    while (!operations.isEmpty()
        && index.nanos(first) - index.nanos(operations.getLast()) < BURST_NANOS) {
      first = operations.removeLast();
    }
    return Math.max(
        usual, (now - index.coordinate(Axis.ORDER, filter, first)) / (1 - 3 * Viewport.LEAD));
  }
}
