package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import java.awt.geom.Line2D;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IslandShapesTest {
  private static final Box STAGE = Stages.WHOLE.get(1);

  @ParameterizedTest
  @CsvSource({
    "RING, abbaa",
    "RING, aabba",
    "RING, aabbba",
    "RING, aaabbbaa",
    "RING, aaaabbbb",
    "RING, aaabbbbbbaaa",
    "RING, abbbaaaaaaaa",
    "RING, aabbc",
    "RING, aaabbbcc",
    "RING, aaaabbbbcccc",
    "LINE, aaabb",
    "LINE, aaaabbbb",
    "LINE, aabbbccc"
  })
  void noLinkOfACutRingOrLineCrossesAnotherOrACard(Topology topology, String split) {
    var now = Splits.world(topology, split).snapshot();
    var plan = Splits.plan(now, STAGE);
    var links = now.links().keySet().stream().map(Link::undirected).distinct().toList();

    assertThat(plan.islands()).hasSizeGreaterThan(1);
    for (var link : links) {
      var ends = List.of(link.from(), link.to());
      assertThat(links)
          .filteredOn(other -> !ends.contains(other.from()) && !ends.contains(other.to()))
          .noneMatch(other -> line(link, plan).intersectsLine(line(other, plan)));
      assertThat(plan.boxes().keySet())
          .filteredOn(card -> !ends.contains(card))
          .map(plan::box)
          .as("%s", link)
          .noneMatch(it -> line(link, plan).intersects(it.x(), it.y(), it.width(), it.height()));
    }
  }

  private static Line2D line(Link link, CardPlan plan) {
    var from = plan.box(link.from()).center();
    var to = plan.box(link.to()).center();
    return new Line2D.Double(from.x(), from.y(), to.x(), to.y());
  }

  @Test
  void cardsKeepTheirOrderWhenABoardLowersTheStage() {
    var now = Splits.world("abbaa").snapshot();

    for (var stage : List.of(STAGE, new Box(0, 0, 1366, 360), new Box(0, 0, 1000, 270))) {
      var plan = Splits.plan(now, stage);
      List<Point> at =
          IntStream.rangeClosed(1, 5).mapToObj(i -> plan.box("n" + i).center()).toList();

      assertThat(at.get(0).y()).as("n1 above n4").isLessThan(at.get(3).y());
      assertThat(at.get(1).y()).as("n2 above n3").isLessThan(at.get(2).y());
      assertThat(at.get(4).x()).as("n5 outside").isLessThan(Math.min(at.get(0).x(), at.get(3).x()));
    }
  }
}
