package hearsay.ui.graph.flight;

import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The moving messages of a snapshot, as the graph draws them.
public final class Flights {
  static final Box AREA = new Box(0, 0, 1280, 700);

  private Flights() {}

  static Landings landings(ClusterSnapshot now) {
    return new LandingFinder().at(Journal.recorded(now, List.of()), now, now.atNanos(), false);
  }

  static Set<FrameKey> landing(ClusterSnapshot now) {
    return landings(now).moving().stream().map(Landing::frame).collect(Collectors.toSet());
  }

  public static FlightTable of(ClusterSnapshot now, CardPlan plan, ShownMessages shown) {
    return FlightTable.of(now, landings(now), new FlightTable.View(plan, shown));
  }

  public static FlightTable inSlowMotion(
      ClusterSnapshot now, CardPlan plan, ShownMessages shown, List<JournalEntry> ahead) {
    return FlightTable.of(now, landings(now), new FlightTable.View(plan, shown, Set.of(), ahead));
  }

  static GraphPainter painter(CardPlan plan) {
    return new GraphPainter(
        new LandingStage(plan, Slots.ofCards(plan), AREA, Palette.of(false)), false);
  }
}
