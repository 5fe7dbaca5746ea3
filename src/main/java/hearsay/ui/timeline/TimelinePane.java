package hearsay.ui.timeline;

import hearsay.ui.control.PaneTabs;
import hearsay.ui.control.TimeScaleEvent;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import java.util.function.Function;
import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/// The pane that contains the playback toolbar, the scrubber and the selected tab. It is shown
/// below the graph. JavaFX thread only.
public final class TimelinePane extends VBox {
  /// The height in pixels below which the tab's content is hidden.
  private static final double MIN_TAB_HEIGHT = 60;

  private static final PseudoClass COLLAPSED = PseudoClass.getPseudoClass("collapsed");

  private final PaneTabs tabs;
  private final TimeBar bar;
  private final Scrubber scrubber;
  private long shownSecond;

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
    Visibility.set(tabs.content(), false);
    setVgrow(tabs.content(), Priority.ALWAYS);
    scrubber.setViewOrder(-1);
    getChildren().addAll(bar, scrubber, tabs.content());
    addEventHandler(TimeScaleEvent.DRAWN, drawn -> scrubber.follow(drawn.scale()));
    tabs.content().getChildren().subscribe(() -> scrubber.follow(null));
    pulses.add(this::isVisible, this::onFrame);
    heightProperty().addListener(changed -> showTab());
    visibleProperty().addListener(changed -> showTab());
  }

  /// Scales the pane to match the given base font size, in pixels.
  public void fit(double textSize) {
    scrubber.fit(textSize);
    requestLayout();
  }

  /// Returns the height needed for the toolbar and the scrubber, without the selected tab.
  @Override
  protected double computeMinHeight(double width) {
    var insets = getInsets();
    return Math.ceil(
        insets.getTop() + insets.getBottom() + bar.prefHeight(-1) + scrubber.prefHeight(-1));
  }

  private void showTab() {
    var room = getHeight() - minHeight(-1);
    var isShown = isVisible() && room >= MIN_TAB_HEIGHT;
    pseudoClassStateChanged(COLLAPSED, !isShown);
    if (isShown != tabs.content().isVisible()) {
      Visibility.set(tabs.content(), isShown);
      // Deferred, because layout requests made during a layout pass are ignored.
      Platform.runLater(this::requestLayout);
    }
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
