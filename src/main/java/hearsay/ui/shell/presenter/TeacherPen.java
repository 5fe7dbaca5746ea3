package hearsay.ui.shell.presenter;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.css.PseudoClass;
import javafx.event.EventHandler;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// The presenter's drawing pen and the ring that highlights the mouse pointer. Each is part of the
/// scene only while it is in use. Use this class only on the JavaFX application thread.
public final class TeacherPen {
  private static final Texts TEXTS = Texts.of(TeacherPen.class);
  private static final PseudoClass TAKEN = PseudoClass.getPseudoClass("taken");

  private static final List<String> COLOURS = List.of("ink-warm", "ink-cool", "ink-plain");

  private final BooleanProperty writing = new SimpleBooleanProperty();
  private final BooleanProperty pointing = new SimpleBooleanProperty();
  private final List<Button> colours = new ArrayList<>();
  private final EventHandler<MouseEvent> follower = this::follow;
  private final Region ring = new Region();
  private final InkLayer ink = new InkLayer();
  private int colour;

  public void install(Scene scene) {
    var window = (Pane) scene.getRoot();
    writing.subscribe(isWriting -> show(window, isWriting));
    ring.getStyleClass().add("pointer-ring");
    ring.setId("pointerRing");
    ring.setManaged(false);
    ring.setMouseTransparent(true);
    pointing.addListener((property, before, now) -> showPointer(scene, window, now));
  }

  /// Whether the pen captures the mouse. Strokes remain until [#wipe] is called.
  public BooleanProperty writingProperty() {
    return writing;
  }

  /// Whether a large ring follows the mouse.
  public BooleanProperty pointingProperty() {
    return pointing;
  }

  public void toggle() {
    writing.set(!writing.get());
  }

  public void togglePointer() {
    pointing.set(!pointing.get());
  }

  public void changeColour() {
    selectColour((colour + 1) % COLOURS.size());
  }

  /// Removes the last stroke if the pen is active. Returns whether it has removed one.
  public boolean undo() {
    boolean hasStroke = writing.get() && !ink.isEmpty();
    if (hasStroke) {
      ink.undo();
    }
    return hasStroke;
  }

  /// Turns off the pen and pointer and erases all strokes. Returns whether anything changed.
  public boolean wipe() {
    var wasUsed = writing.get() || pointing.get() || !ink.isEmpty();
    ink.getChildren().clear();
    writing.set(false);
    pointing.set(false);
    detachIfEmpty();
    return wasUsed;
  }

  private void show(Pane window, boolean isWriting) {
    ink.setMouseTransparent(!isWriting);
    if (!isWriting) {
      window.getChildren().removeIf(node -> "penCase".equals(node.getId()));
      detachIfEmpty();
      return;
    }
    if (ink.getParent() == null) {
      window.getChildren().add(ink);
    }
    window.getChildren().add(toolbar());
    selectColour(colour);
    ring.toFront();
  }

  private void detachIfEmpty() {
    if (ink.isEmpty() && ink.getParent() instanceof Pane window) {
      window.getChildren().remove(ink);
    }
  }

  /// Creates the pen toolbar, which covers the main toolbar while the pen is active.
  private Node toolbar() {
    colours.clear();
    for (var each : COLOURS) {
      var dot = new Region();
      dot.getStyleClass().addAll("ink-dot", each);
      var number = colours.size();
      var button = new Button("", dot);
      button.setId(each);
      button.setOnAction(event -> selectColour(number));
      LocalizedBindings.bind(button.accessibleTextProperty(), () -> TEXTS.get("pen." + each));
      colours.add(button);
    }
    var all = new HBox();
    all.getChildren().addAll(colours);
    all.getChildren()
        .addAll(
            button("penUndo", ink::undo),
            button("penDown", this::toggle),
            button("penWipe", this::wipe));
    all.setId("penCase");
    all.getStyleClass().addAll("panel", "pen-case");
    all.setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
    StackPane.setAlignment(all, Pos.TOP_CENTER);
    return all;
  }

  private static Button button(String id, Runnable action) {
    return FormControls.button(() -> TEXTS.get("pen." + id), id, action);
  }

  private void selectColour(int wanted) {
    colour = wanted;
    ink.setColour(COLOURS.get(wanted));
    for (var button : colours) {
      button.pseudoClassStateChanged(TAKEN, colours.indexOf(button) == wanted);
    }
  }

  private void showPointer(Scene scene, Pane window, boolean isOn) {
    if (isOn) {
      scene.addEventFilter(MouseEvent.ANY, follower);
      ring.setVisible(false); // until the mouse position is known
      window.getChildren().add(ring);
    } else {
      scene.removeEventFilter(MouseEvent.ANY, follower);
      window.getChildren().remove(ring);
    }
  }

  private void follow(MouseEvent event) {
    ring.autosize();
    ring.relocate(
        Math.rint(event.getSceneX() - ring.getWidth() / 2),
        Math.rint(event.getSceneY() - ring.getHeight() / 2));
    ring.setVisible(true);
  }
}
