package hearsay.ui.shell.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.LabOnScreen;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class DialogsOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void preferencesChangeAndFollowTheSettings() {
    lab.run(() -> {
      var appearance = lab.viewModel().appearance();
      var before = lab.viewModel().settings();
      dialogs().showPreferences(LabSettings.DEFAULT.start()::size);
      assertThat(lab.viewModel().settings()).isEqualTo(before);

      press("#theme-dark");
      assertThat(appearance.darkProperty().get()).isTrue();
      assertThat(lab.viewModel().settings().start().isDark()).isTrue();
      appearance.projectorProperty().set(true);
      press("#saveStartup");
      press("#saveStartup");
      assertThat(lab.viewModel().settings().start().isProjector()).isTrue();
      press("#resetStartup");
      assertThat(lab.viewModel().settings().start()).isEqualTo(LabSettings.DEFAULT.start());
      press("#theme-system");
      assertThat(appearance.chosenDarkProperty().get()).isNull();

      appearance.reducedMotionProperty().set(true);
      assertThat(((RadioButton) find("#motion-reduced")).isSelected()).isTrue();
      press("#closeDialog");
    });
  }

  @Test
  void aDialogOpensOnceAndTheGlossaryFiltersAsTheUserTypes() {
    lab.run(() -> {
      var dialogs = dialogs();
      var windows = Window.getWindows().size();
      dialogs.showAbout();
      dialogs.showAbout();
      assertThat(Window.getWindows()).hasSize(windows + 1);
      press("#closeDialog");

      dialogs.showGlossary();
      ((TextField) find("#query")).setText("crdt");
      assertThat(((VBox) find("#terms")).getChildren()).hasSameSizeAs(Glossary.search("crdt"));
      press("#closeDialog");
      assertThat(Window.getWindows()).hasSize(windows);
    });
  }

  private Dialogs dialogs() {
    return new Dialogs(lab.stage(), lab.viewModel().appearance(), lab.viewModel().start());
  }

  private static Node find(String id) {
    return Window.getWindows().getLast().getScene().lookup(id);
  }

  private static void press(String id) {
    ((ButtonBase) find(id)).fire();
  }
}
