package hearsay.ui.graph.link;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.geometry.Segment;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.LinkWeight;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LinkHitsTest {
  private static final LinkLine UPPER = line("n1", "n2", 0, LinkState.OPEN, LinkWeight.EAGER);
  private static final LinkLine LOWER = line("n3", "n4", 12, LinkState.OPEN, LinkWeight.EAGER);
  private static final LinkLine CUT = line("n5", "n6", 40, LinkState.SEVERED, LinkWeight.EAGER);
  private static final LinkLine FAINT = line("n7", "n8", 13, LinkState.OPEN, LinkWeight.FAINT);
  private static final LinkFrame FRAME =
      new LinkFrame(List.of(UPPER, LOWER, CUT, FAINT), Set.of(), Set.of(), Map.of());

  private static final CardPlan NOWHERE = new CardPlan(CardMetrics.full(16), Map.of());

  @Test
  void linkIsHitInAZoneOfTwentyFourPixels() {
    assertThat(LinkHits.at(FRAME, new Point(50, -12))).contains(UPPER);
    assertThat(LinkHits.at(FRAME, new Point(50, -12.5))).isEmpty();
  }

  @Test
  void nearestLinkWins() {
    assertThat(LinkHits.at(FRAME, new Point(50, 5))).contains(UPPER);
    assertThat(LinkHits.at(FRAME, new Point(50, 7))).contains(LOWER);
  }

  @Test
  void linkThatIsSeenWinsOverAFaintOne() {
    assertThat(LinkHits.at(FRAME, new Point(50, 13))).contains(LOWER);
  }

  @Test
  void shiftMeansTheDirectionThatLeavesTheNearerNode() {
    assertThat(UPPER.leavingNearer(new Point(20, 3))).isEqualTo(new Link("n1", "n2"));
    assertThat(UPPER.leavingNearer(new Point(80, 3))).isEqualTo(new Link("n2", "n1"));
  }

  @Test
  void knifeCutsWhatItCrossesAndIsNotYetCut() {
    var knife = new Segment(new Point(50, -20), new Point(60, 60));

    assertThat(LinkHits.crossed(FRAME, NOWHERE, knife))
        .containsExactlyInAnyOrder(UPPER.pair(), LOWER.pair(), FAINT.pair());
  }

  @Test
  void knifeCutsAlsoLinksThatAreNotDrawn() {
    var idle = new Link("n1", "n2");
    var frame = new LinkFrame(List.of(), Set.of(idle), Set.of(), Map.of());
    var plan =
        new CardPlan(
            CardMetrics.full(16),
            Map.of("n1", new Box(0, 0, 10, 10), "n2", new Box(90, 0, 10, 10)));

    var knife = new Segment(new Point(50, -20), new Point(50, 20));

    assertThat(LinkHits.crossed(frame, plan, knife)).containsExactly(idle);
  }

  @Test
  void shortKnifeCutsNothing() {
    var knife = new Segment(new Point(50, -20), new Point(60, -1));

    assertThat(LinkHits.crossed(FRAME, NOWHERE, knife)).isEmpty();
  }

  @Test
  void wordsSayWhatAClickWillDo() {
    assertThat(LinkTooltips.onCut(UPPER, UPPER.pair()))
        .isEqualTo(GRAPH.text("click.open", "n1–n2", "n1→n2"));
    assertThat(LinkTooltips.onCut(CUT, CUT.pair()))
        .isEqualTo(GRAPH.text("click.cut", "n5–n6", "n5→n6"));
  }

  private static LinkLine line(
      String from, String to, double y, LinkState state, LinkWeight weight) {
    var way = new Route(new Segment(new Point(0, y), new Point(100, y)));
    return new LinkLine(new Link(from, to), way, state, state, weight, LinkDegradation.NONE, false);
  }
}
