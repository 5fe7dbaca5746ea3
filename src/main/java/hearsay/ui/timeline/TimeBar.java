package hearsay.ui.timeline;

import static hearsay.ui.control.MenuItems.item;
import static hearsay.ui.control.MenuItems.menu;

import hearsay.base.text.Texts;
import hearsay.ui.control.FoldingBar;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.model.history.Playback;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;

/// The playback toolbar. The buttons stay in place when the time label becomes wider. Controls that
/// do not fit are moved to an overflow menu. JavaFX thread only.
final class TimeBar extends FoldingBar {
  private static final Texts TEXTS = Texts.of(TimeBar.class);

  private static final PseudoClass PAST = PseudoClass.getPseudoClass("past");
  private static final PseudoClass PAUSED = PseudoClass.getPseudoClass("paused");
  private static final PseudoClass PLAYING = PseudoClass.getPseudoClass("playing");
  private static final List<Double> SPEEDS = List.of(0.25, 1.0, 4.0, Playback.ONE_BY_ONE);

  private final Timeline timeline;
  private final Label clock = new Label();
  private final Button play = new Button();
  private final MenuButton speed = new MenuButton();
  private final BookmarkMenu bookmarks;
  private final Button liveButton = new Button();
  private final Text ruler = new Text();
  private String time = "";
  private String timeAndEvent = "";

  TimeBar(Timeline timeline, HBox tabs) {
    this.timeline = timeline;
    bookmarks = new BookmarkMenu(timeline);
    play.setId("playPast");
    play.setGraphic(FormControls.icon("play-icon"));
    play.setOnAction(_ -> timeline.togglePlaying());
    getStyleClass().add("time-bar");
    clock.setId("clock");
    clock.getStyleClass().add("quiet");
    clock.setMinWidth(USE_PREF_SIZE);
    clock.setMaxWidth(Double.MAX_VALUE);
    clock.widthProperty().addListener(changed -> updateClock());
    clock.fontProperty().addListener(changed -> updateClock());
    HBox.setHgrow(clock, Priority.ALWAYS);
    bindButtons();
    configureMenus();
    var gap = new Region();
    HBox.setHgrow(gap, Priority.SOMETIMES);
    var more = overflowMenu(() -> TEXTS.get("more"));
    more.getStyleClass().add("flat");
    getChildren().addAll(tabs, gap, clock, play, speed, bookmarks, more, liveButton);
    configureOverflow(tabs);
  }

  private void bindButtons() {
    var live = timeline.liveProperty();
    play.disableProperty().bind(live);
    speed.disableProperty().bind(live);
    timeline
        .playingProperty()
        .addListener(
            (property, before, now) -> play.getGraphic().pseudoClassStateChanged(PLAYING, now));
    Tooltips.install(play, () -> TEXTS.get("play.tip"));
    LocalizedBindings.bind(
        play.accessibleTextProperty(),
        () -> TEXTS.get(timeline.playingProperty().get() ? "play.stop" : "play.past"),
        timeline.playingProperty());
    liveButton.setId("livePill");
    liveButton.getStyleClass().add("live-pill");

    var dot = new Region();
    dot.getStyleClass().add("live-dot");
    liveButton.setGraphic(dot);
    liveButton.setOnAction(event -> timeline.backToLive());
    updateLiveButton();
  }

  private void configureMenus() {
    LocalizedBindings.bindAccessibleText(speed);
    speed.setId("speed");
    var chosen = timeline.speedProperty();
    LocalizedBindings.bind(speed.textProperty(), () -> name(chosen.get()), chosen);
    LocalizedBindings.onLanguageChange(speed, () -> speed.getItems().setAll(speedChoices()));
    Tooltips.describe(speed, () -> TEXTS.get("speed.tip"));
  }

  private List<MenuItem> speedChoices() {
    return SPEEDS.stream()
        .map(it -> item(name(it), () -> timeline.speedProperty().set(it)))
        .toList();
  }

  private void configureOverflow(HBox tabs) {
    addFoldable(speed, () -> true, () -> menu(TEXTS.get("speed"), speedChoices()));
    addFoldable(bookmarks, () -> true, bookmarks::asMenu);
    addFoldable(clock, () -> true, () -> item(timeAndEvent, () -> {}));
    addFoldable(play, () -> true, () -> item(TEXTS.get("play"), timeline::togglePlaying));
    addFoldable(liveButton, () -> true, () -> item(liveButton.getText(), timeline::backToLive));
    addFoldable(tabs, () -> true, () -> menu(TEXTS.get("more"), tabChoices(tabs)));
    liveButton.textProperty().addListener(changed -> requestLayout());
  }

  private static List<MenuItem> tabChoices(HBox tabs) {
    return tabs.getChildren().stream()
        .filter(ToggleButton.class::isInstance)
        .map(ToggleButton.class::cast)
        .map(tab ->
            item(tab.getText().isEmpty() ? tab.getAccessibleText() : tab.getText(), tab::fire))
        .toList();
  }

  void onFrame(ShownMoment showing) {
    var isLive = showing.isLive();
    time = timeline.timeText(showing.wallNanos() / 1_000_000);
    var position = showing.snapshot().position();
    timeAndEvent =
        isLive || position == timeline.endProperty().get()
            ? TEXTS.get("clock.live", time, position)
            : TEXTS.get("clock.past", time, position, timeline.endProperty().get());
    clock.setAccessibleText(timeAndEvent);
    liveButton.pseudoClassStateChanged(PAUSED, isLive && showing.snapshot().isPaused());
    updateClock();
    updateLiveButton();
  }

  private void updateClock() {
    ruler.setFont(clock.getFont());
    ruler.setText(timeAndEvent);
    var room = clock.getWidth() - clock.snappedLeftInset() - clock.snappedRightInset();
    clock.setText(Math.ceil(ruler.getLayoutBounds().getWidth()) < room ? timeAndEvent : time);
  }

  private void updateLiveButton() {
    var isLive = timeline.isLive();
    var words = liveText(isLive);
    if (!words.equals(liveButton.getText())) {
      liveButton.setText(words);
      liveButton.setAccessibleText(
          isLive ? TEXTS.get("live.shown") : TEXTS.get("past.shown", words));
    }
    liveButton.pseudoClassStateChanged(PAST, !isLive);
  }

  private String liveText(boolean isLive) {
    return TEXTS.get(isLive ? "live" : timeline.isRecording() ? "live.end" : "live.back");
  }

  private static String name(double speed) {
    if (speed == Playback.ONE_BY_ONE) {
      return TEXTS.get("speed.changes");
    }
    return TEXTS.get("speed.factor", speed);
  }
}
