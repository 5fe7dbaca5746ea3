package hearsay.ui.spacetime;

import hearsay.journal.causality.EventDistance;
import hearsay.journal.event.EventOwner;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.layout.DiagramHits;

/// The tool that measures the interval between two events.
final class DiagramRuler {
  private final Timeline timeline;
  private final SelectionState selectionState;
  private final DiagramViewModel viewModel;

  /// The journal position of the event that was last clicked, or -1 if there is none.
  private long clicked = -1;

  private Selection selected = Selection.NONE;

  DiagramRuler(Timeline timeline, SelectionState selectionState, DiagramViewModel viewModel) {
    this.timeline = timeline;
    this.selectionState = selectionState;
    this.viewModel = viewModel;
  }

  void setAnchor(double x, double y) {
    selected = selectionState.selectionProperty().get();
    clicked = eventAt(x, y);
  }

  /// Measures from the selected event to the event nearest to (`x`, `y`). If no event is selected,
  /// this method only selects the nearest event.
  void measureTo(double x, double y) {
    measureTo(eventAt(x, y));
  }

  private void measureTo(long position) {
    var from = anchor();
    if (position < 0) {
      return;
    }
    if (from < 0) {
      select(position);
    } else {
      var distance = EventDistance.of(timeline.journal(), from, position);
      selectionState.measure(new Measure.Between(distance));
    }
  }

  private long eventAt(double x, double y) {
    var frame = viewModel.frame();
    return frame == null ? -1 : DiagramHits.event(frame, x, y);
  }

  /// Returns the journal position of the selected event, or -1 if no event is selected.
  private long anchor() {
    var present = selectionState.selectionProperty().get();
    if (present.equals(selected) && clicked >= 0) {
      return clicked;
    }
    return switch (present) {
      case Selection.Frame frame -> frame.sentPosition();
      case Selection.Event(var position) -> position;
      case Selection.None _, Selection.Node _, Selection.Direction _ -> -1;
    };
  }

  private void select(long position) {
    selectionState.selectionProperty().set(new Selection.Event(position));
    selected = selectionState.selectionProperty().get();
    clicked = position;
  }

  /// Selects an adjacent event: the next if `step` is 1, the previous if it is -1. If `isMeasuring`
  /// is true, this method moves the end of the measurement instead of the selection.
  void step(int step, boolean isMeasuring) {
    var from = isMeasuring ? movingEnd() : anchor();
    var journal = timeline.journal();
    var next = from < 0 ? timeline.positionProperty().get() - (step > 0 ? 1 : 0) : from;
    do {
      next += step;
    } while (next >= journal.begin() && next < journal.end() && !isEvent(next));
    if (next >= journal.begin() && next < journal.end()) {
      if (isMeasuring) {
        measureTo(next);
      } else {
        selectionState.measure(Measure.NONE);
        select(next);
      }
      viewModel.show(next);
    }
  }

  private long movingEnd() {
    var from = anchor();
    return selectionState.measureProperty().get() instanceof Measure.Between(var distance)
        ? distance.from() == from ? distance.to() : distance.from()
        : from;
  }

  private boolean isEvent(long position) {
    var event = timeline.journal().entry(position).event();
    var frame = viewModel.frame();
    return frame != null
        && (viewModel.filter().isShown(event) || viewModel.isManualEvent(position))
        && EventOwner.of(event).filter(node -> frame.lanes().row(node) >= 0).isPresent();
  }

  void zoomToMeasurement() {
    switch (selectionState.measureProperty().get()) {
      case Measure.None _ -> {}
      case Measure.Between(var distance) -> viewModel.fit(distance.from(), distance.to());
    }
  }
}
