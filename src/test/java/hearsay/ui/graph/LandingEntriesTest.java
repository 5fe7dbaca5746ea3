package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.story.Story;
import hearsay.story.StoryRunner;
import hearsay.ui.OnFx;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.LabSettings;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

/// Checks that the enlarged entries depend only on the moment shown, and not on earlier frames.
@ExtendWith(ApplicationExtension.class)
class LandingEntriesTest {
  private static final long LANDING_MILLIS = 200;

  @Test
  void secondArrivalIsEnlargedWhileTheFirstIsStillLanding() throws Exception {
    var story = Story.parse("nodes 3; n1+1>m1 n2+1>m2 m1>n3 m2>n3");
    var cluster = Cluster.start(story.setup().applyTo(ClusterSettings.of(1)));
    var ends = new ArrayList<Long>();
    for (var entry : story.entries()) {
      StoryRunner.play(cluster, List.of(entry));
      ends.add(cluster.journal().end());
    }
    var model = onFx(() -> new LabViewModel(cluster, LabSettings.DEFAULT));
    try {
      var enlarged =
          onFx(
              () -> {
                var graph = new GraphView(model);
                new Scene(graph, 900, 620).snapshot(null);
                graph.show(landing(cluster.journal(), ends.get(1), ends.get(2)));
                graph.show(landing(cluster.journal(), ends.get(2), ends.get(3)));
                return graph.lookup("#node-n3").lookupAll(":changed").stream()
                    .map(Node::getScaleX)
                    .toList();
              });

      assertThat(enlarged).isNotEmpty().allMatch(scale -> scale > 1);
    } finally {
      OnFx.close(model);
    }
  }

  private static ShownMoment landing(Journal journal, long from, long to) {
    var entries = journal.read(from, (int) (to - from));
    var arrival =
        entries.stream()
            .filter(it -> it.event() instanceof JournalEvent.FrameDelivered)
            .findFirst()
            .orElseThrow();
    var wallNanos = (arrival.wallMillis() + LANDING_MILLIS) * 1_000_000;
    return new ShownMoment(
        journal.snapshotAt(from),
        journal.snapshotAt(to),
        entries,
        true,
        false,
        arrival.atNanos(),
        wallNanos);
  }
}
