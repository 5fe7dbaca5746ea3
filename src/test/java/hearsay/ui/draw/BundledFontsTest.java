package hearsay.ui.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.text.Font;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

class BundledFontsTest {
  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @Test
  void installsEveryWeight() {
    BundledFonts.install();

    assertThat(Font.getFontNames()).contains("Inter Regular", "Inter Semi Bold", "Inter Bold");
  }

  @Test
  void loadsAFontFromAPathThatIsEscapedInUrls(@TempDir Path folder) throws Exception {
    var file = folder.resolve("my fonts #1 100%.otf");
    Files.copy(Path.of("assets/fonts/Inter-Regular.otf"), file);

    assertThat(BundledFonts.load(file.toUri().toURL()))
        .extracting(Font::getFamily)
        .isEqualTo("Inter");
  }
}
