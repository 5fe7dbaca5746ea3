package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.lesson.NotesPane;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Presentation;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;

/// The content of the notes window: the notes, the messages that the class does not see, and the
/// presenter's commands. JavaFX thread only.
public final class PresenterView extends BorderPane {
  private static final Texts TEXTS = Texts.of(PresenterView.class);

  private final LabViewModel lab;
  private final Projection projection;
  private final Label message = FormControls.label("", "notes-message");
  private final Button reveal = new Button();
  private final Button swap;
  private final Button end;

  public PresenterView(LabViewModel lab, Projection projection) {
    this.lab = lab;
    this.projection = projection;
    getStyleClass().add("presenter-view");
    var notes = lab.notes();
    var status = Visibility.whileShown(this, lab.verdict().verdictProperty());
    var words =
        Visibility.whileShown(this, lab.presentation().property())
            .flatMap(shown ->
                status.map(it -> shown.words().map(Presentation.Words::text).orElse(it.text())));
    setCenter(new NotesPane(lab.lessons(), notes, words));

    var revealed = notes.revealedProperty();
    reveal.setId("revealNotes");
    reveal.setOnAction(_ -> revealed.set(!revealed.get()));
    reveal.getStyleClass().add("accent");
    swap = FormControls.button(() -> TEXTS.get("present.swap"), "swapScreens", projection::swap);
    end = FormControls.button(() -> TEXTS.get("present.end"), "endPresenting", projection::end);
    var reset = FormControls.button(() -> TEXTS.get("notes.reset"), "resetTime", notes::resetTime);
    var buttons = new FlowPane(reveal, reset, swap, end);
    buttons.getStyleClass().add("notes-buttons");
    // Remotes also send Tab, Space and Enter, which must not press one of them.
    buttons.getChildren().forEach(it -> it.setFocusTraversable(false));
    var keys = FormControls.label(() -> TEXTS.get("notes.keys"), "notes-keys");
    setBottom(FormControls.column("notes-footer", message, buttons, keys));

    Stream.<ObservableValue<?>>of(
            revealed,
            projection.notesSpanScreens(),
            lab.captions().currentProperty(),
            notes.timeProperty())
        .forEach(cause -> Visibility.whileShown(this, cause).subscribe((_, _) -> refresh()));
    LocalizedBindings.onLanguageChange(this, this::refresh);
  }

  private void refresh() {
    boolean isRevealed = lab.notes().revealedProperty().get();
    boolean isSplit = projection.notesSpanScreens().getValue();
    reveal.setText(TEXTS.get(isSplit ? "notes.split" : isRevealed ? "notes.hide" : "notes.show"));
    reveal.setDisable(isSplit);
    Visibility.set(swap, projection.canSwap());
    Visibility.set(end, projection.isOn());
    var caption = lab.captions().currentProperty().get();
    var notice = lab.notices().shown().reversed().stream().findFirst();
    message.setText(
        caption.isShown() && !caption.isRoutine()
            ? lab.snapshotProperty().get().names().in(caption::text)
            : notice.map(it -> it.text()).orElse(""));
    Visibility.set(message, isRevealed && !message.getText().isEmpty());
  }
}
