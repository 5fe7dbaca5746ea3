package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.PaintedShapes;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.flight.Slots;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TimerRingsTest {
  private static final long INTERVAL_NANOS = 8_000_000_000L;

  private final Story story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2");

  @Test
  void aNodeThatIsBehindCountsDownOnceNothingIsComing() {
    var update = story.send("n1", "n3");
    assertThat(rings(0)).isEmpty();

    story.lose(update);
    story.happens(
        new JournalEvent.RoundStarted(
            "n3", List.of(), story.snapshot().atNanos() + INTERVAL_NANOS));

    assertThat(rings(0)).isEqualTo(Map.of("n3", 1.0));
    assertThat(rings(INTERVAL_NANOS * 3 / 4)).isEqualTo(Map.of("n3", 0.25));
  }

  @Test
  void aNodeThatIsCutOffHasNothingToWaitFor() {
    story.partition(Set.of("n1", "n2"), Set.of("n3"));

    assertThat(rings(0)).isEmpty();
  }

  @Test
  void aVersionedNodeThatHasMissedAPushShowsThatItWaitsForItsPull() {
    var versioned = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2");
    versioned.lose(versioned.send("n1", "n3"));
    story.lose(story.send("n1", "n3"));

    assertThat(rings(versioned, 0).left()).containsOnlyKeys("n3");
    assertThat(rings(versioned, 0).isPull()).isTrue();
    assertThat(rings(story, 0).isPull()).isFalse();
  }

  @Test
  void aRingStandsBelowItsCardAndBesideAComparison() {
    var plan = GraphWorld.mesh(3).plan();
    var stage =
        new LandingStage(plan, Slots.ofCards(plan), new Box(0, 0, 1280, 650), Palette.of(false));
    var dock = stage.dock("n3").orElseThrow();
    var comparison = new Box(dock.right() - 80, dock.y(), 80, dock.height());
    var rings = new TimerRings(Map.of("n3", 0.5), true);

    assertThat(PaintedShapes.of(it -> rings.paint(it, stage, List.of(comparison))))
        .isNotEmpty()
        .allMatch(it -> dock.grown(1).contains(it.box()) && !it.box().overlaps(comparison));
  }

  private Map<String, Double> rings(long laterNanos) {
    return rings(story, laterNanos).left();
  }

  private static TimerRings rings(Story story, long laterNanos) {
    var now = story.snapshot();
    long nanos = now.atNanos() + laterNanos;
    var moment = new ShownMoment(now, now, List.of(), true, true, nanos, 0);
    var landings = new LandingFinder().at(story.spread(1), now, nanos, false);
    return TimerRings.of(
        moment, Lag.of(now).withSides(now.groups()), landings, GraphWorld.mesh(3).plan());
  }
}
