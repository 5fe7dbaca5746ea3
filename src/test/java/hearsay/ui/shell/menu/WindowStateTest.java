package hearsay.ui.shell.menu;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.LabOnScreen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Menus, cards and the title reflect what the window really shows.
@Tag("long")
class WindowStateTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void openTraceIsNamedInTheTitleAndItsCardsDiffer(@TempDir Path directory) throws IOException {
    var file =
        Files.writeString(
            directory.resolve("orders.jsonl"),
            """
            {"time":0,"node":"order-processing-service-left","event":"tick"}
            {"time":0,"node":"order-processing-service-right","event":"tick"}
            """);
    lab.run(() -> lab.viewModel().recordings().open(file));
    lab.until(() -> lab.now().isTraced());
    lab.run(() -> lab.viewModel().appearance().stageProperty().set(StageView.GRAPH));
    lab.until(() -> lab.isShown("#name-order-processing-service-right"));

    assertThat(lab.onFx(() -> lab.stage().getTitle())).contains("orders.jsonl");
    assertThat(lab.text("#name-order-processing-service-right")).endsWith("right");
    assertThat(lab.text("#totals")).isEmpty();
  }
}
