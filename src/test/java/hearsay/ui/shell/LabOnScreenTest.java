package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class LabOnScreenTest {
  @Test
  void dialogDoesNotOutliveItsTest() throws Exception {
    var lab = new LabOnScreen();
    lab.beforeEach(null);
    try {
      lab.run(() -> lab.window().actions().get("help.glossary").run());
      lab.until(() -> lab.isShown(".definition"));
    } finally {
      lab.afterEach(null);
    }

    assertThat(lab.onFx(() -> List.copyOf(Window.getWindows()))).isEmpty();
  }
}
