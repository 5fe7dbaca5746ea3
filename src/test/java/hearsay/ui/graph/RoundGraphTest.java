package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.run.PlayedStory;
import hearsay.ui.draw.SvgScene;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.LabSettings;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Scene;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
@Tag("long")
class RoundGraphTest {
  private static final Texts ROUNDS = Texts.of(GraphView.class, "rounds");

  @ParameterizedTest
  @CsvSource({"5, mesh, 10", "30, mesh, 1", "100, grid, 180"})
  void onlyALargeMeshHidesItsOpenLinks(int nodes, String topology, int drawn) throws Exception {
    var story = "nodes %d; topology %s; gossip pull; cut n1-n2; round".formatted(nodes, topology);
    var now = PlayedStory.of(story).latest();
    var plan = RoundLayout.plan(now);

    var frame = LinkFrames.of(now, LinkFrames.pairs(now, plan), plan, LinkFrames.Emphasis.NONE);

    assertThat(frame.lines())
        .hasSize(drawn)
        .allMatch(line -> LinkHits.at(frame, line.route().at(0.5)).isPresent());
    assertThat(frame.marks()).containsOnlyKeys(new Link("n1", "n2"));
  }

  @ParameterizedTest
  @CsvSource({"30", "50", "100"})
  void manyNodesAreLegibleAndLeaveRoomForArrows(int nodes) throws Exception {
    var now = PlayedStory.of("nodes " + nodes + "; gossip push; n1+1").latest();

    var metrics = RoundLayout.plan(now).metrics();

    assertThat(metrics.em()).isGreaterThan(CardMetrics.SMALLEST_VALUE);
    assertThat(nodes * metrics.area()).isLessThan(0.21 * 900 * 500);
  }

  @Test
  void arrowsAndRolesFollowTheJournalEntryByEntry() throws Exception {
    var journal = PlayedStory.of("nodes 2; gossip push stop after 1; n1+1; round; round; n2+1");
    var useful = ROUNDS.get("call.useful", "n1", "n2");
    var useless = ROUNDS.get("call", "n2", "n1");
    var stopped = ROUNDS.get("stopped");

    var pictures = onFx(() -> picturesAfterRoundsAndAtTheEnd(journal));

    assertThat(pictures.get(0)).contains(useful).doesNotContain(useless, stopped);
    assertThat(pictures.get(1)).contains(stopped).doesNotContain(useful, useless);
    assertThat(pictures.get(2)).doesNotContain(useful, useless);
  }

  private static List<String> picturesAfterRoundsAndAtTheEnd(Journal journal) {
    var model = new LabViewModel(ClusterSettings.of(1), LabSettings.DEFAULT);
    try {
      model.appearance().reducedMotionProperty().set(true); // no time passes for a slide
      var graph = new GraphView(model);
      var scene = new Scene(graph, 900, 500);
      graph.applyCss();
      graph.layout();
      var pictures = new ArrayList<String>();
      for (var entry : journal.read(journal.begin(), Integer.MAX_VALUE)) {
        var before = journal.snapshotAt(entry.position());
        var now = ClusterFold.apply(before, List.of(entry));
        graph.show(new ShownMoment(before, now, List.of(entry), false, false, now.atNanos(), 0));
        if (entry.event() instanceof JournalEvent.GossipRoundEnded
            || now.position() == journal.end()) {
          pictures.add(SvgScene.document(scene));
        }
      }
      return pictures;
    } finally {
      model.close();
    }
  }
}
