package hearsay.ui.shell.status;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;

/// The layout of a confirmation prompt and its buttons. A prompt that does not fit in its line
/// moves above the status bar and overlaps the graph, so that the headline stays visible.
final class QuestionPane extends Region {
  private final Region card = new Region();
  private final FlowPane answers = new FlowPane();
  private final Label text;

  QuestionPane(Label text, List<Button> buttons) {
    this.text = text;
    setId("question");
    card.getStyleClass().add("notice");
    answers.getStyleClass().add("question-answers");
    answers.getChildren().addAll(buttons);
    getChildren().addAll(card, text, answers);
    setMinSize(0, 0);
    setPrefSize(0, 0);
    setPickOnBounds(false);
  }

  @Override
  protected void layoutChildren() {
    var gap = snapSizeX(answers.getHgap());
    var room = Math.max(0, getWidth() - 2 * gap);
    var answersWidth =
        answers.getChildren().stream()
                .filter(answer -> answer.isManaged())
                .mapToDouble(answer -> snapSizeX(answer.prefWidth(-1)) + gap)
                .sum()
            - gap;
    var line = snapSizeX(text.prefWidth(-1));
    var beside = Math.min(line, room - answersWidth - gap);
    if (beside > line / 2 && text.prefHeight(beside) <= getHeight()) {
      var left = layOutCard(beside + gap + answersWidth, 0, getHeight(), gap);
      text.resizeRelocate(left, 0, beside, getHeight());
      answers.resizeRelocate(left + beside + gap, 0, answersWidth, getHeight());
    } else {
      var width = Math.min(room, Math.max(line, answersWidth));
      var below = snapSizeY(answers.prefHeight(width) + gap);
      var above = snapSizeY(text.prefHeight(width) + gap / 2);
      var top = stageBottom() - below - above;
      var left = layOutCard(width, top, above + below, gap);
      text.resizeRelocate(left, top, width, above);
      answers.resizeRelocate(left, top + above, width, below);
    }
  }

  /// Returns the y coordinate of the stage's lower edge. The message bar's margin is the room for
  /// the strip of steps, which is drawn over it.
  private double stageBottom() {
    double top = 0;
    Node node = this;
    while (node != null && !node.getStyleClass().contains("status-bar")) {
      top -= node.getLayoutY();
      node = node.getParent();
    }
    var margin = node == null ? null : BorderPane.getMargin(node.getParent());
    return margin == null ? top : top - margin.getTop();
  }

  /// Places the prompt's background around content of the given width. Returns the x coordinate of
  /// the content's left edge.
  private double layOutCard(double width, double top, double height, double margin) {
    card.resizeRelocate(0, top, width + 2 * margin, height);
    return margin;
  }
}
