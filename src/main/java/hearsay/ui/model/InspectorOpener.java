package hearsay.ui.model;

import hearsay.ui.model.settings.DetailLevel;

/// Opens a window's inspector for a selection in either its own or the compared cluster.
record InspectorOpener(LabViewModel lab) {
  void install() {
    lab.selection().setInspector(this::open);
    lab.twin()
        .shownProperty()
        .subscribe(
            other -> {
              if (other != null) {
                other.selection().setInspector(this::open);
              }
            });
  }

  private void open(boolean replacesTab) {
    var panes = lab.panes();
    var isOpen = panes.allowed().get() && panes.rightVisible().get();
    if (lab.question().isSetupHidden() || (isOpen && !replacesTab)) {
      return;
    }
    if (!panes.allowed().get()) {
      lab.appearance().levelProperty().set(DetailLevel.EXPLORE);
    }
    panes.showRightTab(0);
  }
}
