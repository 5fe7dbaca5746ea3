package hearsay.ui.timeline;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.Tooltips;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.recording.Recordings;
import javafx.beans.value.ObservableBooleanValue;
import javafx.beans.value.ObservableDoubleValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The banner shown below the stage while it displays a past state or a recording. Only the name of
/// a recording is ever cut short. JavaFX thread only.
public final class HistoryBanner extends HBox {
  private static final Texts TEXTS = Texts.of(HistoryBanner.class);

  /// The share of the available width that the banner may take. The rest is left for the steps.
  private static final double MAX_WIDTH_FRACTION = 0.35;

  private static final String BEFORE_DATE = " · ";

  private final Recordings recordings;
  private final Timeline timeline;
  private final ObservableDoubleValue room;
  private final ObservableBooleanValue isForClass;
  private final Label label = new Label();
  private final Button leave = new Button();
  private String wholeText = "";

  /// @param room the width that the banner shares with the steps
  /// @param isForClass whether a class is watching, to which the banner only names a recording
  public HistoryBanner(
      Timeline timeline,
      PulseListeners pulses,
      Recordings recordings,
      ObservableDoubleValue room,
      ObservableBooleanValue isForClass) {
    this.isForClass = isForClass;
    this.room = room;
    this.recordings = recordings;
    this.timeline = timeline;
    setId("pastBanner");
    getStyleClass().add("past-banner");
    setMinSize(USE_PREF_SIZE, USE_PREF_SIZE);
    setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    var icon = FormControls.icon("past-icon");
    label.setId("pastWords");
    leave.setId("leavePast");
    leave.setMinWidth(USE_PREF_SIZE);
    leave.getStyleClass().addAll("flat", "link");
    leave.setOnAction(event -> leave());
    getChildren().addAll(icon, label, leave);
    setVisible(false);
    managedProperty().bind(visibleProperty());
    room.subscribe((_, _) -> fit());
    label.fontProperty().subscribe((_, _) -> wholeText = ""); // fit again in the next frame
    pulses.add(this::onFrame);
  }

  @Override
  protected double computePrefWidth(double height) {
    var wanted = super.computePrefWidth(height);
    return timeline.isRecording() ? Math.min(wanted, MAX_WIDTH_FRACTION * room.get()) : wanted;
  }

  private void onFrame(ShownMoment showing) {
    setVisible(!showing.isLive() && (timeline.isRecording() || !isForClass.get()));
    if (!isVisible()) {
      return;
    }
    var text = text(showing);
    if (!text.equals(wholeText)) {
      wholeText = text;
      // A long recording name may be truncated.
      var tip = Tooltips.create();
      tip.setText(text);
      label.setTooltip(timeline.isRecording() ? tip : null);
      fit();
    }
  }

  private void fit() {
    var name = TEXTS.get(timeline.isRecording() ? "past.close" : "live.back");
    leave.setAccessibleText(name);
    leave.setText(name);
    label.setText(wholeText);
    applyCss();
    if (isTruncated()) {
      leave.setText("×");
    }
    if (isTruncated() && wholeText.contains(BEFORE_DATE)) {
      label.setText(wholeText.substring(0, wholeText.lastIndexOf(BEFORE_DATE)));
    }
    requestLayout();
  }

  private boolean isTruncated() {
    return super.computePrefWidth(-1) > MAX_WIDTH_FRACTION * room.get();
  }

  private String text(ShownMoment showing) {
    if (timeline.isRecording()) {
      return TEXTS.get("past.recording", recordings.recordingProperty().get());
    }
    return TEXTS.get("past.at", timeline.timeText(showing.wallNanos() / 1_000_000));
  }

  private void leave() {
    if (timeline.isRecording()) {
      recordings.close();
    } else {
      timeline.backToLive();
    }
  }
}
