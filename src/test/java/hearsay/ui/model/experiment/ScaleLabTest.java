package hearsay.ui.model.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.ui.model.pulse.PulseListeners;
import hearsay.verify.simulation.scale.MassFailure;
import hearsay.verify.simulation.scale.ScalePoint;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScaleLabTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final ScaleLab lab = new ScaleLab(new PulseListeners());

  private boolean isIdle() {
    lab.onFrame();
    return lab.progressProperty().get() == ScaleLab.IDLE;
  }

  @Test
  @Tag("long")
  void pointsComeInOrderAndThenItRests() {
    lab.start(100);

    await().atMost(LIMIT).until(this::isIdle);

    assertThat(lab.points()).extracting(ScalePoint::nodes).containsExactly(10, 30, 100);
    assertThat(lab.failureProperty().get()).isEmpty();
  }

  @Test
  @Tag("long")
  void massFailuresComeInOrderAndLeaveThePointsAlone() {
    lab.start(10);
    await().atMost(LIMIT).until(this::isIdle);

    lab.startMassFailure(100);
    await().atMost(LIMIT).until(this::isIdle);

    assertThat(lab.massFailures())
        .extracting(MassFailure::percent)
        .containsExactly(10, 20, 30, 40, 50, 60, 70, 80, 90, 95);
    assertThat(lab.points()).hasSize(1);
  }

  @Test
  void whoCancelsKeepsWhatIsThereAndMayBeginAnew() {
    lab.start(100_000);
    await()
        .atMost(LIMIT)
        .until(() -> {
          lab.onFrame();
          return !lab.points().isEmpty();
        });

    lab.cancel();
    boolean isIdleAtOnce = isIdle();
    int kept = lab.points().size();
    lab.start(10);
    await().atMost(LIMIT).until(this::isIdle);

    assertThat(isIdleAtOnce).isTrue();
    assertThat(kept).isPositive();
    assertThat(lab.points()).extracting(ScalePoint::nodes).containsExactly(10);
  }

  @Test
  void offersAMillionNodesOnlyWhereTheyFit() {
    assertThat(ScaleLab.fitting(1L << 30)).containsExactly(1_000, 10_000, 100_000);
    assertThat(ScaleLab.fitting(8L << 30)).endsWith(1_000_000);
  }
}
