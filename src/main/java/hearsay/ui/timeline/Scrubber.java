package hearsay.ui.timeline;

import static hearsay.ui.control.MenuItems.item;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.text.EventText;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MouseClicks;
import hearsay.ui.control.TimeScaleEvent;
import hearsay.ui.draw.Palette;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.Appearance;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.collections.ListChangeListener;
import javafx.scene.AccessibleRole;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// The timeline slider, which shows event markers and a draggable playhead on a wall-clock axis.
/// The slider repaints only when its content moves by at least one pixel. JavaFX thread only.
final class Scrubber extends Region {
  private static final Texts TEXTS = Texts.of(Scrubber.class);

  private static final double MARGIN = 14;

  private static final double LABEL_SCALE = 0.82;

  /// How close the mouse pointer must be to a bookmark flag to hit it, in pixels.
  private static final double FLAG_REACH = 5;

  /// The width at which the hover hint wraps.
  private static final double HINT_EM = 50;

  private final Appearance appearance;
  private final Timeline timeline;
  private final Canvas canvas = new Canvas();
  private final Label hint = new Label();
  private final ScrubberMarks marks = new ScrubberMarks();
  private final ContextMenu menu = new ContextMenu();
  private ScrubberAxis axis = ScrubberAxis.of(0, 1, 1, 0, 1);
  private TimeScaleEvent.@Nullable Scale chartScale;
  private long beginMillis;
  private long endMillis;
  private long shownMillis;
  private String painted = "";
  private double em = 12;
  private boolean isGrabbed;

  Scrubber(Timeline timeline, Appearance appearance, Function<Window, List<MenuItem>> menuItems) {
    this.appearance = appearance;
    this.timeline = timeline;
    setId("scrubber");
    getStyleClass().add("scrubber");
    hint.setId("scrubberHint");
    hint.getStyleClass().add("scrubber-hint");
    hint.setWrapText(true);
    hint.setManaged(false);
    hint.setVisible(false);
    hint.setMouseTransparent(true);
    // The hint extends the bounds over other controls, so only the canvas takes mouse events.
    setPickOnBounds(false);
    getChildren().addAll(canvas, hint);
    setFocusTraversable(true);
    setAccessibleRole(AccessibleRole.SLIDER);
    LocalizedBindings.bind(accessibleHelpProperty(), () -> TEXTS.get("scrubber.help"));
    addEventHandler(MouseEvent.MOUSE_PRESSED, this::grab);
    addEventHandler(MouseEvent.MOUSE_DRAGGED, this::drag);
    addEventHandler(MouseEvent.MOUSE_RELEASED, event -> isGrabbed = false);
    addEventHandler(MouseEvent.MOUSE_MOVED, this::hover);
    addEventHandler(MouseEvent.MOUSE_EXITED, event -> hint.setVisible(false));
    addEventHandler(KeyEvent.KEY_PRESSED, this::step);
    setOnContextMenuRequested(event -> showMenu(event, menuItems));
    focusedProperty().addListener(changed -> repaint());
    appearance.darkProperty().addListener(changed -> repaint());
    timeline.bookmarks().addListener((ListChangeListener<Bookmark>) changed -> repaint());
  }

  /// Scales the scrubber to match the given base font size, in pixels.
  void fit(double textSize) {
    em = Math.rint(textSize * LABEL_SCALE);
    repaint();
    requestLayout();
  }

  @Override
  protected double computeMinHeight(double width) {
    return computePrefHeight(width);
  }

  @Override
  protected double computePrefHeight(double width) {
    return Math.ceil(em * ScrubberPainter.HEIGHT_EM);
  }

  @Override
  protected void layoutChildren() {
    canvas.setWidth(getWidth());
    canvas.setHeight(getHeight());
    repaint();
  }

  void onFrame(ShownMoment showing) {
    if (marks.read(timeline.journal())) {
      painted = "";
    }
    beginMillis = millis(timeline.beginProperty().get());
    endMillis =
        showing.isLive()
            ? showing.wallNanos() / 1_000_000
            : Math.max(beginMillis, millis(timeline.endProperty().get() - 1));
    shownMillis =
        showing.isLive()
            ? endMillis
            : Math.clamp(showing.wallNanos() / 1_000_000, beginMillis, endMillis);
    setAccessibleText(TEXTS.get("scrubber.at", timeline.timeText(shownMillis)));
    paint();
  }

  /// Aligns the scrubber with a chart's time axis, or uses the default axis if `scale` is null.
  void follow(TimeScaleEvent.@Nullable Scale scale) {
    chartScale = scale;
    if (scale != null && timeline.isLive()) {
      endMillis = scale.toMillis();
      shownMillis = endMillis;
    }
    repaint();
  }

  private long millis(long position) {
    var entries = timeline.journal().read(position, 1);
    return entries.isEmpty() ? endMillis : entries.getFirst().wallMillis();
  }

  private void repaint() {
    painted = "";
    paint();
  }

  private void paint() {
    axis =
        chartScale != null
            ? new ScrubberAxis(
                chartScale.fromMillis(),
                chartScale.toMillis(),
                sceneToLocal(chartScale.left(), 0).getX(),
                chartScale.width())
            : ScrubberAxis.of(
                beginMillis,
                endMillis,
                timeline.isRecording() ? 1 : ScrubberAxis.MIN_SPAN_MILLIS,
                MARGIN,
                getWidth() - 2 * MARGIN);
    // The chart may lag slightly.
    endMillis = Math.min(endMillis, axis.toMillis());
    shownMillis = Math.min(shownMillis, endMillis);
    var now =
        "%d %d %.0f %.0f %.0f %s"
            .formatted(
                axis.fromMillis(),
                axis.toMillis(),
                axis.x(beginMillis),
                axis.x(endMillis),
                axis.x(shownMillis),
                timeline.isLive());
    if (now.equals(painted) || getWidth() <= 0) {
      return;
    }
    painted = now;
    var colors = Palette.of(appearance.darkProperty().get());
    var painter = new ScrubberPainter(canvas.getGraphicsContext2D(), colors, axis, em);
    painter.clear(getWidth(), getHeight());
    painter.bands(marks.bands(), endMillis);
    painter.track(beginMillis, endMillis, shownMillis, timeline.isLive());
    painter.marks(marks.marks());
    painter.labels(timeline.originMillis(), timeline::timeText);
    painter.flags(timeline.bookmarks(), this::flagMillis);
    painter.playhead(shownMillis, timeline.isLive());
    if (isFocused()) {
      painter.focus(getWidth(), getHeight());
    }
  }

  private void grab(MouseEvent event) {
    menu.hide(); // auto-hide reacts only to clicks outside the owner
    isGrabbed = MouseClicks.isPrimary(event);
    requestFocus();
    drag(event);
  }

  private void drag(MouseEvent event) {
    if (isGrabbed) {
      seek(event.getX());
      hover(event);
      event.consume();
    }
  }

  private void showMenu(ContextMenuEvent event, Function<Window, List<MenuItem>> items) {
    if (!event.isKeyboardTrigger()) {
      seek(event.getX());
    }
    menu.getItems().setAll(items.apply(getScene().getWindow()));
    menu.getItems().add(item(TEXTS.get("bookmark.add"), timeline::editBookmark));
    menu.show(this, event.getScreenX(), event.getScreenY());
    event.consume();
  }

  private void seek(double x) {
    timeline.seek(
        bookmarkAt(x).map(Bookmark::position).orElseGet(() -> timeline.positionAt(axis.millis(x))));
  }

  private Optional<Bookmark> bookmarkAt(double x) {
    return timeline.bookmarks().stream()
        .filter(mark -> Math.abs(x - axis.x(flagMillis(mark.position()))) <= FLAG_REACH)
        .findFirst();
  }

  /// Returns the timestamp of the event just before a journal position, in epoch milliseconds.
  private long flagMillis(long position) {
    return millis(Math.max(position - 1, 0));
  }

  private void hover(MouseEvent event) {
    var at = axis.millis(event.getX());
    var entries = timeline.journal().read(Math.max(0, timeline.positionAt(at) - 1), 1);
    hint.setVisible(!entries.isEmpty());
    if (!entries.isEmpty()) {
      var entry = entries.getFirst();
      var words =
          bookmarkAt(event.getX())
              .map(mark -> Direction.isolated(mark.text()))
              .orElseGet(() -> EventText.line(entry, timeline.journal()::latest));
      hint.setText(
          timeline.timeText(at) + " · " + timeline.times().compactedMessage(at).orElse(words));
      var width = Math.min(hint.prefWidth(-1), Math.min(HINT_EM * em, getWidth()));
      hint.resize(width, hint.prefHeight(width));
      var room = Math.max(0, getWidth() - hint.getWidth());
      var x = Math.clamp(event.getX() - hint.getWidth() / 2, 0, room);
      // Prefer the space below the track, so that the tabs and buttons stay visible.
      var below = ScrubberPainter.LABELS_EM * em;
      var isInside = localToScene(0, below + hint.getHeight()).getY() <= getScene().getHeight();
      hint.relocate(x, isInside ? below : -hint.getHeight() - 2);
      hint.toFront();
    }
  }

  private void step(KeyEvent event) {
    switch (event.getCode()) {
      case LEFT -> timeline.nudge(false);
      case RIGHT -> timeline.nudge(true);
      default -> {
        return;
      }
    }
    event.consume();
  }
}
