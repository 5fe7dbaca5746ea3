package hearsay.ui.inspector.view;

import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.SectionColumn;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/// A row of table cells, in which flexible-width columns wrap their text. If a row has only one
/// flexible column and that column would be too narrow, it moves below the fixed columns.
final class CellsPane extends Region {
  /// Minimum width for a flexible column to stay on the first line.
  private static final double MIN_TEXT_EMS = 7;

  private final List<Label> labels = new ArrayList<>();
  private final List<SectionColumn> columns;
  private double[] ems;

  private List<Cell> shown;

  /// The width for which the height is cached, or NaN. JavaFX does not cache width-dependent
  /// heights itself, and it measures every row repeatedly whenever any row changes.
  private double measuredWidth = Double.NaN;

  private double measuredHeight;

  CellsPane(List<Cell> cells, List<SectionColumn> columns, double[] ems) {
    shown = cells;
    this.columns = columns;
    this.ems = ems;
    getStyleClass().add("cells");
    if (columns.equals(SectionColumn.CODE)) {
      getStyleClass().add("code");
    }
    for (int i = 0; i < Math.min(cells.size(), columns.size()); i++) {
      labels.add(label(cells.get(i), columns.get(i)));
    }
    getChildren().addAll(labels);
  }

  private static Label label(Cell cell, SectionColumn column) {
    var label = new Label(cell.text());
    label.getStyleClass().addAll("cell", cell.style());
    if (column.isFigures()) {
      label.getStyleClass().add("figures");
    }
    if (column.isRightAligned()) {
      label.getStyleClass().add("note");
    }
    // Top alignment lets the layout put the first lines on a common baseline.
    label.setAlignment(column.isRightAligned() ? Pos.TOP_RIGHT : Pos.TOP_LEFT);
    label.setWrapText(column.ems() == 0);
    return label;
  }

  /// Updates the cells in place. If the number of cells has changed, does nothing and returns
  /// false.
  boolean show(List<Cell> cells) {
    if (cells.size() != shown.size()) {
      return false;
    }
    for (int i = 0; i < labels.size(); i++) {
      var cell = cells.get(i);
      labels.get(i).setText(cell.text());
      if (!cell.style().equals(shown.get(i).style())) {
        labels.get(i).getStyleClass().remove(shown.get(i).style());
        labels.get(i).getStyleClass().add(cell.style());
      }
    }
    shown = cells;
    return true;
  }

  void setWidths(double[] newEms) {
    ems = newEms;
    requestLayout();
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    if (width != measuredWidth) {
      measuredHeight = place(width, false);
      measuredWidth = width;
    }
    return measuredHeight;
  }

  @Override
  public void requestLayout() {
    measuredWidth = Double.NaN;
    super.requestLayout();
  }

  @Override
  protected void layoutChildren() {
    place(getWidth(), true);
  }

  private double place(double width, boolean shouldLayOut) {
    var insets = getInsets();
    var inner = width - insets.getLeft() - insets.getRight();
    var share = share(inner);
    var isBelow = share < MIN_TEXT_EMS * em() && isSingleTooWide(share);
    var x = insets.getLeft();
    var baseline = labels.stream().mapToDouble(Label::getBaselineOffset).max().orElse(0);
    var height = 0.0;
    for (int i = 0; i < labels.size(); i++) {
      var isRest = columns.get(i).ems() == 0;
      if (!isRest || !isBelow) {
        var wide = isRest ? share : ems[i] * em();
        var drop = baseline - labels.get(i).getBaselineOffset();
        height = Math.max(height, drop + put(i, x, insets.getTop() + drop, wide, shouldLayOut));
        x += wide;
      }
    }
    if (isBelow) {
      var indent = em();
      height +=
          put(
              labels.size() - 1,
              insets.getLeft() + indent,
              insets.getTop() + height,
              inner - indent,
              shouldLayOut);
    }
    return height + insets.getTop() + insets.getBottom();
  }

  private double put(int index, double x, double y, double width, boolean shouldLayOut) {
    var label = labels.get(index);
    var height = label.prefHeight(width);
    if (shouldLayOut) {
      label.resizeRelocate(x, y, Math.max(0, width), height);
    }
    return height;
  }

  private double share(double width) {
    var left = width;
    var sharing = 0;
    for (int i = 0; i < columns.size(); i++) {
      left -= ems[i] * em();
      sharing += columns.get(i).ems() == 0 ? 1 : 0;
    }
    return sharing == 0 ? 0 : left / sharing;
  }

  private boolean isSingleTooWide(double share) {
    return labels.size() == columns.size()
        && columns.getLast().ems() == 0
        && columns.stream().filter(column -> column.ems() == 0).count() == 1
        && labels.getLast().prefWidth(-1) > share;
  }

  private double em() {
    return labels.isEmpty() ? 0 : labels.getFirst().getFont().getSize();
  }
}
