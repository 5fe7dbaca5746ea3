package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.teach.practice.Marking.Mark;
import hearsay.ui.model.lesson.TypedBoxes;
import hearsay.ui.spacetime.layout.DiagramFrame;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.Pane;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// Text fields over the empty boxes of a diagram. Tab follows the order in which they can be
/// solved. Enter goes to the next empty box, or submits if there is none. JavaFX thread only.
final class AnswerBoxes extends Pane {
  private static final Texts TEXTS = Texts.of(AnswerBoxes.class);

  /// The font size of a mark's tag, relative to that of its box.
  private static final double TAG_SIZE = 0.72;

  private final List<TextField> fields = new ArrayList<>();
  private final List<Label> tags = new ArrayList<>();

  /// The indices of the boxes that are below their events.
  private final BitSet below = new BitSet();

  private @Nullable TypedBoxes boxes;
  private Subscription shown = Subscription.EMPTY;

  AnswerBoxes() {
    setPickOnBounds(false);
    setMinSize(0, 0);
    setPrefSize(0, 0);
  }

  /// Replaces the fields. They stay hidden until [#place] is called.
  void show(@Nullable TypedBoxes next) {
    shown.unsubscribe();
    shown = Subscription.EMPTY;
    boxes = next;
    fields.clear();
    tags.clear();
    for (int box = 0; next != null && box < next.exercise().boxes().size(); box++) {
      add(next, box);
    }
    getChildren().setAll(fields);
    getChildren().addAll(tags);
  }

  private void add(TypedBoxes typed, int box) {
    var field = new TextField();
    field.setId("box-" + (box + 1));
    field.getStyleClass().add("answer-box");
    field.setDisable(typed.isFinal());
    field.setManaged(false);
    field.setVisible(false);
    field.textProperty().bindBidirectional(typed.textProperty(box));
    field.setOnAction(_ -> typed.nextEmpty(box).ifPresentOrElse(this::focus, typed::submit));
    var tag = new Label();
    tag.getStyleClass().add("answer-tag");
    tag.setManaged(false);
    tag.setMouseTransparent(true);
    fields.add(field);
    tags.add(tag);
    var description = typed.exercise().boxes().get(box).description();
    shown =
        shown
            .and(typed.markProperty(box).subscribe(mark -> mark(field, tag, mark, description)))
            .and(() -> field.textProperty().unbindBidirectional(typed.textProperty(box)));
  }

  private void mark(TextField field, Label tag, Mark mark, String description) {
    for (var each : Mark.values()) {
      var state = PseudoClass.getPseudoClass(key(each).replace('_', '-'));
      field.pseudoClassStateChanged(state, each == mark);
      tag.pseudoClassStateChanged(state, each == mark);
    }
    var words = mark == Mark.OPEN ? "" : TEXTS.get("box." + key(mark));
    tag.setText(mark == Mark.RIGHT ? "✓" : words);
    field.setAccessibleText(words.isEmpty() ? description : description + ". " + words);
    requestLayout();
  }

  private static String key(Mark mark) {
    return mark.name().toLowerCase(Locale.ROOT);
  }

  /// Moves each field to its box, and hides those that are out of view.
  void place(DiagramFrame frame) {
    for (int box = 0; boxes != null && box < fields.size(); box++) {
      var field = fields.get(box);
      var key = boxes.exercise().boxes().get(box).key();
      var place = frame.boxes().get(key);
      field.setVisible(place != null);
      if (place != null) {
        below.set(box, place.top() > frame.lanes().y(frame.lanes().row(key.node())));
        field.setStyle(fontSize(place.size()));
        tags.get(box).setStyle(fontSize(TAG_SIZE * place.size()));
        field.resizeRelocate(
            Math.floor(place.left() - 1),
            Math.floor(place.top() - 1),
            Math.ceil(place.width() + 3),
            Math.ceil(place.height() + 3));
        requestLayout();
      }
    }
  }

  private static String fontSize(double pixels) {
    return "-fx-font-size: " + Math.round(pixels) + "px;";
  }

  void focus(int box) {
    fields.get(box).requestFocus();
  }

  /// Puts each tag on the edge of its box that faces away from the event, and a tick on the corner.
  @Override
  protected void layoutChildren() {
    for (int box = 0; box < tags.size(); box++) {
      var tag = tags.get(box);
      var field = fields.get(box);
      tag.setVisible(field.isVisible() && !tag.getText().isEmpty());
      tag.applyCss();
      tag.autosize();
      var centre = field.getLayoutX() + field.getWidth() / (tag.getText().length() > 1 ? 2 : 1);
      var x = Math.min(centre - tag.getWidth() / 2, getWidth() - tag.getWidth());
      var y =
          below.get(box)
              ? field.getLayoutY() + field.getHeight() - 0.25 * tag.getHeight()
              : field.getLayoutY() - 0.75 * tag.getHeight();
      tag.relocate(Math.rint(Math.max(0, x)), Math.rint(Math.max(0, y)));
    }
  }
}
