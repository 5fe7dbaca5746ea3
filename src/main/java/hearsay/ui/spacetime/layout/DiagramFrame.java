package hearsay.ui.spacetime.layout;

import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.Interval;
import hearsay.journal.spacetime.NodeMark;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The immutable layout of the diagram, in pixels. Equal layouts produce identical images.
///
/// @param arrows the visible arrows, or only selected and highlighted ones if `density` is not null
/// @param looseEnds the ends of arrows to or from hidden nodes
/// @param events the updates, sends and receives; empty if there are too many to tell apart
/// @param density the histogram that replaces the arrows when there are too many, or null
/// @param cursorX the x coordinate of the time cursor, or NaN if the cursor is out of view
/// @param dimFromX the x coordinate from which events are dimmed, or NaN if nothing is dimmed
/// @param bracket the bracket that marks the current measurement, or null
/// @param leaders the lines that join distant labels to their events
/// @param boxes those `labels` that are empty boxes, by their events
public record DiagramFrame(
    Plot plot,
    Lanes lanes,
    List<BandShape> bands,
    List<GapShape> gaps,
    List<Rail> rails,
    List<ArrowShape> arrows,
    List<LooseEnd> looseEnds,
    List<MarkShape> marks,
    List<EventShape> events,
    @Nullable Density density,
    List<Double> tickXs,
    List<Double> bookmarkXs,
    double cursorX,
    double dimFromX,
    @Nullable Bracket bracket,
    List<DiagramLabel> labels,
    List<Polyline> leaders,
    List<WaitShape> waits,
    Map<DiagramEvent.Key, DiagramLabel> boxes) {

  /// The relation of a diagram element to the current highlight.
  public enum Emphasis {
    PLAIN,
    /// The element is in the causal past of the chosen event.
    PAST,
    /// The element is in the causal future of the chosen event.
    FUTURE,
    /// The element is the chosen event or is on the path of the traced operation.
    TRACED,
    /// The element is unrelated to the highlight.
    FADED
  }

  public record BandShape(Interval.Kind kind, double x1, double x2) {}

  /// An idle period that is drawn shortened on the time axis.
  public record GapShape(double x1, double x2) {}

  public record LooseEnd(double x, double y) {}

  /// The bracket that marks a measurement; its ends may be out of view. `labels` holds alternative
  /// label texts, longest first.
  public record Bracket(double x1, double y1, double x2, double y2, List<String> labels) {}

  /// A segment of a node's line.
  public record Rail(double y, double x1, double x2, Interval.Kind kind, Emphasis emphasis) {}

  /// An arrow clipped to the plot. `hasStart` and `hasEnd` indicate which arrow ends are visible.
  public record ArrowShape(
      Arrow arrow,
      Polyline course,
      Arrow.Outcome outcome,
      boolean hasStart,
      boolean hasEnd,
      Emphasis emphasis,
      boolean isSelected) {
    public double x1() {
      return course.start().x();
    }

    public double y1() {
      return course.start().y();
    }

    public double x2() {
      return course.end().x();
    }

    public double y2() {
      return course.end().y();
    }
  }

  /// The line from an operation's arrival to its delivery from the buffer.
  public record WaitShape(Polyline course, String author, Emphasis emphasis) {}

  public record EventShape(
      DiagramEvent event, double x, double y, Emphasis emphasis, boolean isSelected) {}

  public record MarkShape(
      NodeMark mark, double x, double y, Emphasis emphasis, boolean isSelected) {}

  private static final Set<Arrow.Outcome> IN_FLIGHT =
      EnumSet.of(Arrow.Outcome.IN_FLIGHT, Arrow.Outcome.STALE);

  public DiagramFrame {
    bands = List.copyOf(bands);
    gaps = List.copyOf(gaps);
    looseEnds = List.copyOf(looseEnds);
    rails = List.copyOf(rails);
    arrows = List.copyOf(arrows);
    marks = List.copyOf(marks);
    events = List.copyOf(events);
    waits = List.copyOf(waits);
    boxes = Map.copyOf(boxes);
    leaders = List.copyOf(leaders);
    tickXs = List.copyOf(tickXs);
    bookmarkXs = List.copyOf(bookmarkXs);
    labels = List.copyOf(labels);
  }

  public boolean hasCrossedBox() {
    return arrows.stream()
        .anyMatch(arrow ->
            boxes.values().stream().anyMatch(box -> arrow.course().lengthWithin(box, 0) > 0));
  }

  public boolean hasMessagesInFlight() {
    return arrows.stream()
        .filter(shape -> !shape.arrow().isManual())
        .map(ArrowShape::outcome)
        .anyMatch(IN_FLIGHT::contains);
  }
}
