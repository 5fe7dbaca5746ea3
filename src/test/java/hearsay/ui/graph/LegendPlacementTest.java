package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class LegendPlacementTest {
  @Test
  void aLegendThatWouldReachThePauseBannerIsShortened() {
    var row = onFx(() -> legend(new Box(0, 0, 2_000, 400), new Box(0, 0, 10, 10)));
    var narrow = new Box(0, 0, row.width() + 60, 400);
    var cards = narrow.grown(-row.height() - 6);

    var legend = onFx(() -> legend(narrow, cards));

    assertThat(legend.width()).isPositive();
    assertThat(legend.x()).isGreaterThanOrEqualTo(narrow.width() / 2);
  }

  private static Box legend(Box area, Box cards) {
    var notes = new GraphNotes(new SimpleBooleanProperty());
    var _ = new Scene(notes);
    notes.setBannerShown(true);
    notes.show(List.of(), DetailLevel.EXPLORE, false, false, ClusterSnapshot.EMPTY);
    notes.place(area, new CardPlan(CardMetrics.full(16), Map.of("n1", cards)), new Box(0, 0, 0, 0));
    return notes.taken().getLast();
  }
}
