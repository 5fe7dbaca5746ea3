package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkHits;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnifeTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "over the edge of a card, 180, -50, 800, 2",
    "just short of both links, 400, 70, 630, 2",
    "well short of the second link, 400, 0, 400, 1",
    "short stroke near a link, 400, 60, 100, 0"
  })
  void cutsTheLinksBetweenTheCentresItSeparates(String stroke, int x, int fromY, int toY, int cut) {
    var plan =
        new CardPlan(
            CardMetrics.full(16),
            Map.of(
                "n1",
                new Box(0, 0, 200, 100),
                "n2",
                new Box(600, 0, 200, 100),
                "n3",
                new Box(0, 600, 200, 100),
                "n4",
                new Box(600, 600, 200, 100)));
    var lines = List.of(line(plan, "n1", "n2"), line(plan, "n3", "n4"));
    var frame = new LinkFrame(lines, Set.of(), Set.of(), Map.of());

    assertThat(LinkHits.crossed(frame, plan, new Segment(new Point(x, fromY), new Point(x, toY))))
        .as(stroke)
        .hasSize(cut);
  }

  private static LinkLine line(CardPlan plan, String from, String to) {
    return new LinkLine(
        new Link(from, to),
        new Route(Segment.between(plan.box(from), plan.box(to))),
        LinkState.OPEN,
        LinkState.OPEN,
        LinkWeight.EAGER,
        LinkDegradation.NONE,
        false);
  }
}
