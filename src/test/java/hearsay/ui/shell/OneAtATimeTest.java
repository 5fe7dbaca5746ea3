package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Where several things want the same place or key, the one that can be used now has it.
@Tag("long")
class OneAtATimeTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  @Test
  void whatIsArmedIsFiredAtTheMomentShown() {
    lab.increment();
    lab.robot().press(KeyCode.CONTROL).type(KeyCode.DIGIT1).release(KeyCode.CONTROL);
    lab.until(() -> lab.isShown("#fire"));

    lab.robot().type(KeyCode.HOME);
    lab.until(() -> lab.isShown("#pastBanner") && lab.isShown("#fire"));
    lab.robot().type(KeyCode.ENTER);

    lab.until(() -> lab.viewModel().timeline().isLive() && !lab.isShown("#fire"));
    lab.until(() -> lab.values().equals(List.of(1L, 1L, 1L, 1L, 1L)));
    assertThat(lab.viewModel().notices().shown()).isEmpty();
    assertThat(lab.onFx(() -> lab.now().operations().value())).isEqualTo(1);
  }

  @Test
  void aTabOpensAndClosesEvenWithLargeText() {
    lab.run(() -> {
      lab.stage().setWidth(1280);
      lab.stage().setHeight(780);
    });
    lab.robot().type(KeyCode.P);
    lab.until(() -> lab.isShown("#tab-values") && !lab.isShown("#valuesChart"));

    lab.click("#tab-values");

    lab.until(() -> lab.isShown("#graph") && lab.isInside("#valuesChart"));
    lab.click("#tab-values");
    lab.until(() -> !lab.isShown("#valuesChart"));
  }

  @Test
  void whoOpensARecordingIsNotAskedAnyMoreWhatToBeginWith() {
    lab.run(() -> lab.viewModel().lessons().choose());
    lab.until(() -> lab.isShown("#lessonPane"));

    lab.run(() -> {
      var journal = lab.viewModel().timeline().journal();
      var session = new Recording(journal, List.of(), Map.of(), 0);
      lab.viewModel().recordings().show(session, "lesson.hearsay");
    });

    lab.until(() -> lab.isShown("#pastBanner") && !lab.isShown("#lessonPane"));
  }

  @Test
  void theSheetOfKeysFitsWindowsOfAnyHeight() {
    for (var height : List.of(600, 690, 780)) {
      lab.run(() -> {
        lab.stage().setWidth(1.6 * height);
        lab.stage().setHeight(height);
      });
      lab.robot().type(KeyCode.F1);
      lab.until(() -> lab.isInside("#content"));
      lab.robot().type(KeyCode.ESCAPE);
      lab.until(() -> !lab.isShown("#content"));
    }
  }
}
