package hearsay.ui.shell.help;

import hearsay.base.text.Texts;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.PaneChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.event.EventHandler;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.input.DragEvent;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;

/// One-time hints that introduce the toolbar, inspector and timeline. Any click, key press or file
/// drag dismisses the hints.
public final class CoachMarks extends Pane {
  private static final Texts TEXTS = Texts.of(CoachMarks.class);

  private static final double GAP = 8;

  /// The IDs of the non-button controls that hints must not cover.
  private static final Set<String> KEPT_FREE =
      Set.of("pill", "storyWords", "storyMore", "scrubber");

  private final Label bar = mark(TEXTS.get("coach.bar"));
  private final Label inspector = mark(TEXTS.get("coach.inspector"));
  private final Label timeline = mark(TEXTS.get("coach.timeline"));
  private final EventHandler<InputEvent> dismissHandler = event -> dismiss();
  private final Runnable preLayoutListener = this::checkStale;
  private final Runnable postLayoutListener = this::placeIfStale;

  /// Whether the layout may have changed since the hints were placed. Placing them is too expensive
  /// to repeat on every frame.
  private boolean isStale = true;

  private final List<Bounds> occupied = new ArrayList<>();

  private CoachMarks() {
    getChildren().addAll(bar, inspector, timeline);
    setId("coachMarks");
    setMouseTransparent(true);
  }

  /// Shows the hints the first time that a detail level other than Lecture is selected.
  public static void onFirstVisit(
      PaneChoice panes, Appearance appearance, Timeline timeline, Pane window) {
    var known = panes.knownProperty();
    appearance
        .levelProperty()
        .subscribe(
            level -> {
              // Some hints do not apply to recordings.
              if (level != DetailLevel.LECTURE && !known.get() && !timeline.isRecording()) {
                known.set(true);
                new CoachMarks().show(window);
              }
            });
  }

  private static Label mark(String text) {
    var mark = new Label(text);
    mark.getStyleClass().add("coach-mark");
    mark.setCache(true); // avoids blurring the shadow again on every frame
    return mark;
  }

  private void show(Pane window) {
    window.getChildren().add(this);
    getScene().addPreLayoutPulseListener(preLayoutListener);
    getScene().addPostLayoutPulseListener(postLayoutListener);
    // Ignore the click or key that caused the hints to appear.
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

  /// Places each hint near its target, without covering a control or another hint.
  private void place() {
    occupied.clear();
    getScene().getRoot().lookupAll("*").stream()
        .filter(part -> part instanceof ButtonBase || KEPT_FREE.contains("" + part.getId()))
        // Ignore the nodes of a large cluster, which would push the hint far from its target.
        .filter(part -> !part.getStyleClass().contains("disc"))
        .filter(Visibility::isShowing)
        .map(this::bounds)
        .forEach(occupied::add);
    // The button may be in the overflow menu, and a preset may hide both.
    var rule =
        Stream.of("#rule", "#more", "#level")
            .map(getScene()::lookup)
            .filter(Objects::nonNull)
            .findFirst()
            .map(this::bounds)
            .orElseThrow();
    place(bar, rule.getMinX(), rule.getMaxY() + GAP, GAP);
    beside(inspector, "#rightPane", 0);
    beside(
        timeline,
        "#scrubber",
        getScene().lookup("#timeline .pane-tabs").getBoundsInParent().getMaxX());
  }

  private void beside(Label mark, String id, double indent) {
    var pane = getScene().lookup(id);
    mark.setVisible(Visibility.isShowing(pane));
    if (mark.isVisible()) {
      var place = bounds(pane);
      var x = place.getMinX() + GAP + indent;
      place(mark, x, place.getMaxY() - mark.getHeight() - GAP, -GAP);
    }
  }

  private Bounds bounds(Node part) {
    return sceneToLocal(part.localToScene(part.getLayoutBounds()));
  }

  /// Moves the hint vertically in increments of `step` until it reaches free space.
  private void place(Label mark, double x, double y, double step) {
    var left = Math.clamp(x, 0, Math.max(0, getWidth() - mark.getWidth()));
    var place = new BoundingBox(left, y, mark.getWidth(), mark.getHeight());
    while (occupied.stream().anyMatch(place::intersects) && place.getMinY() > 0) {
      place = new BoundingBox(left, place.getMinY() + step, mark.getWidth(), mark.getHeight());
    }
    occupied.add(place);
    mark.relocate((double) Math.round(left), (double) Math.round(place.getMinY()));
  }
}
