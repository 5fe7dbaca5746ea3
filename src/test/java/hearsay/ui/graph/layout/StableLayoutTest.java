package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StableLayoutTest {
  @ParameterizedTest
  @CsvSource({"1280,530,LECTURE", "936,400,EXPLORE", "1920,860,LECTURE"})
  void sixtyNodesKeepTheirRelativePositionsWhenTheGraphIsResized(
      int width, int height, DetailLevel level) {
    var snapshot = GraphWorld.mesh(60).snapshot();
    var layout = new StableLayout();
    var lecture = TextSize.of(DetailLevel.LECTURE, false, 1);
    var before = layout.plan(new Box(0, 0, 1280, 560), snapshot, Map.of(), lecture);

    var after =
        layout.plan(new Box(0, 0, width, height), snapshot, Map.of(), TextSize.of(level, false, 1));

    assertThat(Clearance.areApart(List.copyOf(after.boxes().values()), 1)).isTrue();
    assertThat(before.boxes())
        .allSatisfy((node, box) -> {
          var scaled = new Point(box.center().x() * width / 1280, box.center().y() * height / 560);
          assertThat(after.box(node).contains(scaled)).as(node).isTrue();
        });
  }
}
