package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.ui.control.BusyIndicator;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanExpression;
import javafx.fxml.FXML;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/// The controller of confirmation prompts and progress messages. They borrow the line of the status
/// bar, so showing them does not resize the graph.
public final class QuestionController {
  private static final Texts TEXTS = Texts.of(QuestionController.class);

  private final Sessions sessions;
  private final CommandGate gate;
  private final Confirmation confirmation;
  private final BooleanExpression isMotionReduced;

  @FXML private HBox root;
  @FXML private HBox progress;
  @FXML private Label progressText;

  @FXML private Label questionText;
  @FXML private Button restart;
  @FXML private Button keep;
  @FXML private Button cancel;

  public QuestionController(Sessions sessions, CommandGate gate, Appearance appearance) {
    this.sessions = sessions;
    this.gate = gate;
    isMotionReduced = appearance.reducedMotionProperty();
    confirmation = gate.confirmation();
  }

  @FXML
  private void initialize() {
    LocalizedBindings.bind(cancel.textProperty(), () -> TEXTS.get("cancel"));
    LocalizedBindings.bind(keep.textProperty(), () -> TEXTS.get("keep"));
    var work = sessions.progressProperty();
    progressText
        .textProperty()
        .bind(
            Bindings.when(gate.progressProperty().isNotEmpty())
                .then(gate.progressProperty())
                .otherwise(work));
    Visibility.bind(progress, gate.progressProperty().isNotEmpty().or(work.isNotEmpty()));
    var isTurning = progress.visibleProperty().and(isMotionReduced.not());
    progress.getChildren().addFirst(new BusyIndicator(isTurning));
    Visibility.bind(cancel, work.isNotEmpty().and(gate.progressProperty().isEmpty()));
    var answer = confirmation.answerProperty();
    restart.textProperty().bind(answer);
    questionText.textProperty().bind(confirmation.questionProperty());
    var question = new QuestionPane(questionText, List.of(restart, keep));
    HBox.setHgrow(question, Priority.ALWAYS);
    root.getChildren().add(question);
    Visibility.bind(question, confirmation.questionProperty().isNotEmpty());
    question.visibleProperty().subscribe(isAsked -> Platform.runLater(this::focusSafeAnswer));
    question.addEventFilter(KeyEvent.KEY_PRESSED, this::trapFocus);
    Visibility.bind(root, progress.visibleProperty().or(question.visibleProperty()));
  }

  /// Focuses the prompt's last button, which dismisses the prompt without changing anything.
  private void focusSafeAnswer() {
    if (!confirmation.questionProperty().get().isEmpty()) {
      restart.requestFocusTraversal(TraversalDirection.NEXT);
    }
  }

  /// Keeps the keyboard focus in the prompt, because pressing Enter elsewhere could update a node.
  private void trapFocus(KeyEvent key) {
    if (key.getCode() == KeyCode.TAB && key.getTarget() instanceof Button from) {
      var answers = List.of(restart, keep);
      var next = answers.indexOf(from) + (key.isShiftDown() ? -1 : 1);
      var answer = answers.get(Math.floorMod(next, answers.size()));
      // JavaFX shows the focus ring only after a traversal.
      var isFirst = answer.equals(restart);
      answers
          .get(isFirst ? 1 : answers.indexOf(answer) - 1)
          .requestFocusTraversal(isFirst ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
      key.consume();
    } else if (key.getCode().isArrowKey()) {
      var isBack = key.getCode() == KeyCode.LEFT || key.getCode() == KeyCode.UP;
      if (key.getTarget() instanceof Button from && !from.equals(isBack ? restart : keep)) {
        from.requestFocusTraversal(isBack ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
      }
      key.consume();
    }
  }

  @FXML
  private void restart() {
    confirmation.confirm();
  }

  @FXML
  private void keep() {
    confirmation.dismiss();
  }

  @FXML
  private void cancel() {
    sessions.cancel();
  }
}
