package hearsay.ui.shell.mode;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import hearsay.cluster.MemoryHost;
import hearsay.ui.OnFx;
import hearsay.ui.shell.action.Shortcut;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxToolkit;

@Tag("long")
class PresentKeyTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"MAC, P, F5", "WINDOWS, F5, P"})
  void presentDisplaysAKeyThatNeedsNoFn(OperatingSystem system, String displayed, String other)
      throws Exception {
    FxToolkit.registerPrimaryStage();
    var keys = new ArrayList<String>();

    OnFx.onFx(() -> {
      system.simulate(() -> keys.addAll(presentKeys()));
      return true;
    });

    assertThat(keys).startsWith(displayed, other);
  }

  private List<String> presentKeys() {
    try (var window = new TestWindow(new MemoryHost(), directory)) {
      return window.actions.get("name.projector").shortcuts().stream().map(Shortcut::text).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
