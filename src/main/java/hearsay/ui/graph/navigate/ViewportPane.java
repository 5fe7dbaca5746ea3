package hearsay.ui.graph.navigate;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.Camera;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.event.Event;
import javafx.scene.control.Button;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;

/// The navigation controls at the bottom right of the graph: minimap, zoom buttons and node search.
/// The controls are hidden while a small cluster is fully visible.
public final class ViewportPane extends Pane {
  private static final Texts TEXTS = Texts.of(ViewportPane.class);

  /// The minimum node count at which the navigation controls are always shown.
  static final int MANY = 30;

  /// The minimum button height, in pixels. It is large enough for touch and must match the style
  /// sheet.
  static final double HEIGHT = 26;

  private static final double HEIGHT_EMS = 1.625;

  private static final double GAP = 8;
  private static final double STEP = 1.6;

  private final SelectionState selectionState;
  private final Camera camera;
  private final Minimap minimap;
  private final NodeSearch search;
  private final Button find = button("find", "graphFind", this::search);
  private final Button zoomOut;
  private final Button zoomIn;
  private final Button all;

  /// The toolbar, which stays right-aligned when the search result text widens it.
  private final HBox tools =
      new HBox() {
        @Override
        protected void layoutChildren() {
          var right = getLayoutX() + getWidth();
          autosize();
          setLayoutX(right - getWidth());
          super.layoutChildren();
        }
      };

  /// Creates the controls. `focusNode` focuses the named node, or the graph if the name is empty.
  public ViewportPane(
      ObservableValue<ClusterSnapshot> snapshots,
      SelectionState selectionState,
      Appearance appearance,
      Camera camera,
      Consumer<String> focusNode) {
    this.selectionState = selectionState;
    this.camera = camera;
    minimap = new Minimap(camera);
    search = new NodeSearch(snapshots, selectionState, appearance, camera, focusNode);
    zoomOut = button("farther", "graphFarther", () -> camera.zoom(1 / STEP));
    zoomIn = button("nearer", "graphNearer", () -> camera.zoom(STEP));
    all = button("all", "graphAll", camera::showAll);
    tools.getStyleClass().add("graph-tools");
    tools.setManaged(false);
    tools.getChildren().addAll(search, find, zoomOut, zoomIn, all);
    tools.addEventHandler(MouseEvent.ANY, Event::consume);
    setManaged(false);
    setPickOnBounds(false);
    getChildren().addAll(search.ring(), minimap, tools);
    Visibility.detachWhileHidden(getChildren());
    Visibility.bind(search, search.openProperty());
  }

  private static Button button(String name, String id, Runnable action) {
    var button = new Button("", FormControls.icon(name + "-icon"));
    button.setId(id);
    button.setOnAction(any -> action.run());
    Supplier<String> text =
        () ->
            TEXTS.get(
                "sight." + name,
                OperatingSystem.MAC.isCurrent() ? "⌘" : TEXTS.get("sight.control") + "+");
    LocalizedBindings.bind(button.accessibleTextProperty(), text);
    Tooltips.install(button, text);
    return button;
  }

  public void search() {
    tools.setVisible(true);
    search.open();
  }

  public ReadOnlyBooleanProperty searchingProperty() {
    return search.openProperty();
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

  public void show(
      ClusterSnapshot snapshot,
      CardPlan seen,
      CardPlan whole,
      Box area,
      Palette palette,
      double scale) {
    var isZoomed = !camera.viewport().showsAll();
    var isLarge = isZoomed || snapshot.nodes().size() >= MANY;
    search.show(snapshot, seen);
    var isSearching = search.openProperty().get();
    Visibility.set(find, isLarge && !isSearching);
    Visibility.set(zoomOut, isZoomed);
    Visibility.set(zoomIn, isLarge);
    Visibility.set(all, isZoomed);
    tools.setVisible(isLarge || isSearching);
    minimap.setVisible(isZoomed);
    var bottom = area.bottom() - GAP / 2;
    if (tools.isVisible()) {
      tools.applyCss();
      tools.autosize();
      tools.relocate(area.right() - GAP - tools.getWidth(), bottom - tools.getHeight());
    }
    if (isZoomed) {
      var size = minimap.size();
      minimap.resizeRelocate(
          (double) Math.round(area.right() - GAP - size.width()),
          (double) Math.round(bottom - tools.getHeight() - GAP / 2 - size.height()),
          size.width(),
          size.height());
      minimap.show(whole, selectionState.selectedNodeProperty().get(), palette, scale);
    }
  }

  /// The bounds of the navigation controls, which labels must not cover; empty while hidden.
  public Box taken() {
    if (!tools.isVisible()) {
      return new Box(0, 0, 0, 0);
    }
    var highest = minimap.isVisible() ? minimap : tools;
    var left = Math.min(tools.getLayoutX(), highest.getLayoutX());
    var right = tools.getLayoutX() + tools.getWidth();
    var bottom = tools.getLayoutY() + tools.getHeight();
    return new Box(left, highest.getLayoutY(), right - left, bottom - highest.getLayoutY());
  }
}
