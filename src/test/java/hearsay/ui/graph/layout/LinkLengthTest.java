package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Topology;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LinkLengthTest {
  @ParameterizedTest
  @CsvSource({"674,540,false", "650,510,true", "1024,540,false", "1024,510,true", "1920,800,true"})
  void fiveFullCardsLeaveRoomForAMessageOnEveryLink(int width, int height, boolean isProjector) {
    var names = List.of("n1", "n2", "n3", "n4", "n5");
    var text = TextSize.of(DetailLevel.LECTURE, isProjector, 1);

    var plan = CardLayout.plan(width, height, names, "mesh", Map.of(), text, CardForm.COUNTER);

    assertThat(plan.metrics().size()).isEqualTo(CardSize.FULL);
    for (var i = 0; i < names.size(); i++) {
      var link = Segment.between(plan.box(names.get(i)), plan.box(names.get((i + 1) % 5)));
      assertThat(link.length()).as("%s, %s", names.get(i), plan.metrics()).isGreaterThan(70);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void everyLinkAmongUpToTwelveCardsHasRoomForACutMark(Topology topology) {
    var softly = new SoftAssertions();
    var text = TextSize.of(DetailLevel.LECTURE, false, 1);
    for (var width : List.of(1024, 1366)) {
      for (var count = 2; count <= 12; count++) {
        var names = IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList();
        var plan =
            CardLayout.plan(width, 530, names, topology.text(), Map.of(), text, CardForm.COUNTER);
        var shortest =
            topology.links(names, 1).stream()
                .mapToDouble(
                    link -> Segment.between(plan.box(link.from()), plan.box(link.to())).length())
                .min()
                .orElseThrow();

        var what = "%d nodes in %d pixels: %s".formatted(count, width, plan.metrics());
        softly.assertThat(shortest).as(what).isGreaterThanOrEqualTo(44);
        softly.assertThat(plan.metrics().size()).as(what).isNotEqualTo(CardSize.TINY);
      }
    }
    softly.assertAll();
  }
}
