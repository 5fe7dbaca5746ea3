package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.shell.help.CommandPalette;
import hearsay.ui.shell.help.Overlays;
import java.util.List;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The controller of the card that shows the pending [Confirmation] in the middle of the window.
/// The card takes the focus and gives it back, but is not modal. `QuestionKeys` handles its keys.
public final class QuestionController {
  private static final Texts TEXTS = Texts.of(QuestionController.class);

  /// The room that a long question needs, in ems. In a smaller window, the card's text shrinks.
  private static final int MIN_WINDOW_WIDTH_EM = 30;

  private static final int MIN_WINDOW_HEIGHT_EM = 20;

  private final Confirmation confirmation;
  private final Appearance appearance;
  private final Overlays overlays;

  /// The node from which the card took the focus; null while no question is pending.
  private @Nullable Node previousFocus;

  @FXML private VBox question;
  @FXML private Label questionText;
  @FXML private Button restart;
  @FXML private Button discard;
  @FXML private Button keep;

  public QuestionController(Confirmation confirmation, Appearance appearance, Overlays overlays) {
    this.confirmation = confirmation;
    this.appearance = appearance;
    this.overlays = overlays;
  }

  @FXML
  private void initialize() {
    var text = confirmation.questionProperty();
    questionText.textProperty().bind(text);
    question.accessibleTextProperty().bind(text);
    keep.accessibleHelpProperty().bind(text); // it takes the focus, and so speaks the question
    restart.textProperty().bind(confirmation.answerProperty());
    discard.textProperty().bind(confirmation.alternativeProperty());
    Visibility.bind(discard, confirmation.alternativeProperty().isNotEmpty());
    LocalizedBindings.bind(keep.textProperty(), () -> TEXTS.get("cancel"));
    restart.setOnAction(_ -> confirmation.confirm());
    discard.setOnAction(_ -> confirmation.chooseAlternative());
    keep.setOnAction(_ -> confirmation.dismiss());
    text.map(String::isEmpty).subscribe(isEmpty -> setShown(!isEmpty));
    question.sceneProperty().subscribe((_, scene) -> follow(scene));
  }

  private void follow(Scene scene) {
    var largest =
        Bindings.min(
            scene.widthProperty().divide(MIN_WINDOW_WIDTH_EM),
            scene.heightProperty().divide(MIN_WINDOW_HEIGHT_EM));
    var size = Bindings.min(appearance.textSize(), largest);
    question.styleProperty().bind(size.map(pixels -> "-fx-font-size: " + pixels + "px;"));
    scene
        .focusOwnerProperty()
        .subscribe((before, now) -> {
          if (isAnswer(now) && !isAnswer(before)) {
            previousFocus = before;
          }
        });
  }

  private void setShown(boolean isShown) {
    if (isShown) {
      overlays.unblank();
      // The control that caused the question may still move the focus.
      Platform.runLater(this::takeFocus);
    } else {
      returnFocus(); // first, because FocusGuard redirects a focus that leaves a hidden node
    }
    Visibility.set(question, isShown);
  }

  private void takeFocus() {
    if (question.isVisible()) {
      CommandPalette.closeIfOpen(question.getScene()); // it would keep the focus
      keep.requestFocus();
    }
  }

  private void returnFocus() {
    if (previousFocus != null && isAnswer(question.getScene().getFocusOwner())) {
      previousFocus.requestFocus();
    }
    previousFocus = null;
  }

  private boolean isAnswer(@Nullable Node node) {
    return node != null && List.<Node>of(restart, discard, keep).contains(node);
  }
}
