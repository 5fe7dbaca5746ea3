package hearsay.ui.export.page;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Session;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.group.SideHeading;
import hearsay.ui.graph.group.SidesPainter;
import hearsay.ui.graph.group.SidesPicture;
import hearsay.ui.graph.layout.Arrangement;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.merge.MergePainter;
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
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The places of a page's cards, and the links between them. A page cannot lay out a graph, so it
/// gets one layout for each shape of stage and each [Arrangement].
final class PageGraph {
  /// A whole slide, the part beside a diagram or a chart, and a phone without and with choices, in
  /// pixels.
  private static final List<Box> AREAS =
      List.of(
          new Box(0, 0, 960, 330),
          new Box(0, 0, 540, 400),
          new Box(0, 0, 420, 560),
          new Box(0, 0, 400, 400));

  /// The areas are smaller than a window, and are enlarged to fit.
  static final TextSize TEXT = TextSize.of(DetailLevel.LECTURE, false, 0.85);

  /// The minimum interval between redraws for socket changes. It is multiplied by the node count.
  private static final long SOCKET_MILLIS = 100;

  private final NavigableMap<Long, Moment> moments = new TreeMap<>();
  private final Track descriptions = new Track();
  private boolean areLinksChanged = true;
  private boolean areSocketsChanged;
  private long drawnMillis;
  private Map<Integer, SideHeading> headings = Map.of();

  /// What the picture behind the cards shows from some time on.
  private record Moment(ShownSides sides, Lag lag, Optional<MergeTable> merge) {
    Box mergeRoom(Box area) {
      var height = merge.map(table -> MergePainter.height(table, area, TEXT.notes())).orElse(0.0);
      return new Box(0, 0, area.width(), height);
    }
  }

  void add(JournalEvent event) {
    areSocketsChanged |= event instanceof JournalEvent.LinkEvent;
    areLinksChanged |=
        event instanceof JournalEvent.LinkFaultsChanged
            || event instanceof JournalEvent.TopologyChanged
            || event instanceof JournalEvent.NodeEvent
            || event instanceof JournalEvent.GossipChanged;
  }

  /// @param lag that of the cards, which may be older than `now` if no node has changed since
  void sample(ShownSides sides, Lag lag, Optional<MergeTable> merge, long millis) {
    var now = sides.now();
    boolean isDue =
        millis - drawnMillis >= SOCKET_MILLIS * now.nodes().size() && !now.rounds().isOn();
    var before = headings;
    headings = sides.list().size() > 1 ? SideHeading.ofSides(sides, lag) : Map.of();
    if (areLinksChanged
        || !headings.equals(before)
        || !merge.equals(moments.lastEntry().getValue().merge())
        || (isDue && (areSocketsChanged || now.hasSeenExternal()))) {
      moments.put(millis, new Moment(sides, lag, merge));
      descriptions.set(millis, describe(now) + merge.map(table -> ". " + table.text()).orElse(""));
      drawnMillis = millis;
      areLinksChanged = false;
      areSocketsChanged = false;
    }
  }

  private String describe(ClusterSnapshot now) {
    if (now.nodes().size() > PageCards.MAX_SPOKEN) {
      return "";
    }
    var links =
        NodeNames.sorted(now.nodes().keySet()).stream()
            .map(
                node ->
                    now.names().name(now.displayName(node))
                        + " "
                        + GraphDescription.links(now, node));
    var sides = new TreeMap<>(headings).values().stream().map(SideHeading::sentence);
    return Stream.concat(sides, links).collect(Collectors.joining(". "));
  }

  /// Returns the layouts of the cards with these names, by their areas and then by the time from
  /// which each holds.
  Map<Box, NavigableMap<Long, CardPlan>> plans(
      Set<String> names, Session session, ClusterSnapshot end) {
    var positions = new HashMap<String, double[]>();
    session.layout().forEach((node, at) -> positions.put(node, new double[] {at.x(), at.y()}));
    var plans = new LinkedHashMap<Box, NavigableMap<Long, CardPlan>>();
    for (var area : AREAS) {
      var usual =
          area.width() < area.height() && names.size() == 3 && CardForm.of(end) == CardForm.CART
              ? zigzag(names, area)
              : ClusterLayout.plan(area.width(), area.height(), names, end, positions, TEXT, false);
      plans.put(area, arranged(usual, area));
    }
    return plans;
  }

  /// Returns the layouts of the *Inside* stage, by the time from which each holds. Opened cards
  /// need all the room, so they leave none for nodes that join later.
  NavigableMap<Long, CardPlan> plans(Set<String> names, InsideArea area) {
    var known = new HashMap<List<Object>, CardPlan>();
    var router = new LinkRouter();
    var plans = new TreeMap<Long, CardPlan>();
    moments.forEach(
        (millis, moment) -> {
          var now = moment.sides().origin();
          var present = moment.sides().now().nodes().keySet();
          var cards = present.size() <= InsideArea.MAX_OPENED ? present : names;
          var plan =
              known.computeIfAbsent(
                  List.of(cards, now.groups(), now.seats()), _ -> area.plan(cards, now).snapped());
          plan = area.routed(plan, now, router);
          if (plans.isEmpty() || !plans.lastEntry().getValue().equals(plan)) {
            plans.put(millis, plan);
          }
        });
    return plans;
  }

  private NavigableMap<Long, CardPlan> arranged(CardPlan usual, Box area) {
    var known = new HashMap<Arrangement, CardPlan>();
    var router = new LinkRouter();
    var plans = new TreeMap<Long, CardPlan>();
    for (var moment : moments.entrySet()) {
      var now = moment.getValue().sides().origin();
      var plan =
          known.computeIfAbsent(
              Arrangement.of(now, usual, moment.getValue().mergeRoom(area).height()),
              it -> it.apply(usual, area.width(), area.height(), now, Map.of(), TEXT).snapped());
      var top = moment.getValue().mergeRoom(area).height();
      plan = router.route(plan, now, new Box(0, top, area.width(), area.height() - top));
      if (plans.isEmpty() || !plans.lastEntry().getValue().equals(plan)) {
        plans.put(moment.getKey(), plan);
      }
    }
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
      Box area,
      NavigableMap<Long, CardPlan> plans,
      CardForm form,
      List<String> nodes,
      PagePictures pictures) {
    var distinct = new Pool<CardPlan>();
    var shown = new Track();
    plans.forEach((millis, plan) -> shown.set(millis, distinct.indexOf(plan)));
    var links = new Track();
    moments.forEach(
        (millis, moment) ->
            links.set(
                millis,
                links(
                    moment,
                    area,
                    Objects.requireNonNull(plans.floorEntry(millis)).getValue(),
                    pictures)));
    var layout = PageJson.object();
    layout.put("width", area.width()).put("height", area.height());
    var list = layout.putArray("plans");
    distinct.values().forEach(plan -> write(list.addObject(), plan, form, nodes));
    return layout.putPOJO("plan", shown.json()).putPOJO("links", links.json());
  }

  private static void write(ObjectNode json, CardPlan plan, CardForm form, List<String> nodes) {
    var metrics = plan.metrics();
    var hasBuffer = form == CardForm.BUFFER && metrics.size() != CardSize.DOT;
    json.put("card", metrics.size().name().toLowerCase(Locale.ROOT))
        .put("em", metrics.em())
        .put("bufferHeight", hasBuffer ? metrics.bufferHeight() : 0)
        .put("bufferLines", metrics.bufferLines());
    if (metrics.isOpened()) {
      json.put("faceHeight", metrics.faceHeight()).put("memoryHeight", metrics.memoryHeight());
    }
    var boxes = json.putArray("boxes");
    for (var node : nodes) {
      var box = plan.boxes().get(node);
      if (box == null) {
        boxes.addNull();
      } else {
        boxes
            .addObject()
            .put("island", plan.islandOf(node))
            .put("x", box.x())
            .put("y", box.y())
            .put("width", box.width())
            .put("height", box.height());
      }
    }
    PageMessages.writeBends(json, plan, nodes);
  }

  /// Returns the picture of the sides, the merge and the links, and the legend's keys for their
  /// faults.
  private static ObjectNode links(Moment moment, Box area, CardPlan plan, PagePictures pictures) {
    var now = moment.sides().now();
    var frame = LinkFrames.of(now, LinkFrames.pairs(now, plan), plan, LinkFrames.Emphasis.NONE);
    var sides =
        new SidesPainter(
            PagePictures.PALETTE, SidesPicture.of(moment.sides(), plan, frame, moment.lag()));
    var painter = new LinkPainter(PagePictures.PALETTE, GraphPainter.linkEm(plan.metrics()));
    int picture =
        pictures.add(
            surface -> {
              sides.paintIslands(surface);
              sides.paint(surface);
              moment
                  .merge()
                  .ifPresent(
                      table ->
                          new MergePainter(table, PagePictures.PALETTE)
                              .paint(surface, moment.mergeRoom(area)));
              painter.paintLines(surface, frame, now.names());
              painter.paintMarks(surface, frame, plan.boxes().values());
            });
    return PageJson.object()
        .put("picture", picture)
        .putPOJO(
            "faults",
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
