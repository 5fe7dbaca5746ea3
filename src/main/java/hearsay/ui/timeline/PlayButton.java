package hearsay.ui.timeline;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import javafx.scene.control.Button;

/// The large play button shown over a newly opened recording. JavaFX thread only.
public final class PlayButton extends Button {
  private static final Texts TEXTS = Texts.of(PlayButton.class);

  public PlayButton(Timeline timeline, PulseListeners pulses) {
    setGraphic(FormControls.icon("play-icon"));
    setId("playRecording");
    getStyleClass().addAll("accent", "play-recording");
    LocalizedBindings.bind(accessibleTextProperty(), () -> TEXTS.get("play.recording"));
    setOnAction(event -> timeline.play());
    setVisible(false);
    pulses.add(showing -> setVisible(timeline.isStoppedAtStart()));
  }
}
