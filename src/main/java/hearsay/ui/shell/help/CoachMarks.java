package hearsay.ui.shell.help;

import hearsay.base.text.Texts;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.timeline.TimelinePane;
import java.util.List;
import java.util.Optional;
import javafx.application.Platform;
import javafx.event.EventHandler;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.input.DragEvent;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;

/// A one-time hint that introduces the timeline. Any click, key press or file drag dismisses it.
public final class CoachMarks extends Pane {
  private static final Texts HINTS = Texts.of(TimelinePane.class, "hints");

  private static final double GAP = 8;

  private final Label hint = new Label(HINTS.get("rewind"));
  private final EventHandler<InputEvent> dismissHandler = event -> dismiss();
  private final Runnable preLayoutListener = this::checkStale;
  private final Runnable postLayoutListener = this::placeIfStale;

  /// Whether the layout may have changed since the hint was placed. Placing it is too expensive to
  /// repeat on every frame.
  private boolean isStale = true;

  private CoachMarks() {
    hint.getStyleClass().add("coach-mark");
    hint.setCache(true); // avoids blurring the shadow again on every frame
    getChildren().add(hint);
    setId("coachMarks");
    setMouseTransparent(true);
  }

  /// Shows the hint the first time that a detail level other than Lecture is selected.
  public static void onFirstVisit(
      PaneChoice panes, Appearance appearance, Timeline timeline, Pane window) {
    var known = panes.knownProperty();
    appearance
        .levelProperty()
        .subscribe(
            level -> {
              // The hint does not apply to recordings.
              if (level != DetailLevel.LECTURE && !known.get() && !timeline.isRecording()) {
                known.set(true);
                new CoachMarks().show(window);
              }
            });
  }

  private void show(Pane window) {
    window.getChildren().add(this);
    getScene().addPreLayoutPulseListener(preLayoutListener);
    getScene().addPostLayoutPulseListener(postLayoutListener);
    // Ignore the click or key that caused the hint to appear.
    Platform.runLater(() -> listen(true));
  }

  private void listen(boolean isOn) {
    for (var type : List.of(MouseEvent.MOUSE_PRESSED, KeyEvent.KEY_PRESSED, DragEvent.DRAG_OVER)) {
      if (isOn) {
        getScene().addEventFilter(type, dismissHandler);
      } else {
        getScene().removeEventFilter(type, dismissHandler);
      }
    }
  }

  private void dismiss() {
    listen(false);
    getScene().removePreLayoutPulseListener(preLayoutListener);
    getScene().removePostLayoutPulseListener(postLayoutListener);
    ((Pane) getParent()).getChildren().remove(this);
  }

  private void checkStale() {
    isStale |= getScene().getRoot().isNeedsLayout();
  }

  private void placeIfStale() {
    if (isStale) {
      isStale = false;
      place();
    }
  }

  /// Places the hint below the timeline slider, or hides it if there is no free space.
  private void place() {
    var slider = getScene().lookup("#scrubber");
    var spot = Visibility.isShowing(slider) ? freeSpot(bounds(slider)) : Optional.<Bounds>empty();
    hint.setVisible(spot.isPresent());
    spot.ifPresent(free -> hint.relocate(Math.rint(free.getMinX()), Math.rint(free.getMinY())));
  }

  private Optional<Bounds> freeSpot(Bounds slider) {
    var occupied =
        getScene().getRoot().lookupAll("*").stream()
            .filter(part -> part instanceof Control && !part.equals(hint))
            .filter(Visibility::isShowing)
            .map(this::bounds)
            .toList();
    var y = slider.getMaxY() + GAP;
    for (var x = slider.getMaxX() - GAP - hint.getWidth(); x >= GAP; x -= GAP) {
      var spot = new BoundingBox(x, y, hint.getWidth(), hint.getHeight());
      if (spot.getMaxY() <= getHeight() && occupied.stream().noneMatch(spot::intersects)) {
        return Optional.of(spot);
      }
    }
    return Optional.empty();
  }

  private Bounds bounds(Node part) {
    return sceneToLocal(part.localToScene(part.getLayoutBounds()));
  }
}
