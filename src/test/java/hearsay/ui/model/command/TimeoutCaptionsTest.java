package hearsay.ui.model.command;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.StuckCluster;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The message bar shows a timeout, whichever thread meets it.
class TimeoutCaptionsTest {
  private final StuckCluster stuck;
  private final PulsedLab lab;

  TimeoutCaptionsTest() throws IOException {
    stuck = new StuckCluster(2);
    lab = new PulsedLab(stuck.cluster());
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void pauseShowsItsTimeout() {
    stuck.block("n2");
    stuck.expireWaits();

    lab.model().pace().togglePause();

    assertShows("timeout.pause");
  }

  @Test
  void stepShowsATimeoutOnTheClockThread() {
    stuck.cluster().time().pause();
    stuck.cluster().operate("n1", 1).join();
    stuck.block("n2");
    stuck.expireWaits();

    lab.model().pace().step();

    assertShows("timeout.step");
  }

  @Test
  void updateShowsTheTimeoutThatItThrows() {
    stuck.cluster().manual().setOn(true);
    stuck.expireWaits();

    lab.model().operations().operate("n1", StuckCluster.BLOCKING);

    assertShows("timeout.move");
  }

  @Test
  void concurrentUpdatesShowTheTimeoutOfTheirFuture() {
    var cluster = stuck.cluster();
    cluster.removeNode("n2");
    cluster.time().pause();
    await().until(cluster.member("n1").runner()::isIdle);
    stuck.expireWaits();

    lab.model().operations().arm("n1", StuckCluster.BLOCKING);
    lab.model().operations().fireArmed();

    assertShows("timeout.batch.late");
  }

  private void assertShows(String key) {
    lab.until(() -> !lab.caption().text().isEmpty());
    assertThat(lab.caption().text()).matches(CLUSTER.pattern(key, ANY, ANY));
  }
}
