package hearsay.ui.shell.status;

import hearsay.story.Cue;
import hearsay.story.Press;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.model.presentation.Prediction.Explanation;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.value.ObservableDoubleValue;
import javafx.css.PseudoClass;
import javafx.geometry.Rectangle2D;
import javafx.scene.layout.Region;

/// The explanations of a student's pick and of the right choices, side by side. JavaFX thread only.
final class ExplanationRow extends Region {
  private static final PseudoClass CORRECT = PseudoClass.getPseudoClass("correct");

  // Sizes in ems of the message bar
  private static final double TEXT_EM = 1.05;
  private static final double LINE_EM = 1.35;
  private static final double PADDING_EM = 0.3;
  private static final double INDENT_EM = 1;
  private static final double GAP_EM = 0.5;

  /// A longer explanation gets a smaller font, and leaves the room to the stage.
  private static final int MAX_LINES = 4;

  /// The share of a line that wrapped words fill.
  private static final double FILL = 0.9;

  private record Card(Region back, FittedText head, FittedText why) {}

  private final ObservableDoubleValue em;
  private final List<Card> cards = new ArrayList<>();

  ExplanationRow(ObservableDoubleValue em) {
    this.em = em;
    setId("explanations");
  }

  /// Returns the height that a question's explanations need, whatever is picked. All sizes are ems.
  static double heightEms(Press.Question question, double widthEms) {
    var choices = question.choices();
    if (choices.isEmpty()) {
      return 0;
    }
    long count = Math.min(choices.size(), choices.stream().filter(Cue.Choice::isRight).count() + 1);
    double room = Math.max(1, (widthEms + GAP_EM) / count - GAP_EM - 2 * INDENT_EM);
    double longest =
        choices.stream().mapToDouble(it -> TextWidth.of(it.why(), 1)).max().orElseThrow();
    double lines = Math.min(MAX_LINES, Math.ceil(longest * TEXT_EM / (FILL * room)));
    return (1 + lines) * LINE_EM + 2 * PADDING_EM;
  }

  void show(List<Explanation> explanations) {
    cards.clear();
    getChildren().clear();
    for (var it : explanations) {
      var card = new Card(new Region(), new FittedText(), new FittedText());
      card.back.getStyleClass().add("explanation");
      card.head.face().getStyleClass().add("explanation-head");
      card.head.setWords((it.isRight() ? "✓ " : "✗ ") + it.judgement() + " · " + it.choice());
      card.why.face().getStyleClass().add("explanation-why");
      card.why.setWords(it.why());
      card.back.pseudoClassStateChanged(CORRECT, it.isRight());
      card.head.face().pseudoClassStateChanged(CORRECT, it.isRight());
      getChildren().addAll(card.back, card.head, card.why);
      cards.add(card);
    }
  }

  @Override
  protected void layoutChildren() {
    double unit = em.get();
    double pitch = (getWidth() + GAP_EM * unit) / Math.max(1, cards.size());
    double room = Math.max(1, pitch - (GAP_EM + 2 * INDENT_EM) * unit);
    double below = Math.max(1, getHeight() - (LINE_EM + 2 * PADDING_EM) * unit);
    for (int index = 0; index < cards.size(); index++) {
      var card = cards.get(index);
      double x = Math.round(index * pitch);
      card.back.resizeRelocate(x, 0, Math.floor(pitch - GAP_EM * unit), getHeight());
      var head = new Rectangle2D(x + INDENT_EM * unit, PADDING_EM * unit, room, LINE_EM * unit);
      var why = new Rectangle2D(head.getMinX(), head.getMaxY(), room, below);
      card.head.place(head, card.head.fittingSize(head, TEXT_EM * unit));
      card.why.place(why, card.why.fittingSize(why, TEXT_EM * unit));
    }
  }
}
