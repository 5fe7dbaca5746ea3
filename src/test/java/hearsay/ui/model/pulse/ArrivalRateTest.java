package hearsay.ui.model.pulse;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArrivalRateTest {
  private static final long MILLI = 1_000_000;
  private static final long LAST_FRAME = 60_000 * MILLI;

  @Test
  void theFullRateEndsWithTheLastMessageButItsLightStillFades() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    story.send("n1", "n2");
    var now = story.snapshot();
    var rate = new PulseRate(new MessageFilter(() -> story.spread(1)), 0);

    rate.onFrame(
        new ShownMoment(now, now, List.of(), false, true, 0, LAST_FRAME), false, false, LAST_FRAME);

    assertThat(rate.pauseMillis(LAST_FRAME + 20 * MILLI)).isZero();
    assertThat(rate.pauseMillis(LAST_FRAME + 200 * MILLI)).isEqualTo(PulseRate.IDLE_MILLIS);
    assertThat(rate.isDue(LAST_FRAME + 500 * MILLI, List.of())).isTrue();
  }
}
