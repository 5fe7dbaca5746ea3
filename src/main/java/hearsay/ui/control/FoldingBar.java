package hearsay.ui.control;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;

/// A toolbar that moves controls into an overflow menu, in priority order, when space runs out.
public class FoldingBar extends HBox {
  private final List<Foldable> foldables = new ArrayList<>();
  private final MenuButton more = new MenuButton("⋯");

  /// The controls now in the overflow menu, in toolbar order.
  private List<Foldable> folded = List.of();

  private LayoutKey layoutKey = new LayoutKey(List.of(), 0, 0);

  /// A cache key made of the inputs that determine which controls are in the overflow menu.
  private record LayoutKey(List<Node> wanted, double availableWidth, double neededWidth) {}

  /// A control and the item that replaces it in the overflow menu. `place` stores the control's
  /// original index, because hidden controls may be removed from the toolbar.
  private record Foldable(
      Node control, int place, Supplier<Boolean> isWanted, Supplier<MenuItem> substitute) {
    MenuItem item() {
      var item = substitute.get();
      if (!item.disableProperty().isBound() && !item.isDisable()) {
        item.disableProperty().bind(control.disableProperty());
      }
      return item;
    }
  }

  /// Prepares the overflow menu and returns it. It must become a child of this toolbar.
  protected MenuButton overflowMenu(Supplier<String> accessibleText) {
    more.getStyleClass().add("no-arrow");
    LocalizedBindings.bind(more.accessibleTextProperty(), accessibleText);
    more.setOnShowing(event -> fillMenu());
    return more;
  }

  /// Allows a control to move into the overflow menu. Controls registered first overflow first.
  ///
  /// @param isWanted whether the control is currently available; read at each layout
  public void addFoldable(Node control, Supplier<Boolean> isWanted, Supplier<MenuItem> substitute) {
    foldables.add(new Foldable(control, getChildren().indexOf(control), isWanted, substitute));
    Visibility.set(control, isWanted.get());
  }

  @Override
  protected double computeMinWidth(double height) {
    return 0;
  }

  @Override
  protected void layoutChildren() {
    fold();
    super.layoutChildren();
  }

  /// Updates the overflow menu, unless its inputs are unchanged. Skipping the update saves work,
  /// because the toolbar is laid out again whenever its time label changes.
  private void fold() {
    var wanted = foldables.stream().filter(foldable -> foldable.isWanted().get()).toList();
    if (!layoutKey(wanted).equals(layoutKey)) {
      fold(wanted);
      layoutKey = layoutKey(wanted);
    }
  }

  private LayoutKey layoutKey(List<Foldable> wanted) {
    return new LayoutKey(
        wanted.stream().map(Foldable::control).toList(), getWidth(), neededWidth());
  }

  private void fold(List<Foldable> wanted) {
    foldables.forEach(foldable -> Visibility.set(foldable.control(), wanted.contains(foldable)));
    Visibility.set(more, false);
    // CSS skips hidden controls, so one that reappears would be measured with its old font.
    applyCss();
    var count = 0;
    while (count < wanted.size() && neededWidth() > getWidth()) {
      Visibility.set(wanted.get(count).control(), false);
      Visibility.set(more, true);
      count++;
    }
    folded =
        wanted.subList(0, count).stream().sorted(Comparator.comparingInt(Foldable::place)).toList();
    if (!more.isShowing()) {
      fillMenu();
    }
  }

  private void fillMenu() {
    more.getItems().setAll(folded.stream().map(Foldable::item).toList());
  }

  private double neededWidth() {
    var insets = getInsets();
    var managed = getManagedChildren();
    var gaps = Math.max(0, managed.size() - 1) * getSpacing();
    return insets.getLeft()
        + insets.getRight()
        + gaps
        + managed.stream().mapToDouble(this::requiredWidth).sum();
  }

  /// Returns the larger of a child's preferred and minimum widths, so that a label keeps a steady
  /// width when its text changes.
  private double requiredWidth(Node child) {
    return snapSizeX(Math.max(child.minWidth(-1), child.prefWidth(-1)));
  }
}
