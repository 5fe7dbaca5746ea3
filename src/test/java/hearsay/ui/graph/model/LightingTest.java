package hearsay.ui.graph.model;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Tally;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.causality.Causality;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.spread.Rumour;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState.Highlight;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LightingTest {
  private final GraphWorld world = GraphWorld.mesh(3);

  @Test
  void nothingIsLitByDefault() {
    assertThat(lit(Selection.NONE, Highlight.NONE)).isSameAs(Highlights.NONE);
  }

  @Test
  void rumourIsShownAsFarAsItHadComeByTheMoment() {
    var now = world.end();
    var frame = new FrameKey(1, 0, 0);
    var rumour =
        new Rumour(
            0,
            "n1",
            new Tally(1, 0),
            Map.of(
                "n1", new Rumour.Receipt(0, 0, 0, null, null, 0),
                "n2", new Rumour.Receipt(1, now - 1, 0, frame, "n1", 0),
                "n3", new Rumour.Receipt(2, now, 0, frame, "n2", 0)),
            null,
            null);

    var lighting = lit(Selection.NONE, new Highlight.Trace(rumour));

    assertThat(lighting.of("n1").text()).isEqualTo(GRAPH.text("light.origin") + " · 0:00.0");
    assertThat(lighting.of("n2").text())
        .isEqualTo(GRAPH.text("light.hop", 1) + " · 0:0" + (now - 1) + ".0");
    assertThat(lighting.of("n3").text())
        .as("will hear only later")
        .isEqualTo(GRAPH.text("light.unheard"));
    assertThat(lighting.links()).containsExactly(new LinkHighlight(new Link("n1", "n2"), 1));
  }

  @Test
  void frameOnItsWayLightsItsLinkAndOneThatIsNotItsEndsToo() {
    var link = new Link("n1", "n2");
    var frame = world.send("n1", "n2", GraphWorld.HOP_NANOS);
    var selection = new Selection.Frame(frame, link, world.end() - 2);

    var flying = lit(selection, Highlight.NONE);
    world.deliver(frame, "n1", "n2", Reception.KNEW);
    var over = lit(selection, Highlight.NONE);

    assertThat(flying.links()).containsExactly(new LinkHighlight(link, LinkHighlight.SELECTED));
    assertThat(flying.cards()).isEmpty();
    assertThat(over.links()).isEqualTo(flying.links());
    assertThat(over.cards()).containsOnlyKeys("n1", "n2");
  }

  @Test
  void nodesThatAreNotYetOrNoLongerInvolvedFade() {
    var now = world.end();
    var causality = new Causality(now - 1, Map.of("n1", now - 1), Map.of("n1", now - 1, "n3", now));

    var before = lit(Selection.NONE, new Highlight.Cone(causality));
    world.click("n1");
    var after = lit(Selection.NONE, new Highlight.Cone(causality));

    assertThat(before.of("n1").text()).isEqualTo(GRAPH.text("light.picked"));
    assertThat(before.of("n2").kind()).isEqualTo(CardHighlight.Kind.DIMMED);
    assertThat(before.of("n3").kind()).isEqualTo(CardHighlight.Kind.DIMMED);
    assertThat(after.of("n3").text()).isEqualTo(GRAPH.text("light.future"));
  }

  @Test
  void whoLedToAnEventAndWasReachedByItSinceIsNotCalledItsConsequence() {
    var now = world.end();
    var causality =
        new Causality(now - 2, Map.of("n1", now - 3, "n2", now - 2), Map.of("n1", now - 1));

    assertThat(lit(Selection.NONE, new Highlight.Cone(causality)).of("n1").text())
        .isEqualTo(GRAPH.text("light.both"));
  }

  private Highlights lit(Selection selection, Highlight light) {
    return Highlights.of(
        world.snapshot(), selection, List.of(), light, position -> "0:0" + position + ".0");
  }
}
