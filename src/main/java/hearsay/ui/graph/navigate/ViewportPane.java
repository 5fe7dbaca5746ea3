package hearsay.ui.graph.navigate;

import hearsay.base.text.Texts;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.Camera;
import java.util.function.Supplier;
import javafx.event.Event;
import javafx.scene.control.Button;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;

/// The zoom buttons at the bottom right of the graph. They are hidden while a small cluster is
/// fully visible.
public final class ViewportPane extends Pane {
  private static final Texts TEXTS = Texts.of(ViewportPane.class);

  /// The minimum node count at which the buttons are always shown.
  private static final int MANY = 30;

  /// The minimum button height, in pixels. It is large enough for touch and must match the style
  /// sheet.
  private static final double HEIGHT = 26;

  private static final double HEIGHT_EMS = 1.625;

  private static final double GAP = 8;
  private static final double STEP = 1.6;

  private final Camera camera;
  private final Button zoomOut;
  private final Button all;
  private final HBox tools = new HBox();

  public ViewportPane(Camera camera) {
    this.camera = camera;
    zoomOut = button("farther", "graphFarther", () -> camera.zoom(1 / STEP));
    var zoomIn = button("nearer", "graphNearer", () -> camera.zoom(STEP));
    all = button("all", "graphAll", camera::showAll);
    tools.getStyleClass().add("graph-tools");
    tools.setManaged(false);
    tools.getChildren().addAll(zoomOut, zoomIn, all);
    tools.addEventHandler(MouseEvent.ANY, Event::consume);
    setManaged(false);
    setPickOnBounds(false);
    getChildren().add(tools);
    Visibility.detachWhileHidden(getChildren());
  }

  private static Button button(String name, String id, Runnable action) {
    var button = new Button("", FormControls.icon(name + "-icon"));
    button.setId(id);
    button.setOnAction(any -> action.run());
    Supplier<String> text = () -> TEXTS.get("sight." + name);
    LocalizedBindings.bind(button.accessibleTextProperty(), text);
    Tooltips.install(button, text);
    return button;
  }

  /// Reserves a row of `free` for the buttons, if needed, and returns the remaining area for cards.
  public static Box reserveSpace(Box area, Box free, int nodes, double em) {
    var height = Math.max(HEIGHT, HEIGHT_EMS * em);
    return nodes < MANY
        ? free
        : new Box(
            area.x(),
            area.y(),
            area.width(),
            Math.max(1, Math.min(free.height(), area.height() - height - GAP / 2)));
  }

  public void show(int nodes, Box area) {
    var isZoomed = !camera.viewport().showsAll();
    var isLarge = isZoomed || nodes >= MANY;
    Visibility.set(zoomOut, isZoomed);
    Visibility.set(all, isZoomed);
    tools.setVisible(isLarge);
    var bottom = area.bottom() - GAP / 2;
    if (tools.isVisible()) {
      tools.applyCss();
      tools.autosize();
      tools.relocate(area.right() - GAP - tools.getWidth(), bottom - tools.getHeight());
    }
  }

  /// The bounds of the buttons, which labels must not cover; empty while hidden.
  public Box taken() {
    return tools.isVisible()
        ? new Box(tools.getLayoutX(), tools.getLayoutY(), tools.getWidth(), tools.getHeight())
        : new Box(0, 0, 0, 0);
  }
}
