package hearsay.ui.graph;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.io.IOException;
import java.util.Map;

/// Plays stories about gossip in rounds without sockets.
public final class RoundStories {
  private RoundStories() {}

  public static Journal play(String story) throws IOException, StoryException {
    return play(Rule.PN, story);
  }

  public static Journal play(Rule rule, String story) throws IOException, StoryException {
    var settings = ClusterSettings.of(1).withRule(rule).withHost(new MemoryHost());
    return StoryRecorder.record(Story.parse(story), settings).journal();
  }

  /// Lays out a graph beside the Gossip panel of a small window.
  public static CardPlan plan(ClusterSnapshot snapshot) {
    var text = TextSize.of(DetailLevel.LECTURE, false, 1);
    return CardLayout.plan(
        900,
        500,
        snapshot.nodes().keySet(),
        snapshot.topology(),
        Map.of(),
        text,
        CardForm.of(snapshot));
  }
}
