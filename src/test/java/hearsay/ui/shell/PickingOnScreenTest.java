package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class PickingOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          ClusterSettings.of(5).withRule(Rule.VERSIONED).withManual(true), DetailLevel.LECTURE);

  @Test
  void pointingAtAWaitingMessageShowsItsBytesAndAClickStillDeliversIt() {
    var manual = lab.viewModel().cluster().manual();
    manual.send("n2", List.of("n1"));
    manual.send("n4", List.of("n5"));
    lab.run(() -> lab.viewModel().appearance().stagePreference().choose(StageView.INSIDE));
    lab.until(() -> bytes().startsWith("PUSH from n4 to n5"));
    lab.until(() -> lab.node("#waiting-m1-n1").getAccessibleText().contains("PUSH v0: 0"));
    lab.center("n1");

    lab.robot().moveTo("#waiting-m1-n1");
    lab.until(() -> bytes().startsWith("PUSH from n2 to n1"));

    lab.click("#waiting-m1-n1");
    lab.until(() -> lab.now().waiting().size() == 1);
    lab.until(() -> lab.viewModel().selection().selectionProperty().get().equals(Selection.NONE));
    assertThat(lab.severed()).isEmpty();
  }

  private String bytes() {
    return lab.isShown("#bytes") ? String.valueOf(lab.node("#bytes").getAccessibleText()) : "";
  }
}
