package hearsay.ui.inspector.view;

import hearsay.ui.control.FormControls;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.selection.Selection;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;

/// A factory for the JavaFX nodes that display inspector rows.
record RowViews(ByteHighlight marking, Consumer<Selection> select) {

  Node of(Row row, List<SectionColumn> columns, double[] ems) {
    return switch (row) {
      case Row.Text(var text, var tone) -> textRow(text, tone);
      case Row.Cells cells -> cells(cells, columns, ems);
      case Row.Field field -> field(field, columns, ems);
      case Row.Bytes bytes -> new HexView(bytes, marking);
    };
  }

  /// Updates a row's view in place. Returns false if the view must be rebuilt instead.
  boolean update(Node view, Row before, Row now) {
    return before instanceof Row.Cells was
        && now instanceof Row.Cells is
        && was.highlight() == is.highlight()
        && was.target().equals(is.target())
        && view instanceof CellsPane pane
        && pane.show(is.cells());
  }

  private static Node textRow(String text, Tone tone) {
    var label = FormControls.label(text, "words");
    label.getStyleClass().add(tone.style());
    return label;
  }

  private Node cells(Row.Cells row, List<SectionColumn> columns, double[] ems) {
    var pane = new CellsPane(row.cells(), columns, ems);
    switch (row.highlight()) {
      case NONE -> {}
      case CHANGED -> pane.getStyleClass().add("changed");
      case BEHIND -> pane.getStyleClass().add("behind");
    }
    if (!row.target().equals(Selection.NONE)) {
      clickable(pane, () -> select.accept(row.target()));
    }
    return pane;
  }

  private Node field(Row.Field row, List<SectionColumn> columns, double[] ems) {
    var pane = new CellsPane(row.cells(), columns, ems);
    pane.setId("wire-" + row.offset());
    var bytes = new ByteHighlight.Bytes(row.offset(), row.length());
    clickable(pane, () -> marking.click(bytes));
    pane.setOnMouseEntered(event -> marking.hover(bytes));
    pane.setOnMouseExited(event -> marking.leave());
    return pane;
  }

  private static void clickable(Node node, Runnable action) {
    node.getStyleClass().add("clickable");
    node.setFocusTraversable(true);
    node.setOnMouseClicked(event -> action.run());
    node.setOnKeyPressed(event -> {
      if (event.getCode() == KeyCode.ENTER) {
        action.run();
        event.consume();
      }
    });
  }
}
