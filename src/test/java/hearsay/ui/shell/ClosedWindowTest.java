package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.format.CurrentLanguage;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class ClosedWindowTest {
  @RegisterExtension final LabOnScreen lab = new LabOnScreen();

  @Test
  void changingTheLanguageDoesNotRestyleAClosedWindow() {
    var button = lab.onFx(() -> lab.node("#pause"));

    lab.run(() -> {
      lab.window().close();
      button.setStyle("-fx-rotate: 90"); // takes effect only if CSS is applied again
      CurrentLanguage.set(Locale.GERMAN);
    });

    assertThat(lab.onFx(button::getRotate)).isZero();
  }
}
