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
import javafx.beans.property.DoubleProperty;
import javafx.geometry.Insets;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.Cursor;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// A split layout for the stage, the Gossip panel, the right pane and the bottom pane. Dividers
/// respond to the mouse and arrow keys. The right pane collapses when the stage would become too
/// narrow. JavaFX thread only.
final class PaneContainer extends Region {
  private static final Texts TEXTS = Texts.of(PaneContainer.class);

  private static final double DIVIDER_WIDTH = 8;

  private static final double KEY_STEP = 16;

  private final Region center;
  private final PaneChoice choice;
  private final StageState stage;
  private final BooleanExpression isAllowed;
  private @Nullable Sides sides;
  private @Nullable Region gossip;
  private double zoom = 1;

  /// What the stage shows, as far as that affects the panes.
  ///
  /// @param compared whether the graphs of two clusters stand side by side
  /// @param predicting whether a lesson or a story awaits a prediction. The bottom pane is then
  ///   hidden, because its charts and events would reveal the answer.
  /// @param presenting whether a story is presented. A hidden bottom pane then keeps its room, so
  ///   that no card moves.
  record StageState(
      BooleanExpression compared,
      BooleanExpression projector,
      BooleanExpression predicting,
      BooleanExpression presenting) {}

  private record Sides(Region right, Region bottom, Region rightDivider, Region bottomDivider) {}

  /// Creates the layout. The bottom pane's minimum height must equal that of the timeline slider.
  PaneContainer(
      Region center,
      Supplier<Region> right,
      Supplier<Region> bottom,
      Supplier<Region> gossipPanel,
      PaneChoice choice,
      StageState stage) {
    this.center = center;
    this.stage = stage;
    this.choice = choice;
    isAllowed = choice.allowed();
    setId("paneFrame");
    getChildren().add(center);
    for (var dependency :
        List.of(
            choice.rightVisible(),
            choice.bottomProperty(),
            choice.rightWidthProperty(),
            choice.bottomHeightProperty(),
            choice.bottomTabProperty(),
            choice.gossipProperty(),
            stage.compared,
            stage.projector,
            stage.predicting,
            stage.presenting,
            isAllowed)) {
      dependency.addListener((_, _, _) -> requestLayout());
    }
    // Create the panes lazily, because only the details show them.
    isAllowed.subscribe(allowed -> {
      if (allowed && sides == null) {
        sides = sides(right.get(), bottom.get());
      }
    });
    choice
        .gossipProperty()
        .subscribe(isOpen -> {
          if (isOpen && gossip == null) {
            gossip = gossipPanel.get();
            gossip.visibleProperty().bind(choice.gossipProperty());
            getChildren().add(1, gossip);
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
            wanted -> resize(choice.bottomHeightProperty(), wanted, PaneSizes.MIN_BOTTOM_HEIGHT),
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
    choice.crampedProperty().set(PaneSizes.isCramped(getWidth() - reservedWidth(), zoom));
    if (sides == null) {
      layoutCenter(getWidth(), getHeight());
    } else {
      layout(sides);
    }
  }

  private void layoutCenter(double width, double height) {
    var stageWidth = width - gossipWidth(width);
    center.resizeRelocate(0, 0, stageWidth, height);
    if (gossip != null && gossip.isVisible()) {
      gossip.resizeRelocate(stageWidth, 0, width - stageWidth, height);
    }
  }

  private double gossipWidth(double available) {
    return choice.gossipProperty().get()
        ? PaneSizes.gossip(available, stage.compared.get(), zoom)
        : 0;
  }

  /// Returns the width that the stage and the Gossip panel need beyond that of one graph of
  /// ordinary size.
  private double reservedWidth() {
    var reserved =
        (stage.compared.get() ? PaneSizes.SECOND_GRAPH_WIDTH : 0)
            + (stage.projector.get() ? PaneSizes.PROJECTOR_GRAPH_WIDTH : 0);
    var lessonWidth = getScene() == null ? 0 : getScene().getWidth() - getWidth();
    return gossipWidth(getWidth())
        + Math.max(reserved * zoom, PaneSizes.extraWidthBeside(lessonWidth, zoom));
  }

  private void layout(Sides sides) {
    var hasRight = isAllowed.get() && choice.rightVisible().get();
    var wantsBottom = isAllowed.get() && choice.bottomProperty().get();
    var hasBottom = wantsBottom && !stage.predicting.get();
    var hasTab = choice.bottomTabProperty().get() != LabSettings.Panes.NO_TAB;
    place(sides.right(), sides.rightDivider(), hasRight);
    place(sides.bottom(), sides.bottomDivider(), hasBottom);
    sides.bottomDivider().setVisible(hasBottom && hasTab);
    var right =
        PaneSizes.right(getWidth(), reservedWidth(), choice.rightWidthProperty().get(), zoom);
    var bottom =
        hasTab
            ? PaneSizes.bottom(getHeight(), choice.bottomHeightProperty().get(), zoom)
            : sides.bottom().minHeight(getWidth());
    var width = getWidth() - (hasRight ? right : 0);
    var height = getHeight() - (hasBottom || (wantsBottom && stage.presenting.get()) ? bottom : 0);
    layoutCenter(width, height);
    sides.right().resizeRelocate(width, 0, right, height);
    sides.rightDivider().resizeRelocate(width - DIVIDER_WIDTH / 2, 0, DIVIDER_WIDTH, height);
    sides.bottom().resizeRelocate(0, height, getWidth(), bottom);
    sides.bottomDivider().resizeRelocate(0, height - DIVIDER_WIDTH / 2, getWidth(), DIVIDER_WIDTH);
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
