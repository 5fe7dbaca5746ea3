package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Stories;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the halo of a card at which an update arrives.
class HaloTest {
  private static final Palette PALETTE = Palette.of(false);
  private static final CardPlan PLAN =
      new CardPlan(
          CardMetrics.full(16),
          Map.of("n2", new Box(200, 20, 80, 60), "n3", new Box(20, 20, 80, 60)));

  @ParameterizedTest
  @CsvSource({"false, 6", "true, 1"})
  void onlyAnArrivalThatChangesACardLightsItUpAndTheLightGoesOut(boolean isStill, int steps)
      throws Exception {
    var journal = Stories.record(Rule.PN, "nodes 3; n2+1>m1 m1>n3 m1>n3").journal();
    var effects = new MessageEffects();
    effects.add(ClusterSnapshot.EMPTY, journal.read(0, Integer.MAX_VALUE));
    var halos =
        effects.visible(journal.latest().position(), 0, ShownMessages.ALL).stream()
            .filter(effect -> effect.kind() == MessageEffect.Kind.APPLIED)
            .toList();
    assertThat(halos).extracting(MessageEffect::colour).containsExactly(1);
    var halo = halos.getFirst();
    var times = LongStream.range(0, 20).mapToObj(i -> halo.startNanos() + i * 50_000_000).toList();

    var pixels = times.stream().map(at -> pixelAboveCard(halo, isStill, at)).distinct().toList();

    assertThat(pixels).hasSize(steps + 1).endsWith(0);
    assertThat(pixels.getFirst()).isEqualTo(expectedPixel());
  }

  private static int pixelAboveCard(MessageEffect halo, boolean isStill, long nanos) {
    var surface = new PixelSurface(300, 100, 1);
    var dots = new MessagePainter(PALETTE, 16);
    new EffectPainter(PALETTE, dots.radius(), PLAN.metrics(), isStill)
        .paint(surface, halo.isOver(nanos) ? List.of() : List.of(halo), PLAN, nanos);
    return surface.pixels()[18 * 300 + 60];
  }

  private static int expectedPixel() {
    var surface = new PixelSurface(1, 1, 1);
    surface.fill(0, 0, 1, 1, Argb.faded(PALETTE.node(1), 0.6));
    return surface.pixels()[0];
  }
}
