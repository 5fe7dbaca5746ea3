package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Link;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.help.CommandPalette;
import java.util.List;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Menus and overlays keep the keys while they are open, and are easy to leave.
@Tag("long")
class OverlayKeysTest {
  @RegisterExtension
  private final LabOnScreen lab = new LabOnScreen(ClusterSettings.of(5), DetailLevel.LECTURE);

  @Test
  void arrowsAndEnterChooseAPartition() {
    lab.click("#partition");
    lab.robot().type(KeyCode.UP);
    lab.until(() -> lab.node("#isolate-n5").isFocused());
    lab.robot().type(KeyCode.TAB, KeyCode.DOWN);
    lab.until(() -> lab.node("#oneWay").isFocused());
    lab.robot().type(KeyCode.ENTER);

    lab.until(() -> lab.severed().size() == 6 && !lab.isShown(".partition-panel"));
    assertThat(lab.values()).containsOnly(0L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"#partition", "#rule", "#consistency"})
  void aShortcutClosesAnyMenuAndRuns(String menu) {
    lab.run(() -> ((ButtonBase) lab.node(menu)).fire());
    lab.until(this::isMenuOpen);
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.K);
    lab.until(() -> !isMenuOpen() && lab.isShown("#commandQuery"));
  }

  @Test
  void theFocusStaysInTheHelpAndInASearchOpenedFromIt() {
    lab.robot().type(KeyCode.F1);
    for (int press = 0; press < 4; press++) {
      lab.robot().push(KeyCode.SHIFT, KeyCode.TAB);
      assertThat(lab.onFx(() -> lab.node(".help-veil").isFocusWithin())).isTrue();
    }
    lab.run(() -> lab.node(".help-veil #sheet").requestFocus());
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.K);

    lab.until(() -> lab.isShown("#commandQuery") && lab.node("#commandQuery").isFocused());
  }

  @Test
  void theHelpDoesNotTakeTheFocusFromASearchAboveIt() {
    var keepsFocus =
        lab.onFx(() -> {
          lab.window().actions().get("help.title").run();
          var scene = lab.stage().getScene();
          CommandPalette.ask(scene, "", _ -> true);
          return scene.lookup("#commandQuery").equals(scene.getFocusOwner());
        });

    assertThat(keepsFocus).isTrue();
  }

  @Test
  void everyWayOutOfTheInspectorRestoresTheView() {
    var model = lab.viewModel();
    for (var exit :
        List.<Runnable>of(
            () -> lab.robot().type(KeyCode.ESCAPE),
            () -> lab.click("#closeInspector"),
            () -> lab.robot().type(KeyCode.L))) {
      lab.run(() -> model.selection().inspect(new Selection.Direction(new Link("n1", "n2"))));
      lab.until(() -> lab.isShown("#closeInspector"));
      exit.run();

      lab.until(() -> !lab.isShown("#rightPane"));
      assertThat(lab.onFx(model.appearance().levelProperty()::get)).isEqualTo(DetailLevel.LECTURE);
      assertThat(lab.onFx(model.selection().selectionProperty()::get)).isEqualTo(Selection.NONE);
      assertThat(lab.onFx(model.panes()::saved).isRightShown()).isTrue();
    }
  }

  private boolean isMenuOpen() {
    return lab.isShown(".partition-panel")
        || Window.getWindows().stream().anyMatch(ContextMenu.class::isInstance);
  }
}
