package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessagesAfterBackTest {
  @Test
  @Tag("long")
  void messagesSurviveAnUpdateAfterBackOnBothSidesOfAComparison() throws IOException {
    var settings =
        ClusterSettings.of(3).withHost(new MemoryHost()).withHopNanos(Pace.LECTURE_HOP_NANOS);
    try (var lab = new PulsedLab(settings)) {
      var main = lab.model();
      main.choice().askFor(ComparisonVariant.of(Rule.VERSIONED));
      lab.until(() -> main.comparison().shownProperty().get() != null);
      main.operations().operate("n1", 1);
      lab.until(() -> updates(main).size() == 2 && updates(other(main)).size() == 2);
      var own = updates(main);
      var others = updates(other(main));
      main.operations().operate("n2", 1);
      lab.until(() -> lab.value("n3") == 2);

      main.steps().back();
      main.operations().operate("n3", 5);
      lab.until(() -> lab.value("n2") == 6);

      assertThat(delivered(main)).containsAll(own);
      assertThat(delivered(other(main))).containsAll(others);
    }
  }

  private static LabViewModel other(LabViewModel main) {
    return Objects.requireNonNull(main.comparison().shownProperty().get());
  }

  /// Returns the messages in flight that carry an update.
  private static List<FrameKey> updates(LabViewModel side) {
    var now = side.cluster().journal().latest();
    return now.flights().values().stream()
        .filter(now::wouldChangeReceiver)
        .map(InFlightMessage::frame)
        .toList();
  }

  private static List<FrameKey> delivered(LabViewModel side) {
    return side.cluster().journal().read(0, Integer.MAX_VALUE).stream()
        .map(it -> it.event() instanceof JournalEvent.FrameDelivered event ? event.frame() : null)
        .filter(Objects::nonNull)
        .toList();
  }
}
