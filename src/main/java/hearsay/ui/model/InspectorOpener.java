package hearsay.ui.model;

import hearsay.ui.model.lesson.OpenQuestion;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.PaneChoice;

/// Opens a window's inspector for a selection in either its own or the compared cluster.
record InspectorOpener(PaneChoice panes, Appearance appearance, OpenQuestion question) {
  void serve(SelectionState selection) {
    selection.setInspector(this::open);
  }

  private void open(int tab) {
    if (question.isSetupHidden()) {
      return;
    }
    if (!panes.allowed().get()) {
      appearance.levelProperty().set(DetailLevel.EXPLORE);
    }
    panes.showRightTab(tab);
  }
}
