package hearsay.ui.export.page;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Session;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GraphDescription;
import hearsay.ui.model.settings.DetailLevel;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The places of a page's cards, and the links between them. A page cannot lay out a graph, so it
/// gets one layout for each shape of stage.
final class PageGraph {
  /// A whole slide, the part beside a diagram or a chart, and a phone, in pixels.
  private static final List<Box> AREAS =
      List.of(new Box(0, 0, 960, 330), new Box(0, 0, 540, 400), new Box(0, 0, 420, 560));

  /// The areas are smaller than a window, and are enlarged to fit.
  private static final double TEXT_ZOOM = 0.85;

  /// The minimum interval between redraws for socket changes. It is multiplied by the node count.
  private static final long SOCKET_MILLIS = 100;

  private final Map<Long, ClusterSnapshot> linkChanges = new LinkedHashMap<>();
  private final Track descriptions = new Track();
  private boolean areLinksChanged = true;
  private boolean areSocketsChanged;
  private long drawnMillis;
  private List<Group> sides = List.of();
  private long sidesChangedMillis;
  private long longestPartitionMillis;
  private ClusterSnapshot longestPartition = ClusterSnapshot.EMPTY;

  void add(JournalEvent event) {
    areSocketsChanged |= event instanceof JournalEvent.LinkEvent;
    areLinksChanged |=
        event instanceof JournalEvent.LinkFaultsChanged
            || event instanceof JournalEvent.TopologyChanged
            || event instanceof JournalEvent.NodeEvent
            || event instanceof JournalEvent.GossipChanged;
  }

  void sample(ClusterSnapshot now, long millis) {
    boolean isDue =
        millis - drawnMillis >= SOCKET_MILLIS * now.nodes().size() && !now.rounds().isOn();
    if (areLinksChanged || (isDue && (areSocketsChanged || now.hasSeenExternal()))) {
      linkChanges.put(millis, now);
      descriptions.set(millis, describe(now));
      drawnMillis = millis;
      areLinksChanged = false;
      areSocketsChanged = false;
    }
    if (!now.sides().equals(sides)) {
      sides = now.sides();
      sidesChangedMillis = millis;
    } else if (sides.size() > 1 && millis - sidesChangedMillis > longestPartitionMillis) {
      longestPartitionMillis = millis - sidesChangedMillis;
      longestPartition = now;
    }
  }

  private static String describe(ClusterSnapshot now) {
    return now.nodes().size() > PageStates.MAX_SPOKEN
        ? ""
        : NodeNames.sorted(now.nodes().keySet()).stream()
            .map(
                node ->
                    now.names().name(now.displayName(node))
                        + " "
                        + GraphDescription.links(now, node))
            .collect(Collectors.joining(". "));
  }

  /// Returns the layouts of the cards with these names, by their areas.
  Map<Box, CardPlan> plans(Set<String> names, Session session, ClusterSnapshot end) {
    // Cards do not move on the page, so a large cluster is laid out for its longest partition.
    var typical =
        ClusterLayout.hasFreePlacement(end)
                && longestPartition.nodes().keySet().containsAll(end.nodes().keySet())
            ? longestPartition
            : end;
    var positions = new HashMap<String, double[]>();
    session.layout().forEach((node, at) -> positions.put(node, new double[] {at.x(), at.y()}));
    var text = TextSize.of(DetailLevel.LECTURE, false, TEXT_ZOOM);
    var plans = new LinkedHashMap<Box, CardPlan>();
    AREAS.forEach(
        area ->
            plans.put(
                area,
                area.width() < area.height()
                        && names.size() == 3
                        && CardForm.of(end) == CardForm.CART
                    ? zigzag(names, area)
                    : ClusterLayout.plan(
                            area.width(), area.height(), names, typical, positions, text)
                        .snapped()));
    return plans;
  }

  /// Two carts do not fit side by side on a phone, so three are stacked in a zigzag.
  private static CardPlan zigzag(Set<String> names, Box area) {
    var card = CardMetrics.cart(area.width() / 28, CardFit.TIGHT);
    var room = area.grown(-card.em());
    var boxes = new LinkedHashMap<String, Box>();
    for (var name : NodeNames.sorted(names)) {
      double x = boxes.size() == 1 ? area.right() - card.width() : area.x() + card.em() / 2;
      boxes.put(
          name,
          new Box(
              x,
              room.y() + boxes.size() * (room.height() - card.height()) / 2,
              card.width(),
              card.height()));
    }
    return new CardPlan(card, boxes);
  }

  ObjectNode json(
      Box area, CardPlan plan, CardForm form, List<String> nodes, PagePictures pictures) {
    var metrics = plan.metrics();
    var layout =
        JsonNodeFactory.instance
            .objectNode()
            .put("width", area.width())
            .put("height", area.height());
    layout.put("card", metrics.size().name().toLowerCase(Locale.ROOT)).put("em", metrics.em());
    layout
        .put(
            "bufferHeight",
            form == CardForm.BUFFER && metrics.size() != CardSize.DOT ? metrics.bufferHeight() : 0)
        .put("bufferLines", metrics.bufferLines());
    var boxes = layout.putArray("boxes");
    for (var node : nodes) {
      var box = plan.boxes().get(node);
      if (box == null) {
        boxes.addNull();
      } else {
        boxes.addArray().add(box.x()).add(box.y()).add(box.width()).add(box.height());
      }
    }
    var links = new Track();
    linkChanges.forEach((millis, now) -> links.set(millis, links(now, plan, pictures)));
    return layout.putPOJO("links", links.json());
  }

  /// Returns the picture of the links, and the legend's keys for their faults.
  private static List<?> links(ClusterSnapshot now, CardPlan plan, PagePictures pictures) {
    var frame =
        LinkFrames.of(
            now, LinkFrames.pairs(now, plan), plan, now.sides(), LinkFrames.Emphasis.NONE);
    var painter = new LinkPainter(PagePictures.PALETTE, GraphPainter.linkEm(plan.metrics()));
    int picture =
        pictures.add(
            surface -> {
              painter.paintLines(surface, frame, now.names());
              painter.paintMarks(surface, frame, plan.boxes().values());
            });
    return List.of(
        picture,
        frame.lines().stream()
            .map(PageGraph::fault)
            .filter(it -> !it.isEmpty())
            .distinct()
            .toList());
  }

  private static String fault(LinkLine line) {
    if (line.isCut()) {
      return line.isOneWay() ? "half" : "cut";
    }
    return line.degradation().equals(LinkDegradation.NONE) ? "" : "worn";
  }

  void writeTo(ObjectNode scene) {
    scene.putPOJO("links", descriptions.json());
  }
}
