package hearsay.ui.shell.status;

import hearsay.story.Cue;
import hearsay.story.Press;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.model.presentation.ChoiceText;
import hearsay.ui.model.presentation.Prediction;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.steps.Picks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.value.ObservableDoubleValue;
import javafx.css.PseudoClass;
import javafx.geometry.Orientation;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;

/// The lettered choices of a story's question, below its words. Once other words have taken the
/// question's place, it stands above them in a smaller line. Outside *Present*, the choices are
/// buttons, and their explanations replace them when the answer is revealed. The bar has the height
/// that its scene needs at most, so the stage does not move when they appear. JavaFX thread only.
public final class ChoiceBar extends Region {
  private static final PseudoClass ASK = PseudoClass.getPseudoClass("ask");
  private static final PseudoClass RIGHT = PseudoClass.getPseudoClass("right");
  private static final PseudoClass WRONG = PseudoClass.getPseudoClass("wrong");
  private static final PseudoClass PICKED = PseudoClass.getPseudoClass("picked");

  // Sizes in ems of the message bar
  private static final double ROW_EM = 3;
  private static final double GAP_EM = 0.5;
  private static final double LETTER_EM = 2.9;
  private static final double MARK_EM = 1.6;
  private static final double LARGEST_EM = 1.6;
  private static final double WIDEST_EM = 12;
  private static final double QUESTION_EM = 1.25;
  private static final double PROMPT_EM = 1.1;
  private static final double QUESTION_LINE_EM = 1.6;

  /// The font size at which a row holds two lines. Choices take further rows rather than shrink.
  private static final double SMALLEST_EM = 1.15;

  /// The usable length of two wrapped lines, as a multiple of the line width.
  private static final double TWO_LINES = 1.8;

  private record Card(Region back, FittedText letter, FittedText text, FittedText mark) {
    void setState(PseudoClass state, boolean isOn) {
      Stream.of(back, letter.face(), text.face(), mark.face())
          .forEach(it -> it.pseudoClassStateChanged(state, isOn));
    }
  }

  private final ShownPresentation presentation;
  private final Picks picks;
  private final BooleanExpression presenting;
  private final ObservableDoubleValue em;
  private final FittedText reminder = new FittedText();
  private final FittedText prompt = new FittedText();
  private final ExplanationRow explanations;
  private final List<Card> cards = new ArrayList<>();
  private List<Press.Question> questionsOfScene = List.of();
  private Optional<Press.Question> shown = Optional.empty();
  private boolean hasButtons;

  public ChoiceBar(ShownPresentation presentation, Picks picks, Appearance appearance) {
    this.presentation = presentation;
    this.picks = picks;
    presenting = appearance.presenting();
    em = appearance.barTextSize();
    explanations = new ExplanationRow(em);
    setId("choices");
    getStyleClass().add("choice-bar");
    reminder.setId("openQuestion");
    reminder.face().getStyleClass().add("open-question");
    prompt.setId("pickPrompt");
    prompt.face().getStyleClass().add("pick-prompt");
    presenting.subscribe(this::requestLayout);
    picks.shownProperty().subscribe(this::show);
    presentation.property().subscribe(_ -> show());
    LocalizedBindings.onLanguageChange(this, this::show);
  }

  private void show() {
    var now = presentation.get();
    pseudoClassStateChanged(
        ASK, now.isAsking() && now.question().filter(it -> !it.choices().isEmpty()).isPresent());
    reminder.setVisible(!now.isAsking());
    prompt.setVisible(now.isAsking());
    if (!questionsOfScene.equals(now.scene().questions())) {
      questionsOfScene = now.scene().questions();
      requestLayout();
    }
    var prediction = picks.shownProperty().get();
    var question = prediction.map(Prediction::question).or(now::question);
    // The buttons stay as long as they can, so that they keep the focus.
    if (!shown.equals(question) || hasButtons != prediction.isPresent()) {
      shown = question;
      hasButtons = prediction.isPresent();
      cards.clear();
      getChildren().clear();
      question.ifPresent(this::fill);
      requestLayout();
    }
    prediction.ifPresent(this::showPick);
  }

  private void fill(Press.Question question) {
    reminder.setWords(question.text());
    getChildren().add(reminder);
    if (hasButtons && question.isRevealed()) {
      getChildren().add(explanations);
      return;
    }
    if (hasButtons) {
      getChildren().add(prompt);
    }
    for (int index = 0; index < question.choices().size(); index++) {
      add(question, index);
    }
  }

  private void add(Press.Question question, int index) {
    var choice = question.choices().get(index);
    var back = hasButtons ? button(question, index) : new Region();
    var card = new Card(back, new FittedText(), new FittedText(), new FittedText());
    card.back.getStyleClass().add("story-choice");
    card.letter.face().getStyleClass().add("choice-letter");
    card.letter.setWords(Cue.Choice.letter(index));
    card.text.setWords(choice.text());
    card.mark.setWords(question.isRevealed() && choice.isRight() ? "✓" : "");
    card.setState(RIGHT, question.isRevealed() && choice.isRight());
    card.setState(WRONG, question.isRevealed() && !choice.isRight());
    Stream.of(card.letter, card.text, card.mark).forEach(it -> it.setMouseTransparent(true));
    getChildren().addAll(card.back, card.letter, card.text, card.mark);
    cards.add(card);
  }

  private ToggleButton button(Press.Question question, int index) {
    var button =
        new ToggleButton() {
          // Only the model selects a choice, so a second click leaves it selected.
          @Override
          public void fire() {
            picks.pick(index);
          }
        };
    button.setId("choice-" + Cue.Choice.letter(index));
    button.setAccessibleText(ChoiceText.lettered(question, index));
    return button;
  }

  private void showPick(Prediction now) {
    prompt.setWords(now.prompt());
    explanations.show(now.explanations());
    for (int index = 0; index < cards.size(); index++) {
      var card = cards.get(index);
      ((ToggleButton) card.back).setSelected(now.isPicked(index));
      card.back.setDisable(now.isFixed());
      card.setState(PICKED, now.isPicked(index));
      card.mark.setWords(now.isPicked(index) ? "●" : "");
    }
    requestLayout();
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
    double ems = questionsOfScene.stream().mapToDouble(it -> heightEms(it, width)).max().orElse(0);
    return questionsOfScene.isEmpty()
        ? 0
        : reminderHeight(width) + Math.round((ems + GAP_EM) * em.get());
  }

  private double heightEms(Press.Question question, double width) {
    double ofCards = rows(question, width) * (ROW_EM + GAP_EM);
    double room = width / em.get() - 2 * WordsBar.MARGIN_EM;
    return presenting.get() ? ofCards : Math.max(ofCards, ExplanationRow.heightEms(question, room));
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
    prompt.place(line, prompt.fittingSize(line, PROMPT_EM * em.get()));
    double gap = Math.round(GAP_EM * em.get());
    explanations.resizeRelocate(
        margin, height + gap / 2, line.getWidth(), getHeight() - height - gap);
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
