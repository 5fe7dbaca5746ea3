package hearsay.ui.shell.pane;

import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// A container that shows the pane for whichever cluster has a selection. During a comparison,
/// selecting something in one cluster clears the selection in the other. JavaFX thread only.
final class SelectedClusterPane extends VBox {
  private final LabViewModel model;
  private final Function<LabViewModel, Region> factory;
  private final Region own;
  private final Label name = new Label();
  private Subscription subscription = Subscription.EMPTY;

  /// The comparison cluster's pane, created on first use.
  private @Nullable Region other;

  SelectedClusterPane(LabViewModel model, String nameId, Function<LabViewModel, Region> factory) {
    this.model = model;
    this.factory = factory;
    own = make(model);
    name.setId(nameId);
    name.getStyleClass().addAll("twin-name", "other");
    model.comparison().visibleProperty().subscribe(any -> getChildren().setAll(own));
    model.comparison().shownProperty().subscribe(this::onComparisonChanged);
  }

  private void onComparisonChanged(@Nullable LabViewModel otherSide) {
    subscription.unsubscribe();
    subscription = Subscription.EMPTY; // even a cancelled subscription refers to the other side
    other = null;
    getChildren().setAll(own);
    if (otherSide != null) {
      LocalizedBindings.bind(
          name.textProperty(), model.comparison()::otherTitle, otherSide.snapshotProperty());
      subscription =
          Subscription.combine(
              watchSelection(model, otherSide),
              watchSelection(otherSide, model),
              name.textProperty()::unbind);
      show(otherSide);
    }
  }

  private Subscription watchSelection(LabViewModel side, LabViewModel opposite) {
    Consumer<Boolean> asked =
        isAsked -> {
          if (isAsked) {
            opposite.selection().selectionProperty().set(Selection.NONE);
          }
          show(side.equals(model) ? opposite : side);
        };
    return Subscription.combine(
        side.selection()
            .selectionProperty()
            .subscribe((_, now) -> asked.accept(!(now instanceof Selection.None))),
        side.selection()
            .highlightProperty()
            .subscribe((was, now) -> asked.accept(!isHighlighted(was) && isHighlighted(now))));
  }

  private static boolean isHighlighted(SelectionState.Highlight light) {
    return !(light instanceof SelectionState.Highlight.None);
  }

  private void show(LabViewModel otherSide) {
    var isOnlyLit =
        isHighlighted(otherSide.selection().highlightProperty().get())
            && model.selection().selectionProperty().get() instanceof Selection.None;
    if (otherSide.selection().selectionProperty().get() instanceof Selection.None && !isOnlyLit) {
      getChildren().setAll(own);
    } else {
      other = other == null ? make(otherSide) : other;
      getChildren().setAll(name, other);
    }
  }

  private Region make(LabViewModel side) {
    var pane = factory.apply(side);
    VBox.setVgrow(pane, Priority.ALWAYS);
    return pane;
  }
}
