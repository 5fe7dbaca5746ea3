package hearsay.ui.spacetime.layout;

import hearsay.journal.analysis.EventLabels;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.NodeMark;

/// What the diagram writes beside its events, and what it keeps from the reader.
///
/// @param isBlank whether the labels are empty boxes, and all that hints at their content is hidden
/// @param isForPrint whether every label gets the room of a box for handwriting, so that a question
///   and its solution look alike
public record Labelling(EventLabels kind, boolean isBlank, boolean isForPrint, boolean hidesTimes) {
  public static final Labelling NONE = of(EventLabels.NONE, false);

  public static Labelling of(EventLabels kind, boolean isBlank) {
    return new Labelling(kind, isBlank || kind == EventLabels.BOXES, false, false);
  }

  public Labelling forPrint(boolean withoutTimes) {
    return new Labelling(kind, isBlank, true, withoutTimes);
  }

  /// Gives boxes without a kind the vectors that suit the run's rule.
  Labelling in(DiagramIndex index) {
    var isOpen = isBlank && (kind == EventLabels.BOXES || kind == EventLabels.NONE);
    return new Labelling(
        isOpen ? index.usualVectors() : kind, isBlank, isForPrint, hidesTimes || isBlank);
  }

  boolean hasClocks() {
    return kind.isClock();
  }

  /// Whether the marker would tell what a buffer did, or how a request ended.
  boolean hides(NodeMark mark) {
    return isBlank
        && (mark.step() != null
            || mark.kind() == NodeMark.Kind.CONFIRMED
            || mark.kind() == NodeMark.Kind.UNCONFIRMED);
  }
}
