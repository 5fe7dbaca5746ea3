package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.ui.control.BusyIndicator;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.settings.Appearance;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanExpression;
import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The controller of the progress message. It borrows the line of the status bar, so showing it
/// does not resize the graph.
public final class ProgressController {
  private static final Texts TEXTS = Texts.of(ProgressController.class);

  private final Recordings recordings;
  private final CommandGate gate;
  private final BooleanExpression isMotionReduced;

  @FXML private HBox progress;
  @FXML private Label progressText;
  @FXML private Button cancel;

  public ProgressController(Recordings recordings, CommandGate gate, Appearance appearance) {
    this.recordings = recordings;
    this.gate = gate;
    isMotionReduced = appearance.reducedMotionProperty();
  }

  @FXML
  private void initialize() {
    LocalizedBindings.bind(cancel.textProperty(), () -> TEXTS.get("cancel"));
    cancel.setOnAction(_ -> recordings.cancel());
    var work = recordings.progressProperty();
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
  }
}
