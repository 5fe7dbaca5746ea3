package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.shell.help.Overlays;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import javafx.util.Duration;

/// The menus, the toolbar and the steps while presenting. They appear when the pointer reaches the
/// top or bottom edge, or with F10. They lie over the bottom of the window, where they cover no
/// words and move no card. JavaFX thread only.
public final class EdgeControls {
  private static final Texts TEXTS = Texts.of(EdgeControls.class);
  private static final double EDGE_PIXELS = 12;

  /// Long enough to cross the stage between the controls and the message bar.
  private static final Duration LINGER = Duration.seconds(1.5);

  private final BorderPane room;
  private final StackPane window;
  private final Node header;
  private final Node steps;
  private final HBox stepsRow;
  private final Overlays overlays;
  private final BooleanProperty shown;
  private final BooleanProperty isPointerMoving = new SimpleBooleanProperty();
  private final VBox controls = new VBox();
  private final PauseTransition hiding = new PauseTransition(LINGER);
  private final PauseTransition resting = new PauseTransition(LINGER);
  private final Node footer;
  private boolean isPointedAt;

  /// Creates the controls when the user first presents.
  ///
  /// @param room has the menus and the toolbar at its top, and is the first child of a [StackPane]
  /// @param stepsRow has the steps as its first child
  public static void install(LabViewModel lab, BorderPane room, HBox stepsRow, Overlays overlays) {
    var isUnused = new SimpleBooleanProperty(true);
    lab.appearance()
        .presenting()
        .subscribe(isOn -> {
          if (isOn && isUnused.get()) {
            isUnused.set(false);
            var created = new EdgeControls(lab, room, stepsRow, overlays);
            lab.appearance().presenting().subscribe(created::arrange);
          }
        });
  }

  private EdgeControls(LabViewModel lab, BorderPane room, HBox stepsRow, Overlays overlays) {
    this.room = room;
    this.stepsRow = stepsRow;
    this.overlays = overlays;
    header = room.getTop();
    steps = stepsRow.getChildren().getFirst();
    shown = lab.appearance().controlsShownProperty();
    footer = footer(lab);
    controls.setId("edgeControls");
    controls.setMaxHeight(Region.USE_PREF_SIZE);
    controls.setMinWidth(0);
    controls.visibleProperty().bind(shown.and(room.visibleProperty()));
    StackPane.setAlignment(controls, Pos.BOTTOM_CENTER);
    window = (StackPane) room.getParent();
    window.addEventFilter(MouseEvent.MOUSE_MOVED, this::pointed);
    window.addEventFilter(MouseEvent.MOUSE_PRESSED, this::pointed);
    window.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> isPointedAt = false);
    window.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
    hiding.setOnFinished(_ -> setShown(shown.get() && (isPointedAt || isInUse())));
    resting.setOnFinished(_ -> isPointerMoving.set(false));
  }

  /// Returns what stands in the place of the steps: the way to the controls, and the scene's title.
  private Node footer(LabViewModel lab) {
    var hint = new Label();
    hint.setId("controlsHint");
    hint.setMinWidth(Region.USE_PREF_SIZE);
    var notices = lab.notices().shown();
    LocalizedBindings.bind(
        hint.textProperty(),
        () ->
            isPointerMoving.get()
                ? TEXTS.get("present.hint")
                : notices.stream().allMatch(it -> it.isInfo()) ? "" : TEXTS.get("present.notice"),
        isPointerMoving,
        notices);
    var title = new Label();
    title.setId("sceneFooter");
    title.setMaxWidth(Double.MAX_VALUE);
    var scenes = lab.steps().scenesProperty();
    var presentation = lab.presentation().property();
    LocalizedBindings.bind(
        title.textProperty(),
        () ->
            presentation.get().isInStory() && scenes.get().isShown() ? scenes.get().heading() : "",
        scenes,
        presentation);
    var row = new HBox(hint, title);
    row.getStyleClass().add("scene-footer");
    row.styleProperty().bind(steps.styleProperty());
    Stream.of(title, row).forEach(it -> HBox.setHgrow(it, Priority.ALWAYS));
    return row;
  }

  private void arrange(boolean isPresenting) {
    isPointedAt = false;
    setShown(false);
    controls.getChildren().clear();
    // JavaFX's renderer keeps the old children of an invisible parent, and then fails to redraw
    // them
    // in their new place.
    window.getChildren().remove(controls);
    room.setTop(isPresenting ? null : header);
    stepsRow.getChildren().set(0, isPresenting ? footer : steps);
    if (isPresenting) {
      controls.getChildren().addAll(steps, header);
      window.getChildren().add(1, controls);
    }
  }

  private void pointed(MouseEvent event) {
    if (controls.getChildren().isEmpty()) {
      return;
    }
    isPointerMoving.set(true);
    resting.playFromStart();
    isPointedAt =
        Math.min(event.getY(), room.getHeight() - event.getY()) < EDGE_PIXELS
            || (shown.get() && isControl((Node) event.getTarget()));
    if (isPointedAt || event.getEventType() == MouseEvent.MOUSE_PRESSED) {
      setShown(isPointedAt);
    }
  }

  private boolean isControl(Node target) {
    return Stream.iterate(target, Objects::nonNull, Node::getParent)
        .anyMatch(it -> it.equals(controls) || it.getStyleClass().contains("status-bar"));
  }

  private void pressed(KeyEvent key) {
    if (key.getCode() == KeyCode.F10 && !key.isShiftDown() && !controls.getChildren().isEmpty()) {
      setShown(true);
    }
  }

  /// Whether a menu is open, or the keyboard is on a control. After F10, a menu counts as hovered.
  private boolean isInUse() {
    return overlays.partitionShownProperty().get()
        || Window.getWindows().stream().anyMatch(ContextMenu.class::isInstance)
        || (controls.isFocusWithin() && room.getScene().getFocusOwner().isFocusVisible())
        || (!header.isHover() && header.lookupAll(".menu-button").stream().anyMatch(Node::isHover));
  }

  private void setShown(boolean isShown) {
    shown.set(isShown);
    hiding.stop();
    if (isShown && Visibility.isInOpenWindow(room)) {
      hiding.play();
    }
  }
}
