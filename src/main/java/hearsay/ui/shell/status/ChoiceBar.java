package hearsay.ui.shell.status;

import hearsay.story.Cue;
import hearsay.story.Press;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPresentation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableDoubleValue;
import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.geometry.Rectangle2D;
import javafx.scene.layout.Region;

/// The lettered choices of a story's question, below its words. Once other words have taken the
/// question's place, it stands above them in a smaller line. The bar has the height that its scene
/// needs at most, so the stage does not move when they appear. JavaFX thread only.
public final class ChoiceBar extends Region {
  private static final PseudoClass ASK = PseudoClass.getPseudoClass("ask");
  private static final PseudoClass RIGHT = PseudoClass.getPseudoClass("right");
  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");

  // Sizes in ems of the message bar
  private static final double ROW_EM = 3;
  private static final double GAP_EM = 0.5;
  private static final double LETTER_EM = 2.9;
  private static final double MARK_EM = 1.6;
  private static final double LARGEST_EM = 1.6;
  private static final double WIDEST_EM = 12;
  private static final double QUESTION_EM = 1.25;
  private static final double QUESTION_LINE_EM = 1.6;

  /// The font size at which a row holds two lines. Choices take further rows rather than shrink.
  private static final double SMALLEST_EM = 1.15;

  /// The usable length of two wrapped lines, as a multiple of the line width.
  private static final double TWO_LINES = 1.8;

  private record Card(Region back, FittedText letter, FittedText text, FittedText mark) {}

  private final ObservableDoubleValue em;
  private final FittedText reminder = new FittedText();
  private final List<Card> cards = new ArrayList<>();
  private List<Press.Question> questionsOfScene = List.of();
  private Optional<Press.Question> shown = Optional.empty();

  public ChoiceBar(ShownPresentation presentation, ObservableDoubleValue em) {
    this.em = em;
    setId("choices");
    getStyleClass().add("choice-bar");
    reminder.setId("openQuestion");
    reminder.face().getStyleClass().add("open-question");
    presentation.property().subscribe(this::show);
  }

  private void show(Presentation now) {
    pseudoClassStateChanged(
        ASK, now.isAsking() && now.question().filter(it -> !it.choices().isEmpty()).isPresent());
    reminder.setVisible(!now.isAsking());
    if (questionsOfScene.equals(now.scene().questions()) && shown.equals(now.question())) {
      return;
    }
    questionsOfScene = now.scene().questions();
    shown = now.question();
    cards.clear();
    getChildren().clear();
    shown.ifPresent(
        question -> {
          reminder.setWords(question.text());
          getChildren().add(reminder);
          question.choices().forEach(choice -> add(choice, question.isRevealed()));
        });
    requestLayout();
  }

  private void add(Cue.Choice choice, boolean isRevealed) {
    var card = new Card(new Region(), new FittedText(), new FittedText(), new FittedText());
    card.back.getStyleClass().add("story-choice");
    card.letter.face().getStyleClass().add("choice-letter");
    card.letter.setWords(Cue.Choice.letter(cards.size()));
    card.text.setWords(choice.text());
    card.mark.setWords(isRevealed && choice.isRight() ? "✓" : "");
    for (var part : List.of(card.back, card.letter.face(), card.text.face(), card.mark.face())) {
      part.pseudoClassStateChanged(RIGHT, isRevealed && choice.isRight());
      part.pseudoClassStateChanged(WRONG, isRevealed && !choice.isRight());
    }
    getChildren().addAll(card.back, card.letter, card.text, card.mark);
    cards.add(card);
  }

  private static double textEms(Press.Question question) {
    return question.choices().stream()
        .mapToDouble(it -> TextWidth.of(it.text(), 1))
        .max()
        .orElse(0);
  }

  private int rows(Press.Question question, double width) {
    int count = question.choices().size();
    if (count == 0) {
      return 0;
    }
    double needed = textEms(question) * SMALLEST_EM / TWO_LINES + LETTER_EM + MARK_EM + GAP_EM;
    int columns = (int) ((width / em.get() - 2 * WordsBar.MARGIN_EM + GAP_EM) / needed);
    return Math.ceilDiv(count, Math.clamp(columns, Math.min(2, count), count));
  }

  /// A question takes a second line rather than shrink much.
  private double reminderHeight(double width) {
    double room = width / em.get() - 2 * WordsBar.MARGIN_EM;
    boolean isLong = questionsOfScene.stream().anyMatch(it -> TextWidth.of(it.text(), 1) > room);
    return Math.round((isLong ? 2 : 1) * QUESTION_LINE_EM * em.get());
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefHeight(double width) {
    int rows = questionsOfScene.stream().mapToInt(it -> rows(it, width)).max().orElse(0);
    return questionsOfScene.isEmpty()
        ? 0
        : reminderHeight(width) + Math.round((rows * (ROW_EM + GAP_EM) + GAP_EM) * em.get());
  }

  @Override
  protected void layoutChildren() {
    if (shown.isEmpty()) {
      return;
    }
    double margin = Math.round(WordsBar.MARGIN_EM * em.get());
    double height = reminderHeight(getWidth());
    var line =
        new Rectangle2D(
            margin, GAP_EM / 2 * em.get(), Math.max(1, getWidth() - 2 * margin), height);
    reminder.place(line, reminder.fittingSize(line, QUESTION_EM * em.get()));
    if (!cards.isEmpty()) {
      layOutCards(shown.get(), height);
    }
  }

  private void layOutCards(Press.Question question, double top) {
    double unit = em.get();
    int columns = Math.ceilDiv(cards.size(), rows(question, getWidth()));
    double ems =
        Math.min(
            (getWidth() / unit - 2 * WordsBar.MARGIN_EM + GAP_EM) / columns - GAP_EM,
            Math.max(WIDEST_EM, textEms(question) * LARGEST_EM + LETTER_EM + MARK_EM));
    var room = new Rectangle2D(0, 0, Math.max(1, ems - LETTER_EM - MARK_EM) * unit, ROW_EM * unit);
    int size =
        cards.stream().mapToInt(it -> it.text.fittingSize(room, LARGEST_EM * unit)).min().orElse(1);
    for (int index = 0; index < cards.size(); index++) {
      int row = index / columns;
      double x = Math.round((WordsBar.MARGIN_EM + (index % columns) * (ems + GAP_EM)) * unit);
      double y = top + Math.round((GAP_EM / 2 + row * (ROW_EM + GAP_EM)) * unit);
      var card = cards.get(index);
      card.back.resizeRelocate(x, y, snapSizeX(ems * unit), snapSizeY(room.getHeight()));
      place(card.letter, x + unit / 1.5, y, LETTER_EM * unit, (int) (LARGEST_EM * unit));
      place(card.text, x + LETTER_EM * unit, y, room.getWidth(), size);
      place(card.mark, x + (ems - MARK_EM) * unit, y, MARK_EM * unit, (int) (1.4 * unit));
    }
  }

  private void place(FittedText text, double x, double y, double width, int size) {
    text.place(new Rectangle2D(x, y, width, ROW_EM * em.get()), size);
  }
}
