package hearsay.ui.shell;

import hearsay.journal.event.Topology;
import hearsay.ui.ClosedViews;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ComparisonVariant;
import hearsay.ui.shell.help.CommandPalette;
import hearsay.ui.shell.menu.ScaleWindow;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Views that come and go while the window stays open must leave no listener behind.
@Tag("long")
class ClosedViewsTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final ClosedViews views = new ClosedViews();

  @Test
  void notesWindowIsCollected() {
    var shown = lab.viewModel().notes().shownProperty();
    lab.run(() -> shown.set(true));
    watch("#teacherNotes");

    lab.run(() -> shown.set(false));

    views.assertAllCollected();
  }

  @Test
  void scaleWindowIsCollected() {
    var model = lab.viewModel();
    lab.run(() ->
        new ScaleWindow(model.pulses(), model.appearance(), model.recordings(), null, lab.stage())
            .open());
    watch("#scalePane");

    lab.run(() -> find("#scalePane").getScene().getWindow().hide());

    views.assertAllCollected();
  }

  @Test
  void comparisonIsCollectedAfterItWasInspected() {
    var model = lab.viewModel();
    lab.run(() -> model.appearance().levelProperty().set(DetailLevel.EXPLORE));
    lab.run(() -> model.choice().askFor(ComparisonVariant.of(Topology.STAR)));
    watch("#twin");
    lab.run(() -> {
      var twin = model.comparison().shownProperty().get();
      views.watch("view model", twin);
      twin.selection().selectedNodeProperty().set("n1");
    });
    lab.until(() -> lab.isShown("#inspectedSide"));

    lab.run(model.comparison()::end);

    views.assertAllCollected();
  }

  @Test
  void cardOfARemovedNodeIsCollected() {
    watch("#node-n5");

    lab.run(() -> lab.viewModel().nodes().remove("n5"));

    views.assertAllCollected();
  }

  @Test
  void commandPaletteIsCollected() {
    lab.run(() -> CommandPalette.ask(lab.stage().getScene(), "", _ -> true));
    watch("#commandQuery");

    lab.robot().targetWindow(lab.stage()).type(KeyCode.ESCAPE);

    lab.until(() -> !CommandPalette.isOpen(lab.stage().getScene()));
    views.assertAllCollected();
  }

  private void watch(String selector) {
    lab.until(() -> find(selector) != null);
    lab.run(() -> views.watch(selector, find(selector)));
  }

  private static Node find(String selector) {
    return List.copyOf(Window.getWindows()).stream()
        .flatMap(window -> window.getScene().getRoot().lookupAll(selector).stream())
        .findFirst()
        .orElse(null);
  }
}
