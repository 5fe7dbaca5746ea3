package hearsay.ui.model;

import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.PaneChoice;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// Opens a window's inspector for a selection in either its own or the compared cluster, and
/// returns to the view that the user had before. Application thread only.
public final class InspectorOpener {
  private record View(DetailLevel level, boolean hasRightPane, int tab) {}

  private final PaneChoice panes;
  private final Appearance appearance;
  private final ShownPresentation presentation;
  private final SelectionState own;
  private final ObservableValue<SelectionState> compared;

  /// The view to return to; null if the user chose the present one.
  private @Nullable View before;

  /// @param compared holds null while there is no comparison
  InspectorOpener(
      PaneChoice panes,
      Appearance appearance,
      ShownPresentation presentation,
      SelectionState own,
      ObservableValue<SelectionState> compared) {
    this.panes = panes;
    this.appearance = appearance;
    this.presentation = presentation;
    this.own = own;
    this.compared = compared;
    compared.subscribe(_ -> selections().forEach(it -> it.setInspector(this::open)));
    appearance
        .levelProperty()
        .subscribe(level -> {
          if (level == DetailLevel.LECTURE) {
            restorePane();
          }
        });
  }

  private Stream<SelectionState> selections() {
    return Stream.concat(Stream.of(own), Stream.ofNullable(compared.getValue()));
  }

  private void open(int tab) {
    if (presentation.hides(Concealed.SETUP)) {
      return;
    }
    var level = appearance.levelProperty();
    if (before == null) {
      before = new View(level.get(), panes.rightProperty().get(), panes.rightTabProperty().get());
    }
    level.set(DetailLevel.EXPLORE);
    panes.temporarily(() -> panes.showRightTab(tab));
  }

  /// Returns to the view from which the inspector was opened, or returns false if there is none.
  public boolean leave() {
    var view = before;
    if (view != null) {
      restorePane();
      appearance.levelProperty().set(view.level());
    }
    return view != null;
  }

  /// Like [#leave], but also closes a right pane that was open before.
  public void close() {
    leave();
    deselect();
    if (panes.allowed().get() && panes.rightVisible().get()) {
      panes.toggleRight();
    }
  }

  private void restorePane() {
    var view = before;
    if (view != null) {
      before = null;
      deselect();
      panes.restoreLayout();
      panes.rightTabProperty().set(view.tab());
      if (!view.hasRightPane()) {
        panes.temporarily(() -> panes.rightProperty().set(false));
      }
    }
  }

  private void deselect() {
    selections()
        .forEach(it -> {
          it.selectionProperty().set(Selection.NONE);
          it.clearHighlight();
        });
  }
}
