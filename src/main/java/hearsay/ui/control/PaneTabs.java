package hearsay.ui.control;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javafx.beans.property.IntegerProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/// A tab container that creates each view on first use and keeps only the selected view in the
/// scene. JavaFX thread only.
public final class PaneTabs {
  /// The definition of a tab. The tab's button gets the CSS ID `tab-<id>`.
  public record Tab(
      Supplier<String> name, String id, Supplier<Node> view, ObservableValue<Boolean> isOffered) {}

  private final List<Tab> tabs;
  private final Map<Integer, Node> views = new HashMap<>();
  private final List<ToggleButton> buttons = new ArrayList<>();
  private final IntegerProperty selected;

  /// The value of `selected` for the first tab. A lower value selects none.
  private final int first;

  private final HBox header = new HBox();
  private final StackPane content = new StackPane();

  /// Creates tabs of which one is always selected, counting from 0.
  public static PaneTabs of(List<Tab> tabs, IntegerProperty selected) {
    return new PaneTabs(tabs, selected, 0);
  }

  /// Creates tabs that count from 1. Choosing the selected tab again closes it and selects 0.
  public static PaneTabs closable(List<Tab> tabs, IntegerProperty selected) {
    return new PaneTabs(tabs, selected, 1);
  }

  private PaneTabs(List<Tab> tabs, IntegerProperty selected, int first) {
    this.first = first;
    this.tabs = List.copyOf(tabs);
    this.selected = selected;
    header.getStyleClass().add("pane-tabs");
    content.getStyleClass().add("pane-content");
    content.setMinSize(0, 0);
    for (var index = 0; index < tabs.size(); index++) {
      var button = button(tabs.get(index), index);
      buttons.add(button);
      header.getChildren().add(button);
    }
    selected.addListener(changed -> show());
    content.visibleProperty().addListener(changed -> show());
    show();
  }

  public HBox header() {
    return header;
  }

  /// Returns the container of the selected view. The container is empty while it is invisible.
  public StackPane content() {
    return content;
  }

  private ToggleButton button(Tab tab, int index) {
    var button = new ToggleButton();
    LocalizedBindings.bind(button.textProperty(), tab.name());
    button.setId("tab-" + tab.id());
    button.getStyleClass().add("pane-tab");
    button.setAccessibleRole(AccessibleRole.TAB_ITEM);
    button.setOnAction(event -> choose(index));
    Visibility.bind(button, tab.isOffered());
    tab.isOffered().addListener(changed -> show());
    return button;
  }

  private void choose(int index) {
    var isClosing = first > 0 && selected.get() == first + index;
    selected.set(isClosing ? 0 : first + index);
    show();
  }

  private void show() {
    var wanted = selected.get() - first;
    var shown =
        wanted < 0 || Boolean.TRUE.equals(tabs.get(wanted).isOffered().getValue()) ? wanted : 0;
    for (var index = 0; index < buttons.size(); index++) {
      buttons.get(index).setSelected(index == shown);
    }
    if (shown < 0 || !content.isVisible()) {
      content.getChildren().clear();
      return;
    }
    var view = views.computeIfAbsent(shown, _ -> tabs.get(shown).view().get());
    if (!content.getChildren().equals(List.of(view))) {
      content.getChildren().setAll(view);
      view.applyCss(); // it may be added during layout, after the CSS pass
    }
  }
}
