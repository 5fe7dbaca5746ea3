package hearsay.ui.export.page;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Recording;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.ui.draw.Surface;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.flight.GraphPainter;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.group.SideHeading;
import hearsay.ui.graph.group.SidesPainter;
import hearsay.ui.graph.group.SidesPicture;
import hearsay.ui.graph.layout.Arrangement;
import hearsay.ui.graph.layout.ClusterLayout;
import hearsay.ui.graph.layout.NarrowLayout;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.link.LinkPainter;
import hearsay.ui.graph.link.LinkRouter;
import hearsay.ui.graph.merge.MergePainter;
import hearsay.ui.graph.merge.MergeRoom;
import hearsay.ui.graph.merge.NarrowMerge;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.GraphDescription;
import hearsay.ui.model.settings.DetailLevel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The places of a page's cards, and the links between them. A page cannot lay out a graph, so it
/// gets one layout for each shape of stage and each [Arrangement].
final class PageGraph {
  /// The stage of a narrow phone, in its pixels.
  private static final double PHONE_WIDTH = 354;

  private static final double WIDEST_PHONE = 480;

  /// A whole slide, the part beside a diagram or a chart, and what the words and a board may leave
  /// of an upright phone, from high to low, in pixels.
  private static final List<Box> AREAS = areas(500, 350, 295, 230);

  /// The same for a graph that shares a phone with a diagram or a chart.
  private static final List<Box> SHARED_AREAS = areas(350, 295, 230, 160);

  private static final TextSize PHONE_TEXT =
      new TextSize(PageCards.SMALLEST_ON_PHONE, 12, new TextSize.Cards(12, 13, false));

  /// The font size for which the labels of links are as large as the smallest text on a phone.
  private static final double PHONE_LINK_EM = 13.5;

  /// The most of a phone's stage that a merge table takes. A higher one is left out.
  private static final double MERGE_SHARE = 0.5;

  /// The wide areas are smaller than a window, and are enlarged to fit.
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
    MergeRoom mergeRoom(Box area) {
      if (merge.isEmpty()) {
        return MergeRoom.NONE;
      } else if (!isPhone(area)) {
        return MergeRoom.of(
            merge.get(), area, TEXT.notes(), Arrangement.needsHeight(sides.origin()));
      }
      double height = narrow(merge.get(), area).height();
      return new MergeRoom(height <= MERGE_SHARE * area.height() ? height : 0, 0);
    }

    void paintMerge(Surface surface, Box area) {
      var room = mergeRoom(area).table(area);
      if (room.height() > 0 && isPhone(area)) {
        narrow(merge.orElseThrow(), area).paint(surface);
      } else if (room.height() > 0) {
        new MergePainter(merge.orElseThrow(), PagePictures.PALETTE).paint(surface, room);
      }
    }

    private static NarrowMerge narrow(MergeTable table, Box area) {
      return new NarrowMerge(table, PagePictures.PALETTE, area.width(), PHONE_TEXT.smallest());
    }
  }

  private static List<Box> areas(double... phoneHeights) {
    return Stream.concat(
            Stream.of(new Box(0, 0, 960, 330), new Box(0, 0, 540, 400)),
            Arrays.stream(phoneHeights).mapToObj(height -> new Box(0, 0, PHONE_WIDTH, height)))
        .toList();
  }

  /// Whether an area is drawn for a phone's pixels, so that no text in it may be small.
  static boolean isPhone(Box area) {
    return area.width() <= WIDEST_PHONE;
  }

  private static TextSize text(Box area) {
    return isPhone(area) ? PHONE_TEXT : TEXT;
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
            .map(node ->
                now.names().name(now.displayName(node)) + " " + GraphDescription.links(now, node));
    var sides = new TreeMap<>(headings).values().stream().map(SideHeading::sentence);
    return Stream.concat(sides, links).collect(Collectors.joining(". "));
  }

  /// Returns the layouts of the cards with these names, by their areas and then by the time from
  /// which each holds.
  Map<Box, NavigableMap<Long, CardPlan>> plans(
      Set<String> names, Recording recording, ClusterSnapshot end, boolean hasDiagram) {
    var positions = new HashMap<String, double[]>();
    recording.layout().forEach((node, at) -> positions.put(node, new double[] {at.x(), at.y()}));
    var plans = new LinkedHashMap<Box, NavigableMap<Long, CardPlan>>();
    var areas = hasDiagram || end.rounds().isOn() ? SHARED_AREAS : AREAS;
    for (var area : areas) {
      // Cards that the user has dragged keep their places.
      boolean isNarrow = isPhone(area) && positions.isEmpty();
      // A phone's area changes with the words, and a crowd must not be shuffled for that.
      var base = isNarrow && ClusterLayout.hasFreePlacement(end) ? areas.getLast() : area;
      var usual =
          ClusterLayout.plan(base.width(), base.height(), names, end, positions, text(area), false)
              .stretchedDown(area.height() / base.height());
      plans.put(
          area,
          arranged(
              usual,
              area,
              it -> isNarrow ? NarrowLayout.plan(area, names, end, it) : Optional.empty()));
    }
    return plans;
  }

  /// Returns the layouts of the *Inside* stage, by the time from which each holds. Opened cards
  /// need all the room, so they leave none for nodes that join later.
  NavigableMap<Long, CardPlan> plans(Set<String> names, InsideArea area) {
    var known = new HashMap<List<Object>, CardPlan>();
    var router = new LinkRouter();
    return changes(moment -> {
      var now = moment.sides().origin();
      var present = moment.sides().now().nodes().keySet();
      var cards = present.size() <= InsideArea.MAX_OPENED ? present : names;
      var plan =
          known.computeIfAbsent(
              List.of(cards, now.groups(), now.seats()), _ -> area.plan(cards, now).snapped());
      return area.routed(plan, now, router);
    });
  }

  /// @param preferred the layout that replaces the window's, if any
  private NavigableMap<Long, CardPlan> arranged(
      CardPlan usual, Box area, Function<Arrangement, Optional<CardPlan>> preferred) {
    var known = new HashMap<Arrangement, CardPlan>();
    var router = new LinkRouter();
    return changes(moment -> {
      var now = moment.sides().origin();
      var room = moment.mergeRoom(area);
      var plan =
          known.computeIfAbsent(
              Arrangement.of(now, usual, room),
              it ->
                  preferred
                      .apply(it)
                      .orElseGet(() ->
                          it.apply(usual, area.width(), area.height(), now, Map.of(), text(area)))
                      .snapped());
      return router.route(plan, now, room.rest(area));
    });
  }

  /// Returns the plan of each moment at which it changes.
  private NavigableMap<Long, CardPlan> changes(Function<Moment, CardPlan> planner) {
    var plans = new TreeMap<Long, CardPlan>();
    moments.forEach((millis, moment) -> {
      var plan = planner.apply(moment);
      if (plans.isEmpty() || !plans.lastEntry().getValue().equals(plan)) {
        plans.put(millis, plan);
      }
    });
    return plans;
  }

  ObjectNode json(
      Box area, NavigableMap<Long, CardPlan> plans, List<String> nodes, PagePictures pictures) {
    var distinct = new Pool<CardPlan>();
    var shown = new Track();
    plans.forEach((millis, plan) -> shown.set(millis, distinct.indexOf(plan)));
    var links = new Track();
    moments.forEach((millis, moment) ->
        links.set(millis, links(moment, area, Track.at(plans, millis), pictures)));
    var layout = PageJson.object();
    layout.put("width", area.width()).put("height", area.height());
    var list = layout.putArray("plans");
    distinct.values().forEach(plan -> write(list.addObject(), plan, nodes));
    return layout.putPOJO("plan", shown.json()).putPOJO("links", links.json());
  }

  private static void write(ObjectNode json, CardPlan plan, List<String> nodes) {
    var metrics = plan.metrics();
    json.put("card", metrics.size().name().toLowerCase(Locale.ROOT)).put("em", metrics.em());
    if (metrics.isOpened()) {
      json.put("faceHeight", metrics.faceHeight());
    }
    var boxes = json.putArray("boxes");
    for (var node : nodes) {
      var box = plan.boxes().get(node);
      if (box == null) {
        boxes.addNull();
      } else {
        var place = boxes.addObject().put("x", Math.round(box.x())).put("y", Math.round(box.y()));
        place.put("width", Math.round(box.width())).put("height", Math.round(box.height()));
        if (plan.islandOf(node) >= 0) {
          place.put("island", plan.islandOf(node));
        }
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
            PagePictures.PALETTE,
            SidesPicture.of(moment.sides(), plan, frame, moment.lag()),
            isPhone(area) ? PHONE_TEXT.smallest() : 0);
    double least = isPhone(area) && plan.metrics().size() != CardSize.TINY ? PHONE_LINK_EM : 0;
    var painter =
        new LinkPainter(PagePictures.PALETTE, Math.max(least, GraphPainter.linkEm(plan.metrics())));
    int picture =
        pictures.add(surface -> {
          sides.paintIslands(surface);
          sides.paint(surface);
          moment.paintMerge(surface, area);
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
