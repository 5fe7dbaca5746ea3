package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.landing.LandingFinder;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.model.pulse.PulseRate;
import hearsay.ui.model.pulse.ShownMessages;
import org.junit.jupiter.api.Test;

class LandingLayerTest {
  @Test
  void aComparisonStandsForTwoSecondsAndIsGoneBeforeTheWindowRests() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).tell("n1", "n2");
    var now = story.snapshot();
    var landings = new LandingFinder().at(story.spread(1), now, now.atNanos(), false);
    var view = new FlightTable.View(GraphWorld.mesh(2).plan(), ShownMessages.ALL);
    var token = view.ended(now, landings).getFirst();
    long arrival = token.landing().end().wallMillis() * 1_000_000;

    assertThat(LandingLayer.opacity(token, arrival + 2_000_000_000)).isOne();
    assertThat(LandingLayer.opacity(token, arrival + PulseRate.FADE_NANOS)).isZero();
  }
}
