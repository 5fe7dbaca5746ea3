package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MagnifierTest {
  private static final TextSize TEXT = TextSize.of(DetailLevel.LECTURE, false, 1);
  private static final Box AREA = new Box(0, 0, 1280, 560);

  @ParameterizedTest
  @CsvSource({"60,mesh,4", "300,grid,12", "1000,ring,77", "1000,mesh,20", "150,line,12"})
  void nearEnoughEachNodeIsAWholeCardThatTouchesNoOther(int count, String topology, double zoom) {
    var seen = seen(whole(count, topology), zoom);

    assertThat(seen.metrics().size()).isEqualTo(CardSize.FULL);
    assertThat(Clearance.areApart(List.copyOf(seen.boxes().values()), 0)).isTrue();
  }

  @Test
  void cardsNeverSayLessWhenTheyComeNearer() {
    var whole = whole(100, "mesh");
    var before = whole.metrics();
    for (var zoom = 1.0; zoom < 8; zoom *= 1.1) {
      var metrics = seen(whole, zoom).metrics();

      assertThat(CardMetrics.LARGEST.compare(metrics, before)).as("%s", zoom).isNotPositive();
      before = metrics;
    }
  }

  @Test
  void cardsKeepTheirPlacesInThePicture() {
    var whole = whole(60, "mesh");

    var seen = seen(whole, 3);

    whole
        .boxes()
        .forEach((name, box) -> {
          var expected = new Point(3 * box.center().x(), 3 * box.center().y());
          assertThat(seen.box(name).center().distance(expected)).isLessThan(1.5);
        });
  }

  private static CardPlan whole(int count, String topology) {
    var names = IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toList();
    return CardLayout.plan(
        AREA.width(), AREA.height(), names, topology, Map.of(), TEXT, CardForm.COUNTER);
  }

  private static CardPlan seen(CardPlan whole, double zoom) {
    var ground = new Box(0, 0, zoom * AREA.width(), zoom * AREA.height());
    return SemanticZoom.transform(
        whole, SemanticZoom.metrics(whole, zoom, ground, TEXT, CardForm.COUNTER), zoom, ground);
  }
}
