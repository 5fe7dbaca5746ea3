package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.group.HullLayout;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class GraphNotesTest {
  private static final Box AREA = new Box(0, 0, 1280, 650);

  @Test
  void legendRatherStandsWhereNoHullAroundACardWouldCrossIt() {
    var notes = onFx(() -> new GraphNotes(new SimpleBooleanProperty()));
    var usual = onFx(() -> legend(notes, new Box(600, 300, 50, 50)));

    var beside = new Box(usual.x() - 70, usual.y(), 50, 20);

    assertThat(onFx(() -> legend(notes, beside)).overlaps(beside.grown(30))).isFalse();
  }

  @Test
  void whereNoRowFitsTheLegendIsAColumn() {
    var notes = onFx(() -> new GraphNotes(new SimpleBooleanProperty()));
    onFx(() -> new Scene(notes));
    var row = onFx(() -> legend(notes, new Box(600, 300, 50, 50)));

    var wide = new Box(AREA.x(), AREA.y(), row.x() - AREA.x() + 1, AREA.height());

    var column = onFx(() -> legend(notes, wide));
    assertThat(column.overlaps(wide)).isFalse();
    assertThat(column.height()).isGreaterThan(3 * row.height());
  }

  @Test
  void legendLeavesACornerThatASideCrossesBetweenItsCards() {
    var notes = onFx(() -> new GraphNotes(new SimpleBooleanProperty()));
    onFx(() -> new Scene(notes));
    var usual = onFx(() -> legend(notes, new Box(600, 300, 50, 50)));
    var one = new Box(usual.x() - 90, usual.y(), 50, 20);
    var other = new Box(usual.right() - 50, usual.y() - 60, 50, 20);
    var plan =
        new CardPlan(
            CardMetrics.full(16), Map.of("n1", one, "n2", other, "n3", new Box(300, 300, 50, 20)));
    var sides =
        List.of(new Group(0, Set.of("n1", "n2"), Set.of()), new Group(1, Set.of("n3"), Set.of()));
    var hull = HullLayout.outlines(sides, plan).get(sides.getFirst());

    assertThat(hull.touches(usual)).isTrue();
    assertThat(hull.touches(onFx(() -> legend(notes, sides, plan)))).isFalse();
  }

  private static Box legend(GraphNotes notes, Box card) {
    return legend(notes, List.of(), new CardPlan(CardMetrics.full(16), Map.of("n1", card)));
  }

  private static Box legend(GraphNotes notes, List<Group> sides, CardPlan plan) {
    notes.show(sides, DetailLevel.EXPLORE, false, false, ClusterSnapshot.EMPTY);
    notes.place(AREA, plan, new Box(0, 0, 0, 0));
    return notes.taken().getLast();
  }
}
