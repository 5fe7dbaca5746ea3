package hearsay.ui.shell.status;

import hearsay.story.Press;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPresentation;
import javafx.beans.value.ObservableDoubleValue;
import javafx.css.PseudoClass;
import javafx.geometry.Rectangle2D;
import javafx.scene.layout.Region;

/// A story's title, statement, caption or question, in the place of the message bar. The text is as
/// large as fits, so it is never cut off and never moves the stage. JavaFX thread only.
public final class WordsBar extends Region {
  private static final PseudoClass SCENE = PseudoClass.getPseudoClass("scene");

  private static final PseudoClass ASK = PseudoClass.getPseudoClass("ask");

  static final double MARGIN_EM = 1.4;

  /// The share of a message bar's height that lies above its line.
  private static final double HEADLINE_SHARE = 0.45;

  /// The most of its height that the text may fill.
  private static final double TEXT_SHARE = 0.9;

  private final FittedText text = new FittedText();
  private final ObservableDoubleValue em;

  private double largestEm;

  public WordsBar(ShownPresentation presentation, ObservableDoubleValue em) {
    this.em = em;
    getStyleClass().add("words-bar");
    text.setId("storyWords");

    getChildren().add(text);
    presentation
        .property()
        .map(Presentation::words)
        .subscribe(words -> {
          setVisible(words.isPresent());
          words.ifPresent(this::show);
        });
  }

  private void show(Presentation.Words words) {
    text.setWords(words.text());
    pseudoClassStateChanged(SCENE, words.kind() == Press.Kind.SCENE);
    pseudoClassStateChanged(ASK, words.kind() == Press.Kind.ASK);
    largestEm =
        switch (words.kind()) {
          case SCENE, ASK -> 2.3;
          case SAY, STEP -> 1.8;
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
    if (isVisible()) {
      double margin = Math.round(MARGIN_EM * em.get());
      var box =
          new Rectangle2D(
              margin,
              getHeight() * (1 - TEXT_SHARE) / 2,
              Math.max(1, getWidth() - 2 * margin),
              getHeight() * TEXT_SHARE);
      text.place(box, text.fittingSize(box, largestEm * em.get()));
    }
  }
}
