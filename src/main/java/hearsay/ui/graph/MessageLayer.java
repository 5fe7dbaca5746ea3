package hearsay.ui.graph;

import hearsay.journal.event.FrameKey;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.flight.LandingStage;
import hearsay.ui.graph.flight.MessageEffect;
import hearsay.ui.graph.flight.MessageEffects;
import hearsay.ui.graph.flight.MessageHits;
import hearsay.ui.graph.flight.MessageLabels;
import hearsay.ui.graph.flight.MessagePainter;
import hearsay.ui.graph.flight.Slots;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.waiting.WaitingLayer;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The animated layers of the graph: moving and waiting messages, their outcomes and their labels.
/// The messages that land pass over the cards, and the others under them. JavaFX thread only.
final class MessageLayer {
  private final PixelLayer pixels;
  private final PixelLayer top = new PixelLayer();
  private final BroadcastTreeDisplay treeDisplay;
  private final WaitingLayer waiting;
  private final Supplier<ShownMessages> filter;
  private final Supplier<Landings> finder;
  private final MessageLabels labels = new MessageLabels();
  private final MessageEffects effects = new MessageEffects();
  private final LandingLayer ends = new LandingLayer();
  private LandingStage stage =
      new LandingStage(
          CardPlan.EMPTY, Slots.ofCards(CardPlan.EMPTY), new Box(0, 0, 0, 0), Palette.of(false));
  private FlightTable.View view = new FlightTable.View(CardPlan.EMPTY, ShownMessages.ALL);
  private Landings landings = Landings.NONE;
  private FlightTable flights = FlightTable.EMPTY;
  private GraphPainter painter = new GraphPainter(stage, false);
  private boolean isFading;

  /// What a frame shows beside its messages.
  ///
  /// @param taken the boxes that labels avoid
  /// @param isAnimated whether what follows an arrival is seen to move
  record Surroundings(
      LinkFrame links,
      Highlights highlights,
      List<Box> taken,
      TimerRings rings,
      boolean isAnimated) {}

  MessageLayer(
      PixelLayer pixels,
      BroadcastTreeDisplay treeDisplay,
      WaitingLayer waiting,
      Supplier<ShownMessages> filter,
      Supplier<Landings> finder) {
    this.filter = filter;
    this.finder = finder;
    this.waiting = waiting;
    this.pixels = pixels;
    this.treeDisplay = treeDisplay;
  }

  /// The layer that belongs above the cards.
  PixelLayer top() {
    return top;
  }

  MessageLabels labels() {
    return labels;
  }

  FlightTable flights() {
    return flights;
  }

  /// Sets whether comparisons fade while the cluster runs by itself. Otherwise they stay until the
  /// next step.
  void setFading(boolean isFading) {
    this.isFading = isFading;
  }

  /// Adapts the painters to a new layout. Call [#updateFlights] afterwards.
  void plan(LandingStage next, boolean isMotionReduced) {
    stage = next;
    painter = new GraphPainter(stage, isMotionReduced);
  }

  void updateFlights(ClusterSnapshot snapshot) {
    landings = finder.get();
    view = treeDisplay.view(snapshot, stage.plan(), filter.get());
    flights = FlightTable.of(snapshot, landings, view);
    ends.update(snapshot, landings, view);
    waiting.setNamed(view.shown().areNamed());
    forgetPlaces();
  }

  /// Call it when the cards have changed, and with them perhaps the places of their slots.
  void forgetPlaces() {
    painter.forgetMotions();
    ends.forgetMarks();
  }

  /// Starts the animations for the messages that have just arrived or been lost.
  void addEffects(ShownMoment now) {
    if (now.isJump()) {
      effects.clear();
    }
    effects.add(now.before(), now.fresh());
  }

  /// A message that leaves a mark needs no other effect. Between tiny cards, the arrows of a round
  /// show each outcome, and effects would cover their heads.
  private List<MessageEffect> effects(ShownMoment now) {
    var snapshot = now.snapshot();
    if (snapshot.rounds().isOn() && stage.plan().metrics().size() == CardSize.TINY) {
      return List.of();
    }
    var all = effects.visible(snapshot.position(), now.wallNanos(), view.shown());
    return treeDisplay.visibleEffects(all, snapshot).stream()
        .filter(it -> it.kind() == MessageEffect.Kind.FLASH || !ends.marks(it.position()))
        .toList();
  }

  /// Paints one frame.
  @SuppressWarnings("ReferenceEquality") // equal landings are one instance
  void paint(ShownMoment now, Surroundings around) {
    if (!view.shown().equals(filter.get()) || landings != finder.get()) {
      updateFlights(now.snapshot());
    }
    var clusterNanos = now.clusterNanos();
    var wallNanos = now.wallNanos();
    var visible = effects(now);
    var showsActiveLinks =
        treeDisplay.showsSenders(now.snapshot(), around.links(), stage.plan())
            && flights.size() <= MessagePainter.MAX_ACTIVE_LINKS;
    var marked = marked(around.highlights(), now.snapshot());
    pixels.draw(surface -> {
      painter.paint(
          surface,
          flights,
          visible,
          showsActiveLinks,
          around.highlights(),
          clusterNanos,
          wallNanos);
      waiting.paint(surface, stage.palette(), marked, wallNanos);
    });
    var taken = new ArrayList<>(around.taken());
    taken.addAll(around.links().marks().values());
    var marks = ends.marks(stage, taken);
    // The wall clock stands while a message that has waited is on its way.
    ends.setTime(around.isAnimated() && waiting.leaving().isEmpty() ? wallNanos : Long.MAX_VALUE);
    boolean fades = isFading && !now.snapshot().isPaused() && !now.snapshot().isManual();
    top.draw(surface -> {
      around.rings().paint(surface, stage, marks.boxes());
      marks.paint(
          surface,
          it -> fades ? LandingLayer.opacity(it, wallNanos) : 1,
          painter.docked(flights, clusterNanos));
      ends.paintAftermath(surface, painter);
      painter.paintTokens(surface, flights, clusterNanos);
      painter.paintRing(surface, flights, marked, clusterNanos);
      LandingLayer.paintLeaving(surface, stage, waiting, now.snapshot(), view);
      uncoverCuts(surface, around.links(), clusterNanos);
    });
    taken.addAll(marks.boxes());
    labels.show(
        flights, visible, taken, stage.plan(), painter.dotRadius(), clusterNanos, wallNanos);
  }

  /// The selected message or, on *Inside*, the one whose bytes are shown, unless several have them.
  private @Nullable FrameKey marked(Highlights highlights, ClusterSnapshot now) {
    return highlights.frame() != null || !view.shown().areNamed()
        ? highlights.frame()
        : landings
            .told()
            .filter(it -> Landings.receivers(it.flight(), now).size() == 1)
            .map(Landing::frame)
            .orElse(null);
  }

  /// A token passes under the mark of another link's cut.
  private void uncoverCuts(Surface surface, LinkFrame links, long clusterNanos) {
    if (!links.marks().isEmpty()) {
      var tokens = painter.badges(flights, clusterNanos).values();
      links.marks().values().stream()
          .filter(mark -> mark.overlapArea(tokens) > 0)
          .forEach(mark -> LinkPainter.paintMark(surface, stage.palette(), mark));
    }
  }

  /// Returns how far the total of each card that has just changed has rolled, from 0 to 1.
  Map<String, Double> rolls() {
    return ends.rolls();
  }

  /// Whether a delivered message has not yet come to rest in the latest frame.
  boolean isLanding() {
    return !waiting.leaving().isEmpty() || ends.isMoving();
  }

  MessageHits hits(LinkFrame links, ShownMoment now) {
    return new MessageHits(flights, links, painter, now);
  }
}
