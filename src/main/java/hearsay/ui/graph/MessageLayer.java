package hearsay.ui.graph;

import hearsay.journal.event.FrameKey;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Exchange;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.flight.FeaturedMessage;
import hearsay.ui.graph.flight.FlightTable;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.flight.MessageEffect;
import hearsay.ui.graph.flight.MessageEffects;
import hearsay.ui.graph.flight.MessageHits;
import hearsay.ui.graph.flight.MessageLabels;
import hearsay.ui.graph.flight.MessagePainter;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.graph.waiting.WaitingLayer;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The animated layer of the graph: moving and waiting messages, their outcomes and their labels.
/// JavaFX thread only.
final class MessageLayer {
  private final PixelLayer pixels;
  private final BroadcastTreeDisplay treeDisplay;
  private final WaitingLayer waiting;
  private final Supplier<ShownMessages> filter;
  private final MessageLabels labels = new MessageLabels();
  private final MessageEffects effects = new MessageEffects();
  private CardPlan plan = CardPlan.EMPTY;
  private Palette palette = Palette.of(false);
  private ShownMessages shown = ShownMessages.ALL;
  private FlightTable flights = FlightTable.EMPTY;
  private GraphPainter painter = new GraphPainter(Palette.of(false), plan, false);

  /// Null unless messages have their names.
  private @Nullable FeaturedMessage featured;

  private List<Exchange.Leg> told = List.of();

  /// The message whose bytes the stage shows.
  private @Nullable FrameKey ringed;

  MessageLayer(
      PixelLayer pixels,
      BroadcastTreeDisplay treeDisplay,
      WaitingLayer waiting,
      Supplier<ShownMessages> filter) {
    this.filter = filter;
    this.waiting = waiting;
    this.pixels = pixels;
    this.treeDisplay = treeDisplay;
  }

  MessageLabels labels() {
    return labels;
  }

  FlightTable flights() {
    return flights;
  }

  /// Adapts the painters to a new layout. Call [#updateFlights] afterwards.
  void plan(CardPlan plan, Palette palette, TextSize text, boolean isMotionReduced) {
    this.plan = plan;
    this.palette = palette;
    painter = new GraphPainter(palette, plan, isMotionReduced);
  }

  void updateFlights(ClusterSnapshot snapshot) {
    shown = filter.get();
    flights = treeDisplay.flights(snapshot, plan, shown);
    waiting.setNamed(shown.areNamed());
    ringed = null;
    if (shown.areNamed() && !treeDisplay.hides(Concealed.STATE)) {
      name(snapshot);
    } else {
      featured = null;
    }
  }

  private void name(ClusterSnapshot snapshot) {
    featured = featured == null ? new FeaturedMessage() : featured;
    var journal = treeDisplay.journal();
    told = featured.told(journal, snapshot);
    ringed =
        featured
            .at(journal, snapshot, shown.selected(), !treeDisplay.hides(Concealed.TRAFFIC))
            .map(entry -> FeaturedMessage.sent(entry).frame())
            .orElse(null);
    var loudest = new HashSet<FrameKey>();
    told.forEach(leg -> loudest.add(leg.frame()));
    Stream.of(ringed, shown.selected()).filter(Objects::nonNull).forEach(loudest::add);
    flights = flights.named(snapshot, loudest);
  }

  /// Among named messages, an equals sign at the end of each small one would be a swarm.
  private List<MessageEffect> effects(ShownMoment now) {
    var all = effects.visible(now.snapshot().position(), now.wallNanos(), shown);
    return featured == null || now.snapshot().isManual()
        ? all
        : all.stream()
            .filter(
                it ->
                    it.kind() != MessageEffect.Kind.REDUNDANT
                        || told.stream().anyMatch(leg -> leg.link().equals(it.link())))
            .toList();
  }

  /// Starts the animations for the messages that have just arrived or been lost.
  void addEffects(ShownMoment now) {
    if (now.isJump()) {
      effects.clear();
    }
    effects.add(now.before(), now.fresh());
  }

  /// Paints one frame. The labels of messages avoid the boxes in `taken`.
  void paint(ShownMoment now, LinkFrame links, Highlights highlights, List<Box> taken) {
    if (!shown.equals(filter.get())) {
      updateFlights(now.snapshot());
    }
    var clusterNanos = now.clusterNanos();
    var wallNanos = now.wallNanos();
    var isInRounds = now.snapshot().rounds().isOn();
    // Between discs, the arrows of a round show each outcome, and effects would cover their heads.
    var visible =
        isInRounds && plan.metrics().size() == CardSize.DOT
            ? List.<MessageEffect>of()
            : treeDisplay.visibleEffects(effects(now), flights);
    var showsActiveLinks =
        links.isThinned() && !isInRounds && flights.size() <= MessagePainter.MAX_ACTIVE_LINKS;
    var marked = highlights.frame() == null ? ringed : highlights.frame();
    pixels.draw(
        surface -> {
          painter.paint(
              surface, flights, visible, showsActiveLinks, highlights, clusterNanos, wallNanos);
          painter.paintRing(surface, flights, marked, clusterNanos);
          waiting.paint(surface, palette, marked, wallNanos);
        });
    labels.show(flights, visible, taken, plan, painter.dotRadius(), clusterNanos, wallNanos);
  }

  MessageHits hits(LinkFrame links, ShownMoment now) {
    return new MessageHits(flights, links, painter, now);
  }
}
