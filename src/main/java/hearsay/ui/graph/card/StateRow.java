package hearsay.ui.graph.card;

import hearsay.base.text.Direction;
import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.ui.control.Tooltips;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardModel;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// A node's entries, drawn as a row of cells or, if those would be illegible, as a stacked bar. The
/// state of a user's own rule is drawn by a [StateBox].
final class StateRow extends Pane {
  private static final Texts TEXTS = Texts.of(StateRow.class);
  private static final Texts STATE = Texts.of(StateRow.class, "state");

  /// The gaps between cells without and with a plus sign, as fractions of the row's height.
  private static final double GAP = 0.07;

  private static final double PLUS_GAP = 0.24;

  private static final double MIN_PLUS_GAP = 0.18;

  /// The factor by which text may shrink before the plus signs are left out.
  private static final double MIN_PLUS_SCALE = 0.85;

  /// The factor by which text may shrink before the row becomes a bar.
  private static final double MIN_SCALE = 0.45;

  /// The most by which a cell is wider than its texts need, as a fraction of the row's height.
  private static final double MAX_SPARE = 0.4;

  private static final Row NO_ENTRIES = new Row(Kind.ENTRIES, "", "", List.of());

  private final String node;
  private @Nullable Row shown;
  private List<String> shownLabels = List.of();
  private @Nullable StateBox printed;
  private final StringProperty printedTip = new SimpleStringProperty("");

  StateRow(String node) {
    this.node = node;
    setId("entries-" + node);
    getStyleClass().add("state-row");
    setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    Tooltips.install(this, this::explanation, printedTip);
  }

  /// Returns the cell of an entry, or else the whole row.
  Node slot(@Nullable ActorId replica) {
    var cells = shown == null || replica == null ? List.<Cell>of() : shown.cells();
    return IntStream.range(0, cells.size())
        .filter(i -> Objects.equals(cells.get(i).replica(), replica))
        .mapToObj(getChildren()::get)
        .findFirst()
        .orElse(this);
  }

  private String explanation() {
    return printedTip.get().isEmpty()
        ? TEXTS.get("entries.tip") + "\n" + STATE.get("entries.tip")
        : printedTip.get();
  }

  void show(CardModel model, double width, double height, double em) {
    var content = model.content();
    var state = content.state().orElse(NO_ENTRIES);
    printedTip.set(state.kind() == Kind.PRINTED ? StateBox.tip(state) : "");
    if (state.kind() != Kind.PRINTED) {
      if (printed != null) {
        getChildren().clear();
        printed = null;
      }
      show(state, fittingLabels(state.cells(), model.shortNames(), width / height), width, height);
      return;
    }
    if (printed == null) {
      printed = new StateBox(node);
      getChildren().setAll(printed);
      shown = null;
    }
    setPrefSize(width, height);
    printed.show(state, content.differsAt(), new Box(0, 0, width, height), em);
  }

  private void show(Row state, List<String> labels, double width, double height) {
    if (state.equals(shown)
        && labels.equals(shownLabels)
        && width == getPrefWidth()
        && height == getPrefHeight()) {
      return;
    }
    shown = state;
    shownLabels = labels;
    setPrefSize(width, height);
    var cells = state.cells();
    var needed = new double[cells.size()];
    Arrays.setAll(needed, i -> height * StateCell.aspect(labels.get(i), cells.get(i).figure()));
    var total = Arrays.stream(needed).sum();
    var gaps = cells.size() - 1;
    var hasPlus =
        state.kind() == Kind.ENTRIES
            && MIN_PLUS_SCALE * total + gaps * MIN_PLUS_GAP * height <= width;
    var room = (width - total) / Math.max(1, gaps) / height;
    var gap = (hasPlus ? Math.clamp(room, MIN_PLUS_GAP, PLUS_GAP) : GAP) * height;
    var scale = Math.min(1, (width - gaps * gap) / total);
    var isBar = state.kind() != Kind.ENTRIES || scale < MIN_SCALE;
    var spare = Math.min(MAX_SPARE * height, (width - gaps * gap - scale * total) / cells.size());
    var updates = Math.max(1, cells.stream().mapToDouble(Cell::updates).sum());
    setCellCount(cells.size());
    var x = isBar ? 0 : (width - gaps * gap - scale * total - spare * cells.size()) / 2;
    for (var i = 0; i < cells.size(); i++) {
      var view = (StateCell) getChildren().get(i);
      var size = isBar ? width * cells.get(i).updates() / updates : scale * needed[i] + spare;
      var fit = isBar ? Math.min(1, size / needed[i]) : scale;
      var pixels = Math.rint(x + size) - Math.rint(x);
      view.resizeRelocate(Math.rint(x), 0, isBar && pixels > 2 ? pixels - 1 : pixels, height);
      view.show(cells.get(i), labels.get(i), isBar && fit < 1.5 * MIN_SCALE ? 0 : fit, isBar);
      view.showPlus(hasPlus && i > 0 ? gap : 0);
      x += size + (isBar ? 0 : gap);
    }
  }

  /// Returns the whole names if they leave the figures legible in a row of this aspect ratio.
  private static List<String> fittingLabels(List<Cell> cells, ShortNames names, double aspect) {
    var needed = cells.stream().mapToDouble(it -> StateCell.aspect(it.label(), it.figure()) + GAP);
    boolean hasRoom = MIN_PLUS_SCALE * needed.sum() <= aspect;
    return cells.stream()
        .map(cell -> cell.label().replace(Direction.LEFT_TO_RIGHT, ""))
        .map(label -> hasRoom ? label : names.in(label))
        .toList();
  }

  private void setCellCount(int count) {
    while (getChildren().size() < count) {
      getChildren().add(new StateCell());
    }
    getChildren().remove(count, getChildren().size());
  }
}
