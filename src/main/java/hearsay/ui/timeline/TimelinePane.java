package hearsay.ui.timeline;

import hearsay.ui.control.PaneTabs;
import hearsay.ui.control.TimeScaleEvent;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import java.util.function.Function;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;
import javafx.stage.Window;

/// The pane below the stage, with the playback toolbar, the scrubber and the open tab. Without an
/// open tab, the scrubber and the toolbar share one row. JavaFX thread only.
public final class TimelinePane extends Region {
  /// The largest font size of the toolbar and the scrubber before zooming, in pixels. They are for
  /// the presenter, so on a projector they leave the room to the stage.
  private static final double MAX_CONTROL_TEXT = 15;

  /// The width of the toolbar beside the scrubber, and its largest share of the row.
  private static final double BAR_EM = 44;

  private static final double MAX_BAR_SHARE = 0.6;

  private final PaneTabs tabs;
  private final TimeBar bar;
  private final Scrubber scrubber;
  private long shownSecond;
  private double controlText;

  public TimelinePane(
      Timeline timeline,
      Appearance appearance,
      PulseListeners pulses,
      PaneTabs tabs,
      Function<Window, List<MenuItem>> menu) {
    this.tabs = tabs;
    setId("timeline");
    getStyleClass().add("timeline");
    bar = new TimeBar(timeline, tabs.header());
    scrubber = new Scrubber(timeline, appearance, menu);
    scrubber.setViewOrder(-1);
    getChildren().addAll(bar, scrubber, tabs.content());
    addEventHandler(TimeScaleEvent.DRAWN, drawn -> scrubber.follow(drawn.scale()));
    tabs.content().visibleProperty().bind(visibleProperty());
    tabs.content().getChildren().subscribe(() -> scrubber.follow(null));
    pulses.add(this::isVisible, this::onFrame);
    appearance
        .textSize()
        .subscribe(size ->
            fit(Math.min(size.doubleValue(), MAX_CONTROL_TEXT * appearance.scaleProperty().get())));
  }

  private void fit(double textSize) {
    controlText = textSize;
    bar.setStyle("-fx-font-size: " + Math.round(textSize) + "px;");
    scrubber.fit(textSize);
  }

  /// Returns the height without an open tab.
  @Override
  protected double computeMinHeight(double width) {
    return Math.ceil(snappedTopInset() + Math.max(bar.prefHeight(-1), scrubber.prefHeight(-1)));
  }

  @Override
  protected void layoutChildren() {
    var top = snappedTopInset();
    var width = getWidth();
    if (tabs.content().getChildren().isEmpty()) {
      var barWidth = Math.floor(Math.min(BAR_EM * controlText, MAX_BAR_SHARE * width));
      bar.resizeRelocate(0, top, barWidth, getHeight() - top);
      scrubber.resizeRelocate(barWidth, top, width - barWidth, getHeight() - top);
      tabs.content().resize(0, 0);
      return;
    }
    var scrubberTop = top + Math.ceil(bar.prefHeight(-1));
    var tabTop = scrubberTop + scrubber.prefHeight(-1);
    bar.resizeRelocate(0, top, width, scrubberTop - top);
    scrubber.resizeRelocate(0, scrubberTop, width, tabTop - scrubberTop);
    tabs.content().resizeRelocate(0, tabTop, width, Math.max(0, getHeight() - tabTop));
  }

  private void onFrame(ShownMoment showing) {
    if (showing.isLive() && !showing.isJump() && showing.second() == shownSecond) {
      return;
    }
    shownSecond = showing.second();
    bar.onFrame(showing);
    scrubber.onFrame(showing);
  }
}
