package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.ui.model.command.SideChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.TilePane;
import javafx.scene.layout.VBox;

/// The page of the Partition menu on which the user picks the nodes of one side.
final class SidePicker extends VBox {
  private static final Texts TEXTS = Texts.of(SidePicker.class);
  private static final PseudoClass CROWDED = PseudoClass.getPseudoClass("crowded");

  /// Up to this many nodes stand in rows of five, which leaves room for long names.
  private static final int FEW_NODES = 20;

  /// The most rows that are shown without scrolling.
  private static final int MAX_ROWS = 10;

  /// The least width at which the hint wraps.
  private static final double HINT_EM = 20;

  private final SideChoice choice;
  private final Consumer<SideChoice> changed;
  private final List<ToggleButton> toggles = new ArrayList<>();
  private final int columns;
  private final int rows;
  private final TilePane grid = new TilePane();
  private final ScrollPane scroller = new ScrollPane();
  private final Label hint = new Label();
  private final Button split = new Button(TEXTS.get("partition.pick.split"));

  /// Creates the page, which reports each change of the choice and then its confirmation.
  SidePicker(SideChoice choice, Consumer<SideChoice> changed, Consumer<SideChoice> confirmed) {
    this.choice = choice;
    this.changed = changed;
    choice.titles().forEach(this::addToggle);
    columns = toggles.size() <= FEW_NODES ? 5 : 10;
    rows = Math.ceilDiv(toggles.size(), columns);
    toggles.getFirst().getStyleClass().add("first");
    grid.setPrefColumns(columns);
    grid.getChildren().setAll(toggles);
    grid.getStyleClass().add("picks");
    scroller.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroller.setVbarPolicy(ScrollPane.ScrollBarPolicy.ALWAYS);
    hint.getStyleClass().add("quiet");
    hint.setWrapText(true);
    split.setId("splitOff");
    split.getStyleClass().add("accent");
    split.setOnAction(_ -> confirmed.accept(choice));
    var heading = new Label(TEXTS.get("partition.pick.heading"));
    scroller.setContent(rows > MAX_ROWS ? grid : null);
    // The button stands above the hint, so that it stays in place when the hint changes.
    getChildren().setAll(heading, rows > MAX_ROWS ? scroller : grid, split, hint);
    getStyleClass().add("side-picker");
    pseudoClassStateChanged(CROWDED, toggles.size() > FEW_NODES);
    addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    refresh();
  }

  private void addToggle(String title) {
    int node = toggles.size();
    var toggle = new ToggleButton(title);
    toggle.setId("pick-" + (node + 1));
    toggle.setMnemonicParsing(false); // a name may contain an underscore
    toggle.setMaxWidth(Double.MAX_VALUE);
    toggle.setOnAction(_ -> pick(node, false));
    // A button does not fire while Shift is down.
    toggle.setOnMouseClicked(click -> {
      if (click.isShiftDown()) {
        pick(node, true);
      }
    });
    toggles.add(toggle);
  }

  /// Takes the focus, once the page is in the scene.
  void open() {
    applyCss();
    if (rows > MAX_ROWS) {
      scroller.setPrefViewportWidth(grid.prefWidth(-1));
      scroller.setPrefViewportHeight(grid.prefHeight(-1) * MAX_ROWS / rows);
    }
    hint.setPrefWidth(Math.max(grid.prefWidth(-1), HINT_EM * hint.getFont().getSize()));
    focus(0);
  }

  private void pick(int node, boolean isRange) {
    if (isRange) {
      choice.extendTo(node);
    } else {
      choice.toggle(node);
    }
    refresh();
    changed.accept(choice);
  }

  private void refresh() {
    for (int node = 0; node < toggles.size(); node++) {
      toggles.get(node).setSelected(choice.isPicked(node));
    }
    var outcome = choice.outcome();
    split.setDisable(outcome == SideChoice.Outcome.NOTHING);
    hint.setText(
        outcome == SideChoice.Outcome.SEVERAL_SIDES
            ? TEXTS.get("partition.pick.unlinked")
            : TEXTS.get("partition.pick.keys"));
  }

  private void pressed(KeyEvent key) {
    int at = toggles.indexOf(getScene().getFocusOwner());
    var code = key.getCode();
    switch (code) {
      case ENTER -> split.fire();
      case SPACE -> (at < 0 ? split : toggles.get(at)).fire();
      case LEFT -> move(key, at, -1);
      case RIGHT -> move(key, at, 1);
      case UP -> move(key, at, rows > 1 ? -columns : -1);
      case DOWN -> move(key, at, rows > 1 ? columns : 1);
      case TAB -> (at < 0 || split.isDisabled() ? toggles.getFirst() : split).requestFocus();
      default -> {
        if (!code.isDigitKey()) {
          return;
        }
        int node = Character.digit(code.getName().charAt(code.getName().length() - 1), 10) - 1;
        if (node >= 0 && node < toggles.size()) {
          focus(node);
          pick(node, false);
        }
      }
    }
    key.consume();
  }

  /// Moves the focus from a node, or from the button if `from` is -1. With Shift, it picks a range.
  private void move(KeyEvent key, int from, int distance) {
    int to = from < 0 ? 0 : Math.clamp(from + distance, 0, toggles.size() - 1);
    focus(to);
    if (key.isShiftDown() && from >= 0) {
      if (choice.side().isEmpty()) {
        choice.toggle(from);
      }
      pick(to, true);
    }
  }

  private void focus(int node) {
    toggles.get(node).requestFocus();
    int row = node / columns;
    scroller.setVvalue(row / Math.max(1.0, rows - 1));
  }
}
