package hearsay.ui.graph.navigate;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.graph.layout.Camera;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.selection.NodeFinder;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.GraphViewport;
import java.util.List;
import java.util.function.Consumer;
import javafx.animation.ScaleTransition;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.util.Duration;

/// A search field that finds a node by name and then selects, centres and highlights it. Pressing
/// Enter focuses the node if the match is unique or exact, and otherwise moves to the next match.
/// Pressing Tab always focuses the node, and pressing Escape restores the previous view.
final class NodeSearch extends HBox {
  private static final Texts TEXTS = Texts.of(NodeSearch.class);

  /// The zoom applied when discs are too small to show names.
  private static final double READABLE_ZOOM = 3;

  private static final double RING = 7;
  private static final int PULSES = 4;

  private final SelectionState selectionState;
  private final Appearance appearance;
  private final Camera camera;
  private final Consumer<String> focusNode;
  private final TextField field = new TextField();
  private final Label result = new Label();
  private final Region ring = Styles.styled(new Region(), "found-ring");
  private final ScaleTransition pulse = new ScaleTransition(Duration.millis(420), ring);
  private ClusterSnapshot snapshot;
  private CardPlan seen = CardPlan.EMPTY;
  private List<String> found = List.of();
  private int chosen;
  private final BooleanProperty open = new SimpleBooleanProperty();

  private GraphViewport viewportBefore = GraphViewport.ALL;

  private String selectedBefore = "";

  /// @param focusNode focuses the named node, or the graph if the name is empty
  NodeSearch(
      ObservableValue<ClusterSnapshot> snapshots,
      SelectionState selectionState,
      Appearance appearance,
      Camera camera,
      Consumer<String> focusNode) {
    this.selectionState = selectionState;
    this.appearance = appearance;
    this.camera = camera;
    this.focusNode = focusNode;
    snapshot = snapshots.getValue();
    field.setId("nodeSearch");
    field.setPrefColumnCount(9);
    field.setMaxHeight(ViewportPane.HEIGHT);
    LocalizedBindings.bind(field.promptTextProperty(), () -> TEXTS.get("search"));
    LocalizedBindings.bind(field.accessibleTextProperty(), () -> TEXTS.get("search"));
    result.setId("nodesFound");
    getStyleClass().add("node-search");
    getChildren().addAll(result, field);
    ring.setMouseTransparent(true);
    ring.setManaged(false);
    ring.setVisible(false);
    pulse.setFromX(1.5);
    pulse.setFromY(1.5);
    pulse.setToX(1);
    pulse.setToY(1);
    pulse.setCycleCount(PULSES);
    field.textProperty().subscribe(any -> search());
    field.focusedProperty().subscribe(isFocused -> open.set(open.get() && isFocused));
    field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
  }

  Region ring() {
    return ring;
  }

  BooleanProperty openProperty() {
    return open;
  }

  void open() {
    if (!open.get()) {
      viewportBefore = camera.viewport();
      selectedBefore = selectionState.selectedNodeProperty().get();
      open.set(true);
      field.clear();
    }
    field.requestFocus();
    field.selectAll();
  }

  private void key(KeyEvent event) {
    switch (event.getCode()) {
      case ENTER -> {
        if (found.size() == 1 || isExactMatch()) {
          accept();
        } else {
          moveMatch(event.isShiftDown() ? -1 : 1);
        }
      }
      case ESCAPE -> cancel();
      case TAB -> accept();
      default -> {
        return;
      }
    }
    event.consume();
  }

  private boolean isExactMatch() {
    return !found.isEmpty()
        && snapshot.displayName(found.get(chosen)).equalsIgnoreCase(field.getText().strip());
  }

  private void cancel() {
    selectionState.selectedNodeProperty().set(selectedBefore);
    camera.animateTo(viewportBefore);
    open.set(false);
    focusNode.accept("");
  }

  private void accept() {
    open.set(false);
    focusNode.accept("");
    if (!found.isEmpty()) {
      focusNode.accept(found.get(chosen));
    }
  }

  private void search() {
    found = NodeFinder.find(snapshot.nodes().keySet(), snapshot::displayName, field.getText());
    chosen = 0;
    moveMatch(0);
  }

  private void moveMatch(int by) {
    var count = found.size();
    chosen = count == 0 ? 0 : Math.floorMod(chosen + by, count);
    if (count > 0) {
      var node = found.get(chosen);
      selectionState.selectedNodeProperty().set(node);
      center(node);
      if (!appearance.reducedMotionProperty().get()) {
        pulse.playFromStart();
      }
    }
    result.setText(
        count == 0
            ? field.getText().isBlank() ? "" : TEXTS.get("search.none")
            : TEXTS.get("search.found", found.get(chosen), chosen + 1, count));
  }

  private void center(String node) {
    var box = seen.find(node);
    var isReadable = seen.metrics().size() != CardSize.DOT || seen.metrics().fit() == CardFit.ROOMY;
    if (box != null && !(isReadable && camera.viewport().showsAll())) {
      camera.zoomTo(box.center(), isReadable ? 1 : READABLE_ZOOM);
    }
  }

  /// Updates the searchable nodes and keeps the highlight ring on the current search result.
  void show(ClusterSnapshot now, CardPlan plan) {
    snapshot = now;
    seen = plan;
    var box = open.get() && !found.isEmpty() ? plan.find(found.get(chosen)) : null;
    ring.setVisible(box != null);
    if (box != null) {
      Styles.toggle(ring, "dot", plan.metrics().size() == CardSize.DOT);
      ring.resizeRelocate(
          box.x() - RING, box.y() - RING, box.width() + 2 * RING, box.height() + 2 * RING);
    }
  }
}
