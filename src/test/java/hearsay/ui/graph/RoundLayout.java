package hearsay.ui.graph;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Map;

/// The layout for tests of gossip in rounds.
public final class RoundLayout {
  private RoundLayout() {}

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
