package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.message.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What the message bar shows in answer to a command is also spoken.
class SpokenNoticesTest {
  @Test
  void aCaptionIsSpokenOnceEachTimeThatItIsShown() throws IOException {
    try (var lab = new PulsedLab()) {
      var heard = listen(lab);

      for (int press = 0; press < 2; press++) {
        lab.model().captions().showText("No room");
        lab.pulse();
        lab.model().captions().prolong();
        lab.pulse();
      }

      assertThat(heard).filteredOn(it -> it.contains("No room")).hasSize(2);
    }
  }

  @Test
  void aNoticeIsSpokenWithItsRemedy() throws IOException {
    try (var lab = new PulsedLab()) {
      var heard = listen(lab);

      lab.model().notices().add(Notice.warning("The disk is full", "Free some space"));
      lab.pulse();

      assertThat(heard).anyMatch(it -> it.contains("The disk is full. Free some space."));
    }
  }

  private static List<String> listen(PulsedLab lab) {
    var heard = new ArrayList<String>();
    lab.model().announcer().lineProperty().subscribe((_, line) -> heard.add(line));
    return heard;
  }
}
