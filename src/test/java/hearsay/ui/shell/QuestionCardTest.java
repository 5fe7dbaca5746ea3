package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.teach.practice.PracticeTopic;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.setup.ComparisonVariant;
import hearsay.ui.shell.help.CommandPalette;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The card that shows a question over the whole window.
@Tag("long")
class QuestionCardTest {
  private static final Phrase FIRST = Texts.of(LabViewModel.class).phrase("choice.switch");
  private static final Phrase SECOND = Texts.of(LabWindow.class).phrase("editor.save");
  private static final String LONG_QUESTION =
      """
      Möchtest du deine Arbeit zuerst speichern?
      • Änderungen an verteilte-systeme-vorlesung-03-vektoruhren.story
      • Deine Antworten in „Abgestürzt oder abgeschnitten?“ und 2 weiteren Lektionen
      • Lesezeichen in der Aufzeichnung\
      """;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  private final List<String> answers = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @CsvSource({"800, 600, false, 1", "800, 600, true, 3", "1366, 768, true, 3"})
  void textAndButtonsAreWholeAndCentred(int width, int height, boolean isProjector, double scale) {
    lab.run(() -> {
      var appearance = lab.viewModel().appearance();
      appearance.setLanguage("de");
      appearance.projectorProperty().set(isProjector);
      appearance.scaleProperty().set(scale);
      lab.stage().setWidth(width);
      lab.stage().setHeight(height);
    });
    lab.until(() -> lab.stage().getScene().getWidth() == width);
    ask();

    lab.run(() -> {
      assertThat(lab.isInside("#question")).isTrue();
      var card = bounds(lab.node("#question"));
      assertThat(card.getCenterX()).isBetween(width / 2.0 - 1, width / 2.0 + 1);
      for (var id : List.of("#questionText", "#restart", "#discard", "#keep")) {
        var part = (Labeled) lab.node(id);
        assertThat(((Text) part.lookup(".text")).getText()).isEqualTo(part.getText());
        assertThat(card.contains(bounds(part))).as(id).isTrue();
      }
    });
  }

  @ParameterizedTest
  @CsvSource({
    "ENTER, ''",
    "SPACE, ''",
    "TAB ESCAPE, ''",
    "TAB ENTER, first",
    "TAB TAB SPACE, second",
    "RIGHT DOWN LEFT ENTER, second",
    "LEFT UP LEFT SPACE, first"
  })
  void keysChooseAnAnswer(String keys, String expected) {
    ask();

    for (var key : keys.split(" ", -1)) {
      lab.robot().type(KeyCode.valueOf(key));
    }

    untilClosed();
    assertThat(String.join(" ", answers)).isEqualTo(expected);
  }

  @Test
  void aQuestionWithOneAnswerHasNoSecondButton() {
    lab.run(() -> confirmation().ask(FIRST, FIRST, () -> answers.add("first")));
    untilFocused("keep");

    assertThat(lab.isShown("#discard")).isFalse();
    lab.robot().push(KeyCode.SHIFT, KeyCode.TAB).type(KeyCode.ENTER);

    untilClosed();
    assertThat(answers).containsExactly("first");
  }

  @Test
  void practiceStaysOpenBehindTheCardEvenIfEscapeIsHeld() {
    lab.run(() -> lab.viewModel().study().practice().open(PracticeTopic.values()[0]));
    lab.until(() -> lab.isShown("#practice-check") && !lab.node("#practice-check").isDisabled());
    var before = lab.onFx(this::focusOwner);
    ask();
    lab.click("#discard");
    untilClosed();
    ask();
    lab.robot().type(KeyCode.TAB, KeyCode.SPACE);
    untilClosed();
    ask();

    lab.run(() -> {
      pressWithoutRelease(KeyCode.ESCAPE);
      pressWithoutRelease(KeyCode.ESCAPE);
    });

    untilClosed();
    assertThat(answers).containsExactly("second", "first");
    assertThat(lab.isShown("#practice-check")).isTrue();
    assertThat(lab.onFx(this::focusOwner)).isSameAs(before);
  }

  @Test
  void theStoryEditorStaysUsableAndEscapeDoesNotCloseIt() {
    lab.run(lab.viewModel().editor()::open);
    lab.until(() -> lab.isShown("#storyText"));
    ask();
    lab.run(() -> lab.node("#storyText").requestFocus());
    lab.robot().type(KeyCode.SPACE);
    lab.until(lab.viewModel().editor().text()::isEdited);
    lab.robot().type(KeyCode.BACK_SPACE, KeyCode.TAB);
    untilFocused("keep");
    lab.run(() -> lab.node("#storyText").requestFocus());

    lab.robot().type(KeyCode.ESCAPE);

    untilClosed();
    assertThat(lab.isShown("#storyText")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {".help-veil", ".partition-panel"})
  void anOverlayStaysOpenBehindTheCardAndGetsTheFocusBack(String overlay) {
    if (overlay.equals(".help-veil")) {
      lab.robot().type(KeyCode.F1);
    } else {
      lab.click("#partition");
    }
    lab.until(() -> lab.isShown(overlay) && lab.node(overlay).isFocusWithin());
    ask();

    lab.click("#restart");

    untilClosed();
    assertThat(answers).containsExactly("first");
    assertThat(lab.isShown(overlay)).isTrue();
    assertThat(lab.onFx(() -> lab.node(overlay).isFocusWithin())).isTrue();
  }

  @Test
  void aQuestionEndsBlankingAndTheSearch() {
    lab.robot().type(KeyCode.PERIOD);
    lab.until(() -> lab.isShown("#blank"));
    ask();
    assertThat(lab.isShown("#blank")).isFalse();

    lab.robot().push(KeyCode.SHORTCUT, KeyCode.K);
    lab.until(() -> CommandPalette.isOpen(lab.stage().getScene()));
    ask();
    assertThat(lab.onFx(() -> CommandPalette.isOpen(lab.stage().getScene()))).isFalse();
  }

  @Test
  void usingTheClusterDismissesTheQuestion() {
    ask();
    assertThat(lab.text("#keep")).isEqualTo(SHELL.text("cancel"));

    lab.robot().type(KeyCode.DIGIT1);

    untilClosed();
    assertThat(answers).isEmpty();
  }

  @Test
  void theOtherHalfOfAComparisonAsksWithTheSameCard() {
    lab.run(() -> lab.viewModel().choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    lab.until(() -> lab.isShown("#twin"));
    var other = lab.onFx(lab.viewModel().comparison().shownProperty()::get);

    lab.run(() -> other.gate().confirmation().ask(FIRST, FIRST, () -> answers.add("other")));

    assertThat(lab.isShown("#question")).isTrue();
    lab.click("#restart");
    untilClosed();
    assertThat(answers).containsExactly("other");
  }

  private void ask() {
    lab.run(() ->
        confirmation()
            .ask(
                () -> LONG_QUESTION,
                FIRST,
                () -> answers.add("first"),
                SECOND,
                () -> answers.add("second")));
    untilFocused("keep");
  }

  private void pressWithoutRelease(KeyCode code) {
    Event.fireEvent(
        focusOwner(), new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, false, false, false));
  }

  private void untilFocused(String id) {
    lab.until(() -> id.equals(focusOwner().getId()));
  }

  private void untilClosed() {
    lab.until(() -> !lab.isShown("#question"));
  }

  private Node focusOwner() {
    return lab.stage().getScene().getFocusOwner();
  }

  private Confirmation confirmation() {
    return lab.viewModel().gate().confirmation();
  }

  private static Bounds bounds(Node node) {
    return node.localToScene(node.getLayoutBounds());
  }
}
