package hearsay.ui.model;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What would be lost is named before it is.
class WarningsTest {

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aClickThatIsInFlightOnlyIsNotLeftBehindInSilence(Rule rule) throws IOException {
    try (var lab = new PulsedLab(new ClusterSettings(2, rule, Topology.MESH, 0, 1))) {
      var choice = lab.model().choice();
      lab.until(
          () ->
              lab.now().links().values().stream().filter(at -> at.openSockets() > 0).count() == 2);
      lab.model().cluster().asCluster().time().pause();
      lab.model().operations().operate("n1", 1);
      lab.until(() -> isNewsHeld(lab));

      lab.model().nodes().crash("n1");
      lab.until(() -> lab.lifecycle("n1") == Lifecycle.CRASHED);

      choice.gossip().changeTree(same -> same);
      assertThat(lab.caption().text()).startsWith(LAB.text("choice.gossip.wait", "+1"));
    }
  }

  @Test
  void aWrongRuleThatEndsTheLogSaysSo() throws IOException {
    try (var lab = new PulsedLab(ClusterSettings.of(1).withLog(true))) {
      lab.model().operations().operate("n1", 1);
      lab.until(() -> !lab.now().operations().acknowledged().isEmpty());
      lab.model().choice().askFor(InjectedBug.CLOCK);
      lab.pulse();
      assertThat(lab.caption().text()).matches(LAB.pattern("choice.fresh", ANY, 0));
      lab.model().choice().askFor(InjectedBug.EARLY_ACK);
      lab.pulse();
      assertThat(lab.caption().text()).matches(LAB.pattern("choice.fresh", ANY, 1));
    }
  }

  /// By its receiver's side: a crash resets the socket, with whatever is still in it.
  private static boolean isNewsHeld(PulsedLab lab) {
    var now = lab.now();
    return lab.model().cluster().journal().read(0, 10_000).stream()
        .anyMatch(
            entry ->
                entry.event() instanceof JournalEvent.FrameHeld held
                    && now.flights().get(held.frame()) instanceof InFlightMessage flight
                    && now.wouldChangeReceiver(flight));
  }
}
