package hearsay.ui.graph.card;

import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.snapshot.AuthorColours;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.graph.style.Styles;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.layout.Region;

/// One cell of a [StateRow]: a label above a figure. All sizes are fractions of the cell's height.
final class StateCell extends Region {
  private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");

  private static final double LABEL_FONT = 0.34;
  private static final double FIGURE_FONT = 0.54;
  private static final double POINTER = 0.36;

  private final ShapedText label = new ShapedText();
  private final ShapedText figure = new ShapedText();
  private final Region plus = Styles.styled(new Region(), "entry-plus");
  private final Region pointer = Styles.styled(new Region(), "entry-pointer");

  StateCell() {
    getStyleClass().add("entry");
    setManaged(false);
    label.face().getStyleClass().add("entry-label");
    figure.face().getStyleClass().add("entry-figure");
    getChildren().addAll(label, figure, plus, pointer);
  }

  /// Estimates the ratio of width to height at which the texts fit without shrinking.
  static double aspect(String label, String figure) {
    var characters = label.length() - (label.endsWith("′") ? 0.6 : 0);
    return 0.14 + 0.66 * Math.max(LABEL_FONT * characters, FIGURE_FONT * figure.length());
  }

  /// Sets the style class that gives `node` a node colour. A negative index removes the class.
  static void colour(Node node, int colour) {
    for (var i = 0; i < AuthorColours.COUNT; i++) {
      Styles.toggle(node, "origin-" + i, i == colour);
    }
  }

  static void style(Node entry, Cell cell) {
    colour(entry, cell.colour());
    Styles.toggle(entry, "zero", cell.isEmpty() && !cell.is(Mark.MISSING));
    Styles.toggle(entry, "missing", cell.is(Mark.MISSING));
    Styles.toggle(entry, "unused", cell.is(Mark.UNUSED));
  }

  /// @param textScale the factor by which the texts shrink; 0 hides them
  void show(Cell cell, String shortLabel, double textScale, boolean isSegment) {
    style(this, cell);
    Styles.toggle(this, "unconfirmed", cell.is(Mark.UNCONFIRMED));
    Styles.toggle(this, "segment", isSegment);
    pseudoClassStateChanged(CHANGED, cell.is(Mark.CHANGED));
    show(label, shortLabel, textScale * LABEL_FONT);
    show(figure, cell.figure(), textScale * FIGURE_FONT);
    pointer.setVisible(cell.is(Mark.POINTED_AT));
    requestLayout();
  }

  private void show(ShapedText text, String content, double font) {
    text.setVisible(font > 0);
    text.show(content);
    // Whole sizes limit the number of fonts that JavaFX has to cache.
    text.face().setStyle(Styles.fontSize(Math.max(1, Math.rint(font * getHeight()))));
  }

  /// Draws a plus sign in the gap to the left of the cell, unless the gap is 0 pixels wide.
  void showPlus(double gap) {
    var size = Math.rint(0.66 * gap);
    plus.setVisible(gap > 0);
    plus.resizeRelocate(
        Math.rint(-(gap + size) / 2), Math.rint(0.68 * getHeight() - size / 2), size, size);
  }

  @Override
  protected void layoutChildren() {
    centre(label, 0.36);
    centre(figure, 0.88);
    var size = Math.rint(POINTER * getHeight());
    pointer.resizeRelocate(Math.rint((getWidth() - size) / 2), getHeight() + 3, size, size);
  }

  private void centre(ShapedText text, double baseline) {
    text.show(text.text()); // in the font that CSS has given it
    text.setLayoutX(Math.rint((getWidth() - text.width()) / 2));
    text.setLayoutY(Math.rint(baseline * getHeight()));
  }
}
