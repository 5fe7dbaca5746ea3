package hearsay.ui.inspector.view;

import hearsay.base.text.Texts;
import hearsay.ui.control.Clipboards;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import java.util.Arrays;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The view of an inspector section. It rebuilds only the rows that changed.
final class SectionView extends VBox {
  private static final Texts TEXTS = Texts.of(SectionView.class);

  private final RowViews views;
  private final Label title = new Label();
  private final Button copy = new Button();
  private final HBox head = FormControls.row("section-head", title, FormControls.spacer(), copy);
  private final VBox rows = new VBox();
  private Section shown = Section.of("", List.of(), List.of());
  private double[] ems = {};

  SectionView(RowViews views) {
    this.views = views;
    getStyleClass().add("section");
    title.getStyleClass().add("section-title");
    title.setWrapText(true);
    copy.getStyleClass().addAll("flat", "copy");
    LocalizedBindings.bind(copy.textProperty(), () -> TEXTS.get("copy"));
    LocalizedBindings.bind(
        copy.accessibleTextProperty(),
        () -> TEXTS.get("copy.what", title.getText()),
        title.textProperty());
    copy.setMinWidth(Region.USE_PREF_SIZE);
    copy.setOnAction(event -> Clipboards.copy(shown.copy()));
    getChildren().addAll(head, rows);
  }

  void show(Section section) {
    if (section.equals(shown)) {
      return;
    }
    title.setText(section.title());
    copy.setVisible(!section.copy().isEmpty());
    Visibility.set(head, !section.title().isEmpty());
    var isOtherKind = !section.columns().equals(shown.columns());
    widen(section);
    for (int i = 0; i < section.rows().size(); i++) {
      showRow(section, i, isOtherKind);
    }
    rows.getChildren().remove(section.rows().size(), rows.getChildren().size());
    shown = section;
  }

  private void showRow(Section section, int index, boolean isOtherKind) {
    var row = section.rows().get(index);
    if (index >= rows.getChildren().size()) {
      rows.getChildren().add(views.of(row, section.columns(), ems));
    } else if (isOtherKind || needsRebuild(index, row)) {
      rows.getChildren().set(index, views.of(row, section.columns(), ems));
    }
  }

  private boolean needsRebuild(int index, Row row) {
    var before = shown.rows().get(index);
    return !row.equals(before) && !views.update(rows.getChildren().get(index), before, row);
  }

  /// Sizes columns by character count, so that they do not jitter as digits change.
  private void widen(Section section) {
    var now = widths(section);
    if (!Arrays.equals(now, ems)) {
      ems = now;
      for (var row : rows.getChildren()) {
        if (row instanceof CellsPane cells) {
          cells.setWidths(now);
        }
      }
    }
  }

  static double[] widths(Section section) {
    var widths = new double[section.columns().size()];
    var longest = new int[widths.length];
    for (var row : section.rows()) {
      var cells = cells(row);
      for (int i = 0; i < Math.min(cells.size(), longest.length); i++) {
        longest[i] = Math.max(longest[i], cells.get(i).text().length());
      }
    }
    for (int i = 0; i < widths.length; i++) {
      widths[i] = section.columns().get(i).emsFor(longest[i]);
    }
    return widths;
  }

  private static List<Cell> cells(Row row) {
    return switch (row) {
      case Row.Cells some -> some.cells();
      case Row.Field field -> field.cells();
      case Row.Text _, Row.Bytes _ -> List.of();
    };
  }
}
