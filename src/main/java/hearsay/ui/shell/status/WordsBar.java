package hearsay.ui.shell.status;

import hearsay.story.Press;
import hearsay.ui.control.LineBreaks;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPresentation;
import java.text.Bidi;
import javafx.beans.value.ObservableDoubleValue;
import javafx.css.PseudoClass;
import javafx.geometry.NodeOrientation;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// A story's title, statement or question, in the place of the message bar. The text is as large as
/// fits, so it is never cut off and never moves the stage. JavaFX thread only.
public final class WordsBar extends Region {
  private static final PseudoClass SCENE = PseudoClass.getPseudoClass("scene");
  private static final PseudoClass STEP = PseudoClass.getPseudoClass("step");
  private static final PseudoClass BIDI = PseudoClass.getPseudoClass("bidi");
  private static final PseudoClass ASK = PseudoClass.getPseudoClass("ask");

  /// The share of a message bar's height that lies above its line.
  private static final double HEADLINE_SHARE = 0.45;

  /// The most of its height that the text may fill.
  private static final double TEXT_SHARE = 0.9;

  private final Text text = new Text();
  private final ObservableDoubleValue em;
  private String written = "";
  private boolean isLeftToRight;
  private double largestEm;

  public WordsBar(ShownPresentation presentation, ObservableDoubleValue em) {
    this.em = em;
    getStyleClass().add("words-bar");
    text.setId("storyWords");
    text.getStyleClass().add("story-words");
    text.setManaged(false);
    getChildren().add(text);
    presentation
        .property()
        .map(Presentation::words)
        .subscribe(
            words -> {
              setVisible(words.isPresent());
              words.ifPresent(this::show);
            });
  }

  private void show(Presentation.Words words) {
    written = words.text();
    text.setAccessibleText(written);
    var bidi = new Bidi(written, Bidi.DIRECTION_DEFAULT_LEFT_TO_RIGHT);
    isLeftToRight = bidi.baseIsLeftToRight();
    pseudoClassStateChanged(BIDI, !bidi.isLeftToRight());
    text.setNodeOrientation(
        isLeftToRight ? NodeOrientation.LEFT_TO_RIGHT : NodeOrientation.RIGHT_TO_LEFT);
    pseudoClassStateChanged(SCENE, words.kind() == Press.Kind.SCENE);
    pseudoClassStateChanged(STEP, words.kind() == Press.Kind.STEP);
    pseudoClassStateChanged(ASK, words.kind() == Press.Kind.ASK);
    largestEm =
        switch (words.kind()) {
          case SCENE, ASK -> 2.3;
          case SAY -> 1.8;
          case STEP -> 1.5;
        };
    requestLayout();
  }

  /// Covers the message bars, which end at `bottom`.
  ///
  /// @param sparesLine whether a bar's line has a prompt or feedback, which must stay in view
  public void cover(double width, double bottom, double barHeight, boolean sparesLine) {
    resizeRelocate(
        0,
        bottom - barHeight,
        width,
        sparesLine ? snapSizeY(HEADLINE_SHARE * barHeight) : barHeight);
  }

  @Override
  protected void layoutChildren() {
    if (!isVisible()) {
      return;
    }
    double margin = Math.round(1.4 * em.get());

    text.applyCss();
    var ruler = new Text(written);
    ruler.setFont(text.getFont());
    // No larger size can fit, because the text would have a greater area than the bar.
    var line = ruler.getLayoutBounds();
    double growth =
        Math.sqrt(getWidth() * getHeight() / Math.max(1, line.getWidth() * line.getHeight()));
    int size = (int) Math.max(1, Math.min(largestEm * em.get(), growth * text.getFont().getSize()));
    do {
      ruler.setFont(new Font(text.getFont().getName(), size));
      ruler.setText(LineBreaks.wrap(written, ruler.getFont(), getWidth() - 2 * margin));
      size--;
    } while (size > 0 && ruler.getLayoutBounds().getHeight() > TEXT_SHARE * getHeight());
    text.setText(ruler.getText());
    text.setStyle("-fx-font-size: " + ruler.getFont().getSize() + "px;");
    text.applyCss();
    var bounds = text.getLayoutBounds();
    text.relocate(
        isLeftToRight ? margin : getWidth() - margin - bounds.getWidth(),
        snapPositionY((getHeight() - bounds.getHeight()) / 2));
  }
}
