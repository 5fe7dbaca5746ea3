package hearsay.ui.practice;

import hearsay.teach.practice.Marking.Mark;
import hearsay.teach.practice.Pair;
import hearsay.ui.control.FormControls;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.lesson.TypedBoxes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// The questions "before, after or concurrent?" that end a problem. Enter chooses an answer and
/// goes to the next pair, or checks after the last. JavaFX thread only.
final class PairQuestions extends FlowPane {
  private final List<ToggleGroup> groups = new ArrayList<>();
  private Subscription shown = Subscription.EMPTY;

  PairQuestions() {
    getStyleClass().add("practice-pairs");
  }

  /// Shows the pairs of a problem in the current language, or nothing if it has none.
  void show(Practice.@Nullable Attempt attempt) {
    shown.unsubscribe();
    shown = Subscription.EMPTY;
    groups.clear();
    getChildren().clear();
    if (attempt != null) {
      var exercise = attempt.handout().exercise();
      exercise.pairs().forEach(pair -> getChildren().add(row(attempt.boxes(), pair)));
    }
  }

  private HBox row(TypedBoxes typed, Pair pair) {
    int index = groups.size();
    var boxes = typed.exercise().boxes();
    var first = boxes.get(pair.first()).name();
    var second = boxes.get(pair.second()).name();
    var chosen = typed.textProperty(boxes.size() + index);
    var group = new ToggleGroup();
    groups.add(group);
    var row = new HBox(FormControls.label(first, "pair-event"));
    row.setId("pair-" + (index + 1));
    row.getStyleClass().add("pair");
    for (var order : Pair.Order.values()) {
      var button = new RadioButton(order.title());
      button.setId(row.getId() + "-" + order.keyword());
      button.setAccessibleText(String.join(" ", first, order.title(), second));
      button.setToggleGroup(group);
      button.setUserData(order.keyword());
      button.setSelected(order.keyword().equals(chosen.get()));
      button.setOnKeyPressed(key -> pressed(key, button, index, typed));
      row.getChildren().add(button);
    }
    group
        .selectedToggleProperty()
        .subscribe((_, it) -> chosen.set(it == null ? "" : (String) it.getUserData()));
    var tick = FormControls.label("", "pair-mark");
    row.getChildren().addAll(FormControls.label(second, "pair-event"), tick);
    shown =
        shown.and(typed.markProperty(boxes.size() + index).subscribe(it -> mark(row, tick, it)));
    return row;
  }

  private static void mark(HBox row, Label tick, Mark mark) {
    tick.setText(mark == Mark.RIGHT ? "✓" : mark == Mark.WRONG ? "✗" : "");
    row.pseudoClassStateChanged(PseudoClass.getPseudoClass("right"), mark == Mark.RIGHT);
    row.pseudoClassStateChanged(PseudoClass.getPseudoClass("wrong"), mark == Mark.WRONG);
  }

  private void pressed(KeyEvent key, RadioButton button, int pair, TypedBoxes typed) {
    if (key.getCode() == KeyCode.ENTER && !key.isShortcutDown() && !key.isControlDown()) {
      key.consume();
      button.fire();
      IntStream.range(pair + 1, groups.size())
          .filter(it -> groups.get(it).getSelectedToggle() == null)
          .findFirst()
          .ifPresentOrElse(this::focus, typed::submit);
    }
  }

  void focus(int pair) {
    var group = groups.get(pair);
    ((RadioButton)
            Objects.requireNonNullElse(group.getSelectedToggle(), group.getToggles().getFirst()))
        .requestFocus();
  }
}
