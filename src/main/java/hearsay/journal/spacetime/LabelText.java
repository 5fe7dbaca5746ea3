package hearsay.journal.spacetime;

import hearsay.journal.analysis.EventLabels;
import hearsay.journal.analysis.Timestamp;
import java.util.List;
import java.util.Optional;

/// The text of the labels of one kind, for the events that a filter shows.
public record LabelText(DiagramIndex index, FrameFilter filter, EventLabels kind) {
  /// Returns the lines of an event's label; none if it has no label.
  public List<String> of(DiagramEvent event) {
    return switch (kind) {
      case NONE -> List.of();
      case STATE -> List.of(index.stateText(event));
      case LAMPORT -> time(event).map(it -> Long.toString(it.lamport())).stream().toList();
      case VECTOR, BOXES ->
          time(event).map(it -> it.vectorText(index.lifetimes().nodes())).stream().toList();
    };
  }

  /// Returns the text beside an arrow, or an empty string.
  public String of(Arrow arrow) {
    return arrow.label();
  }

  private Optional<Timestamp> time(DiagramEvent event) {
    return index.clocks(filter).flatMap(it -> it.of(event.key())).map(DiagramClocks.Stamped::time);
  }
}
