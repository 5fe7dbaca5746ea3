package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.pulse.MessageFilter;
import hearsay.ui.model.pulse.PulseRate;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageCommandsTest {
  private static final ClusterSettings MANUAL = ClusterSettings.of(2).withManual(true);

  @Test
  void aMessageThatWaitsInThePastCanBeReceivedThere() throws IOException {
    try (var lab = new PulsedLab(MANUAL)) {
      var message = waiting(lab);
      commands(lab).drop(message);
      lab.model().steps().back();
      lab.pulse();

      commands(lab).deliver(lab.now().waiting().getFirst());
      lab.pulse();

      assertThat(lab.model().timeline().isLive()).isTrue();
      assertThat(lab.value("n2")).isEqualTo(1);
    }
  }

  @Test
  void aMessageForACrashedNodeKeepsWaitingAndTheUserLearnsWhy() throws IOException {
    try (var lab = new PulsedLab(MANUAL)) {
      var message = waiting(lab);
      lab.model().cluster().crash("n2");

      commands(lab).deliver(message);

      lab.until(() -> lab.caption().text().contains("n2"));
      assertThat(lab.now().waiting()).containsExactly(message);
    }
  }

  @Test
  void theFaultsTabCanDropAWaitingMessage() throws IOException {
    try (var lab = new PulsedLab(MANUAL)) {
      lab.model().links().messages().drop(waiting(lab));

      lab.until(() -> !lab.model().isBusy());
      assertThat(lab.model().cluster().journal().latest().waiting()).isEmpty();
    }
  }

  @Test
  void aWaitingMessageLetsTheWindowIdle() throws IOException {
    try (var lab = new PulsedLab(MANUAL)) {
      var _ = waiting(lab);
      var rate = new PulseRate(new MessageFilter(() -> new Journal(() -> 0)), 0);
      var laterNanos = 60_000_000_000L;

      var moment = new ShownMoment(lab.now(), lab.now(), List.of(), false, true, 0, 0);
      rate.onFrame(moment, false, false, laterNanos);

      assertThat(rate.pauseMillis(laterNanos)).isPositive();
    }
  }

  private static InFlightMessage waiting(PulsedLab lab) {
    lab.model().operations().operate("n1", 1);
    lab.until(() -> !lab.now().waiting().isEmpty() && !lab.model().isBusy());
    return lab.now().waiting().getFirst();
  }

  private static MessageCommands commands(PulsedLab lab) {
    return new MessageCommands(lab.model().gate(), lab.model().captions());
  }
}
