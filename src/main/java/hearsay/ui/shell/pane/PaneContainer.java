package hearsay.ui.shell.pane;

import hearsay.base.text.Texts;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.settings.PaneSizes;
import java.util.List;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Insets;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// A split layout for the graph, the right pane and the bottom pane. Dividers respond to the mouse
/// and arrow keys, and panes collapse when the graph would become too small. JavaFX thread only.
final class PaneContainer extends Region {
  private static final Texts TEXTS = Texts.of(PaneContainer.class);

  private static final double DIVIDER_WIDTH = 8;

  /// The share of the width that the graph keeps when the bottom pane is beside it.
  private static final double BESIDE_GRAPH_SHARE = 0.42;

  private static final double KEY_STEP = 16;

  private final BooleanProperty twinned = new SimpleBooleanProperty();
  private final BooleanProperty projector = new SimpleBooleanProperty();
  private final BooleanProperty predicting = new SimpleBooleanProperty();
  private final Region center;
  private final PaneChoice choice;
  private final BooleanExpression isAllowed;
  private @Nullable Sides sides;
  private double zoom = 1;

  private record Sides(Region right, Region bottom, Region rightDivider, Region bottomDivider) {}

  /// Creates the layout. The bottom pane's minimum height must equal that of the timeline slider.
  PaneContainer(Region center, Supplier<Region> right, Supplier<Region> bottom, PaneChoice choice) {
    this.center = center;
    this.choice = choice;
    isAllowed = choice.allowed();
    setId("paneFrame");
    getChildren().add(center);
    for (var dependency :
        List.of(
            choice.rightProperty(),
            choice.bottomProperty(),
            choice.rightWidthProperty(),
            choice.bottomHeightProperty(),
            choice.maximizedProperty(),
            choice.bottomTabRequestedProperty(),
            twinned,
            projector,
            predicting,
            isAllowed)) {
      dependency.addListener((_, _, _) -> requestLayout());
    }
    // Create the panes lazily, because Lecture level does not show them.
    isAllowed.subscribe(
        allowed -> {
          if (allowed && sides == null) {
            sides = sides(right.get(), bottom.get());
          }
        });
  }

  private Sides sides(Region right, Region bottom) {
    var rightDivider =
        divider(
            Orientation.VERTICAL,
            wanted -> resize(choice.rightWidthProperty(), wanted, PaneSizes.MIN_RIGHT_WIDTH),
            right::getWidth);
    rightDivider.setId("rightDivider");
    var bottomDivider =
        divider(
            Orientation.HORIZONTAL,
            wanted -> {
              choice.bottomTabRequestedProperty().set(true);
              resize(choice.bottomHeightProperty(), wanted, LabSettings.Panes.MIN_SIDE);
            },
            bottom::getHeight);
    bottomDivider.setId("bottomDivider");
    getChildren().addAll(right, bottom, rightDivider, bottomDivider);
    return new Sides(right, bottom, rightDivider, bottomDivider);
  }

  /// Scales the panes to the given font size in pixels.
  void fit(double textSize) {
    zoom = textSize / Appearance.DESK_TEXT;
    requestLayout();
  }

  /// Whether the centre area shows the graphs of two clusters side by side.
  BooleanProperty twinnedProperty() {
    return twinned;
  }

  BooleanProperty projectorProperty() {
    return projector;
  }

  /// Whether a lesson awaits a prediction. The bottom pane is then hidden, because its charts and
  /// events would reveal the answer.
  BooleanProperty predictingProperty() {
    return predicting;
  }

  private Region divider(Orientation orientation, DoubleConsumer resize, DoubleSupplier size) {
    var divider = new Region();
    divider.getStyleClass().add("pane-divider");
    divider.setAccessibleRole(AccessibleRole.SLIDER);
    LocalizedBindings.bind(divider.accessibleTextProperty(), () -> TEXTS.get("divider"));
    divider.setFocusTraversable(true);
    divider.setPadding(Insets.EMPTY);
    var isVertical = orientation == Orientation.VERTICAL;
    divider.setCursor(isVertical ? Cursor.H_RESIZE : Cursor.V_RESIZE);
    divider.addEventHandler(
        MouseEvent.MOUSE_DRAGGED,
        event -> {
          var at = sceneToLocal(event.getSceneX(), event.getSceneY());
          resize.accept(isVertical ? getWidth() - at.getX() : getHeight() - at.getY());
          event.consume();
        });
    divider.addEventHandler(KeyEvent.KEY_PRESSED, event -> key(event, isVertical, resize, size));
    return divider;
  }

  private static void key(
      KeyEvent event, boolean isVertical, DoubleConsumer resize, DoubleSupplier size) {
    var grow =
        switch (event.getCode()) {
          case LEFT -> isVertical ? 1 : 0;
          case RIGHT -> isVertical ? -1 : 0;
          case UP -> isVertical ? 0 : 1;
          case DOWN -> isVertical ? 0 : -1;
          default -> 0;
        };
    if (grow != 0) {
      resize.accept(size.getAsDouble() + grow * KEY_STEP);
      event.consume();
    }
  }

  /// Stores a pane's size, scaled to the default font size. The lower bound `min` keeps the pane's
  /// divider reachable.
  private void resize(DoubleProperty size, double wanted, double min) {
    size.set(Math.clamp(wanted / PaneSizes.growth(zoom), min, LabSettings.Panes.MAX_SIDE));
  }

  @Override
  protected void layoutChildren() {
    choice.crampedProperty().set(PaneSizes.isCramped(width(), zoom));
    if (sides == null) {
      center.resizeRelocate(0, 0, getWidth(), getHeight());
    } else {
      layout(sides);
    }
  }

  private PaneSizes paneSizes(Sides sides) {
    return switch (choice.maximizedProperty().get()) {
      case GRAPH, BESIDE -> new PaneSizes(0, 0);
      case BOTTOM -> new PaneSizes(0, getHeight());
      case RIGHT ->
          new PaneSizes(
              Math.floor(Math.min(PaneSizes.MIN_RIGHT_WIDTH * zoom, 0.6 * getWidth())), 0);
      case NONE -> {
        var both = sizesIfShown(sides);
        var bottomHeight =
            projector.get() && !choice.bottomTabRequestedProperty().get()
                ? sides.bottom().minHeight(getWidth())
                : both.bottomHeight();
        yield new PaneSizes(
            isAllowed.get() && choice.rightProperty().get() ? both.rightWidth() : 0,
            isAllowed.get() && choice.bottomProperty().get() ? bottomHeight : 0);
      }
    };
  }

  private PaneSizes sizesIfShown(Sides sides) {
    var bottomHeight = choice.bottomHeightProperty().get();
    if (bottomHeight == LabSettings.Panes.DEFAULT.bottomHeight()) {
      var share = PaneSizes.DEFAULT_BOTTOM_SHARE * getHeight() / PaneSizes.growth(zoom);
      bottomHeight = Math.min(bottomHeight, share);
    }
    return PaneSizes.of(
        width(),
        getHeight(),
        choice.rightWidthProperty().get(),
        bottomHeight,
        sides.bottom().minHeight(getWidth()),
        zoom);
  }

  /// Returns the width available to one graph of ordinary size and the right pane.
  private double width() {
    var reserved =
        (twinned.get() ? PaneSizes.SECOND_GRAPH_WIDTH : 0)
            + (projector.get() ? PaneSizes.PROJECTOR_GRAPH_WIDTH : 0);
    var lessonWidth = getScene() == null ? 0 : getScene().getWidth() - getWidth();
    return getWidth() - Math.max(reserved * zoom, PaneSizes.extraWidthBeside(lessonWidth, zoom));
  }

  private void layout(Sides sides) {
    choice
        .bottomCollapsedProperty()
        .set(sizesIfShown(sides).bottomHeight() <= sides.bottom().minHeight(getWidth()));
    if (choice.maximizedProperty().get() == PaneChoice.Maximized.BESIDE && !predicting.get()) {
      layoutBeside(sides);
      return;
    }
    var sizes = paneSizes(sides);
    if (predicting.get()) {
      sizes = new PaneSizes(sizes.rightWidth(), 0);
    }
    var width = getWidth() - sizes.rightWidth();
    var height = getHeight() - sizes.bottomHeight();
    center.setVisible(height > 0);
    center.resizeRelocate(0, 0, width, height);
    place(sides.right(), sides.rightDivider(), sizes.rightWidth() > 0);
    place(sides.bottom(), sides.bottomDivider(), sizes.bottomHeight() > 0);
    sides.bottomDivider().setVisible(height > 0 && sizes.bottomHeight() > 0);
    sides.right().resizeRelocate(width, 0, sizes.rightWidth(), height);
    sides.rightDivider().resizeRelocate(width - DIVIDER_WIDTH / 2, 0, DIVIDER_WIDTH, height);
    sides.bottom().resizeRelocate(0, height, getWidth(), sizes.bottomHeight());
    sides.bottomDivider().resizeRelocate(0, height - DIVIDER_WIDTH / 2, getWidth(), DIVIDER_WIDTH);
  }

  private void layoutBeside(Sides sides) {
    var width = Math.floor(BESIDE_GRAPH_SHARE * getWidth());
    center.setVisible(true);
    center.resizeRelocate(0, 0, width, getHeight());
    place(sides.right(), sides.rightDivider(), false);
    place(sides.bottom(), sides.bottomDivider(), true);
    sides.bottomDivider().setVisible(false);
    sides.bottom().resizeRelocate(width, 0, getWidth() - width, getHeight());
  }

  private static void place(Region pane, Region divider, boolean isShown) {
    var isBack = isShown && !pane.isVisible();
    pane.setVisible(isShown);
    divider.setVisible(isShown);
    if (isBack) {
      pane.applyCss(); // CSS skipped the hidden pane, and this pulse's CSS pass is over
    }
  }
}
