package hearsay.ui.graph.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.ui.graph.discovery.Registrations.Call;
import hearsay.ui.graph.discovery.Registrations.Phase;
import hearsay.ui.graph.geometry.Box;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegistrationsTest {
  private static final Box SERVER = new Box(600, 0, 300, 100);
  private static final Box CARD = new Box(650, 200, 200, 150);

  @Test
  void newcomerAsksIsAnsweredAndThenNeedsNoLine() throws Exception {
    assertThat(phases("show inside; join"))
        .containsExactly(List.of(), List.of(Phase.ASKING), List.of(Phase.ANSWERED), List.of());
  }

  @Test
  void stoppedServerGivesNoAnswer() throws Exception {
    assertThat(phases("crash discovery; join")).containsExactly(List.of(), List.of(Phase.REFUSED));
  }

  /// Returns the phases of the lines at each moment at which they change.
  private static List<List<Phase>> phases(String steps) throws Exception {
    var base = ClusterSettings.of(1).withHost(new MemoryHost());
    var journal = StoryRecorder.record(Story.parse("nodes 2; " + steps), base).journal();
    var phases = new ArrayList<List<Phase>>();
    for (long at = journal.begin(); at <= journal.end(); at++) {
      var shown = calls(journal.snapshotAt(at)).stream().map(Call::phase).toList();
      if (phases.isEmpty() || !shown.equals(phases.getLast())) {
        phases.add(shown);
      }
    }
    return phases;
  }

  private static List<Call> calls(ClusterSnapshot now) {
    var calls = Registrations.of(now, _ -> CARD, SERVER, 16).calls();
    assertThat(calls)
        .allMatch(
            it -> it.line().start().y() == CARD.y() && it.line().end().y() == SERVER.bottom());
    return calls;
  }
}
