package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkLengthTest {
  @ParameterizedTest
  @CsvSource({"674,540,false", "650,510,true", "1024,540,false", "1024,510,true", "1920,800,true"})
  void fiveFullCardsLeaveRoomForAMessageOnEveryLink(int width, int height, boolean isProjector) {
    var names = List.of("n1", "n2", "n3", "n4", "n5");
    var text = TextSize.of(DetailLevel.LECTURE, isProjector, 1);

    var plan = CardLayout.plan(width, height, names, "mesh", Map.of(), text);

    assertThat(plan.metrics().size()).isEqualTo(CardSize.FULL);
    for (var i = 0; i < names.size(); i++) {
      var link = Segment.between(plan.box(names.get(i)), plan.box(names.get((i + 1) % 5)));
      assertThat(link.length()).as("%s, %s", names.get(i), plan.metrics()).isGreaterThan(70);
    }
  }
}
