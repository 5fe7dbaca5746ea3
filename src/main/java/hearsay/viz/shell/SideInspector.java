package hearsay.viz.shell;

import hearsay.lab.LabViewModel;
import hearsay.lab.Selection;
import hearsay.viz.control.Said;
import hearsay.viz.inspector.InspectorPane;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/// The inspector of the cluster, or of the one beside it: of the side on which something was
/// selected last. Only one side has a selection at a time. Application thread only.
final class SideInspector extends VBox {
  private final LabViewModel model;
  private final InspectorPane own;
  private final Label name = new Label();
  private Subscription listening = Subscription.EMPTY;

  /// Made when it is first looked into.
  private @Nullable InspectorPane other;

  SideInspector(LabViewModel model) {
    this.model = model;
    own = inspector(model);
    name.setId("inspectedSide");
    name.getStyleClass().addAll("twin-name", "other");
    model.twin().shownProperty().subscribe(this::beside);
    model.twin().seenProperty().subscribe(any -> getChildren().setAll(own));
  }

  private void beside(@Nullable LabViewModel twin) {
    listening.unsubscribe();
    other = null;
    getChildren().setAll(own);
    if (twin != null) {
      Said.by(name.textProperty(), model.twin()::there, twin.snapshotProperty());
      listening = selecting(model, twin).and(selecting(twin, model));
    }
  }

  private Subscription selecting(LabViewModel side, LabViewModel opposite) {
    return side.insight()
        .selectionProperty()
        .subscribe(
            (before, now) -> {
              var isSome = !(now instanceof Selection.None);
              if (isSome) {
                opposite.insight().selectionProperty().set(Selection.NONE);
              }
              if (isSome && !side.equals(model)) {
                other = other == null ? inspector(side) : other;
                getChildren().setAll(name, other);
              } else {
                getChildren().setAll(own);
              }
            });
  }

  private static InspectorPane inspector(LabViewModel side) {
    var pane =
        new InspectorPane(
            side.nodes(),
            side.links(),
            side.insight(),
            side.timeline(),
            side.twin(),
            side.pulses());
    VBox.setVgrow(pane, Priority.ALWAYS);
    return pane;
  }
}
