package hearsay.ui.spacetime.layout;

import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.NodeMark;

/// What the diagram writes beside its events, and what it keeps from the reader.
///
/// @param isBlank whether the labels are empty boxes, and all that hints at their content is hidden
public record Labelling(EventLabels kind, boolean isBlank, Medium medium, boolean hidesTimes) {
  public enum Medium {
    SCREEN,
    /// A figure on a web page. It may be read at the smallest readable size, so its labels are no
    /// smaller than its other text.
    PAGE,
    /// The same for a phone. Events are closer together, labels are narrower, and a buffer's
    /// markers leave it to the legend to say what happened.
    NARROW_PAGE,
    /// An image, in which every label gets the room of a box for handwriting, so that a question
    /// and its solution look alike. Its boxes grow with its width, because it will be scaled to a
    /// page.
    IMAGE,
    /// A figure on a practice sheet, whose text is printed at a known size.
    SHEET,
    /// The same for a story that is too wide. Boxes and captions are narrower and taller.
    CROWDED_SHEET
  }

  public static final Labelling NONE = of(EventLabels.NONE, false);

  public static Labelling of(EventLabels kind, boolean isBlank) {
    return new Labelling(kind, isBlank || kind == EventLabels.BOXES, Medium.SCREEN, false);
  }

  boolean isOnSheet() {
    return medium == Medium.SHEET || medium == Medium.CROWDED_SHEET;
  }

  boolean isForPrint() {
    return medium == Medium.IMAGE || isOnSheet();
  }

  boolean isOnPage() {
    return medium == Medium.PAGE || medium == Medium.NARROW_PAGE;
  }

  boolean hasOneFontSize() {
    return isOnSheet() || isOnPage();
  }

  boolean isWidthScarce() {
    return isOnSheet() || medium == Medium.NARROW_PAGE;
  }

  public Labelling on(Medium other) {
    return new Labelling(kind, isBlank, other, hidesTimes);
  }

  public Labelling forPrint(boolean withoutTimes) {
    return new Labelling(kind, isBlank, Medium.IMAGE, withoutTimes);
  }

  /// Gives boxes without a kind the vectors that suit the run's rule.
  Labelling in(DiagramIndex index) {
    var isOpen = isBlank && (kind == EventLabels.BOXES || kind == EventLabels.NONE);
    return new Labelling(
        isOpen ? index.usualVectors() : kind, isBlank, medium, hidesTimes || isBlank);
  }

  boolean hasClocks() {
    return kind.isClock();
  }

  /// Whether a message that has not arrived ends close to its sender. A request goes to every node
  /// but needs only some, and in a figure no message will arrive later.
  boolean isStub(Arrow arrow) {
    return arrow.isManual()
        && !arrow.outcome().isDelivered()
        && (arrow.isQuorum() || (isForPrint() && arrow.isInFlight()));
  }

  /// Whether the marker would tell what a buffer did, or how a request ended.
  boolean hides(NodeMark mark) {
    return isBlank
        && (mark.step() != null
            || mark.kind() == NodeMark.Kind.CONFIRMED
            || mark.kind() == NodeMark.Kind.UNCONFIRMED);
  }
}
