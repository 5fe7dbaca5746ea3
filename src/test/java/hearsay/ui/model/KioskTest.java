package hearsay.ui.model;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.ui.model.settings.DetailLevel;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KioskTest {
  private static final Texts TEXTS = Texts.of(Kiosk.class);
  private static final long SECOND_NANOS = 1_000_000_000L;

  @Test
  void aloneItPlaysOnTheRunControllerUntilATouchGivesAFreshOneToAVisitor() throws IOException {
    try (var lab = new PulsedLab()) {
      var level = lab.model().appearance().levelProperty();
      level.set(DetailLevel.EXPLORE);
      var kiosk = lab.model().startKiosk();
      assertThat(level.get()).as("where a touch cuts").isEqualTo(DetailLevel.LECTURE);
      var said = new LinkedHashSet<String>();
      lab.until(() -> {
        lab.sleep(SECOND_NANOS);
        said.add(lab.caption().text());
        return said.contains(TEXTS.get("kiosk.touch"));
      });

      assertThat(said)
          .containsSubsequence(
              Stream.of("count", "agree", "cut", "apart", "heal", "together", "touch")
                  .map(act -> TEXTS.get("kiosk." + act))
                  .toList());
      assertThat(lab.value("n1")).isEqualTo(4);

      kiosk.onInput();
      lab.until(() ->
          lab.value("n1") == 0 && lab.caption().text().startsWith(LAB.text("kiosk.greeting")));
      lab.model().operations().operate("n2", 1);
      lab.until(() -> lab.value("n1") == 1);
      kiosk.onInput();
      lab.sleep(Kiosk.IDLE_TIMEOUT_NANOS - SECOND_NANOS);
      lab.pulse();
      assertThat(kiosk.unattendedProperty().get()).as("a minute to think").isFalse();

      lab.sleep(2 * SECOND_NANOS);
      lab.pulse();
      assertThat(kiosk.unattendedProperty().get()).isTrue();
    }
  }
}
