package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Step;
import hearsay.journal.text.SideNames;
import hearsay.ui.model.Renames.Target;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class RenameOnScreenTest {
  private static final String FIELD = "#rename-field";

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  private void type(String text) {
    lab.until(() -> lab.isShown(FIELD));
    lab.robot().write(text);
  }

  @Test
  void enterRenamesAndEscapeCancels() {
    lab.click("#name-n1");
    type("crash");
    lab.robot().type(KeyCode.ENTER);
    lab.until(() -> lab.isShown("#rename-refusal"));
    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown(FIELD));

    lab.click("#name-n2");
    type("west1");
    lab.robot().type(KeyCode.LEFT).write(" ").type(KeyCode.ENTER);

    lab.until(() -> lab.text("#name-n2").equals("west 1"));
    assertThat(lab.text("#name-n1")).isEqualTo("n1");
    assertThat(lab.values()).containsOnly(0L);
  }

  @Test
  void clickOnAHeadingRenamesItsSide() {
    lab.run(() -> lab.viewModel().gate().take(new Step.Isolate("n1")));

    lab.click(".side-name");
    type("west");
    lab.robot().type(KeyCode.ENTER);

    lab.untilSnapshot(now -> SideNames.brief(now, now.groups().getFirst()).equals("west"));
  }

  @Test
  void remoteGoesOnWhileTheFieldIsOpen() {
    lab.increment();
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    lab.click("#name-n1");
    assertThat(lab.isShown(FIELD)).isFalse();
    lab.run(() -> lab.viewModel().renames().begin(Target.ofNode("n1")));
    lab.until(() -> lab.isShown(FIELD));

    lab.robot().type(KeyCode.LEFT);

    lab.until(() -> !lab.isShown(FIELD) && !lab.viewModel().timeline().isLive());
  }
}
