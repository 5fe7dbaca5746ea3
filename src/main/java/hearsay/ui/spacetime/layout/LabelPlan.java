package hearsay.ui.spacetime.layout;

import hearsay.journal.RowOrder;
import hearsay.journal.event.Link;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.LabelText;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.draw.TextWidth;
import hearsay.ui.spacetime.layout.LabelSlots.Slot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// Gives every event the room that its labels need, in ems and regardless of the diagram's size. An
/// event is placed as far left as the earlier ones allow, so later steps never move it.
public final class LabelPlan {
  /// The most events and nodes that are planned. Beyond them, events are spaced evenly.
  private static final int MAX_STEPS = 160;

  private static final int MAX_NODES = 12;

  /// The least distance between consecutive events, in a manual run, and in an automatic run or
  /// where width is scarce.
  private static final double MANUAL_STEP = 1.8;

  private static final double AUTOMATIC_STEP = 1.1;

  /// The least distance between the labels of two events on one line.
  private static final double GAP = 0.7;

  /// How far a message ends beyond the labels of the lines that it crosses.
  private static final double PASSING = 3;

  private static final double NARROW_PASSING = 2;

  /// The room between the labels of two lines that a question or printed figure keeps for messages.
  private static final double CORRIDOR = 1;

  /// The room after an event for its stubs and their name.
  private static final double STUB = 6;

  /// An event or another marker, with its labels.
  record Site(DiagramEvent.Key key, List<Slot> slots) {}

  /// The room above (-1) or below (1) a node's line.
  private record Strip(String node, int side) {
    static List<Strip> of(String node) {
      return List.of(new Strip(node, -1), new Strip(node, 1));
    }
  }

  /// A message or band, which must be long enough for its text.
  ///
  /// @param crossed the strips whose labels a message must be able to pass
  private record Stretch(double from, double to, double ems, List<Strip> crossed) {}

  private final DiagramIndex index;
  private final FrameFilter filter;
  private final Labelling labelling;
  private final List<String> rows;
  private final boolean isManual;
  private final LabelText texts;
  private final LabelSlots slots;
  private final List<Site> sites = new ArrayList<>();
  private final Spacing spacing;

  /// Plans the events up to the right edge of a viewport, or the whole of a short run.
  public LabelPlan(
      DiagramIndex index, FrameFilter filter, Labelling wanted, RowOrder order, Viewport viewport) {
    this.index = index;
    this.filter = filter;
    labelling = wanted.in(index);
    rows = order.shown(index.lifetimes().nodes());
    var start = order(index.begin() - 1);
    var end = order(index.end());
    var right = order(index.firstAt(viewport.axis(), filter, viewport.to()));
    var to = Math.min(end, Math.max(right + 1, start + MAX_STEPS));
    var from = Math.max(Math.max(0, start), to - MAX_STEPS);
    // A page's events keep their room when a story goes on to deliver the rest automatically.
    isManual = index.isManual() || (labelling.isOnPage() && hasManualMessages(from, to));
    var isWanted = isManual || isLabelled() || labelling.isForPrint();
    var events =
        isWanted ? DiagramEvent.between(index, filter, from, to + 0.5) : List.<DiagramEvent>of();
    texts = new LabelText(index, filter, labelling.kind());
    slots = new LabelSlots(texts, labelling, rows, events);
    var fits = rows.size() <= MAX_NODES && Math.min(viewport.span(), end - start) <= MAX_STEPS;
    spacing =
        isWanted && fits && viewport.axis() == Axis.ORDER ? space(events, from, to) : Spacing.EVEN;
  }

  private boolean hasManualMessages(double from, double to) {
    return DiagramEvent.between(index, filter, from, to + 0.5).stream()
        .flatMap(event -> event.sent().stream())
        .anyMatch(Arrow::isManual);
  }

  private double order(long position) {
    return index.coordinate(Axis.ORDER, filter, position);
  }

  /// Whether events have labels, or messages have names.
  public boolean isLabelled() {
    return index.isManual() || labelling.kind() != EventLabels.NONE;
  }

  /// Whether the event is drawn. In a question, a delivery without a box would give an answer away.
  boolean shows(DiagramEvent event) {
    return !labelling.isBlank() || event.hasLabel(labelling.kind());
  }

  /// Whether the marker has a caption. The start of one of the first nodes needs none.
  boolean hasCaption(NodeMark mark) {
    return order(mark.position()) > 0 && !labelling.hides(mark);
  }

  private Spacing space(List<DiagramEvent> events, double from, double to) {
    var hidden = new HashSet<Double>();
    var keys = new HashSet<DiagramEvent.Key>();
    for (var event : events) {
      keys.add(event.key());
      if (!shows(event)) {
        hidden.add(event.key().order());
      } else if (rows.contains(event.node())) {
        sites.add(new Site(event.key(), slots.of(event)));
      }
    }
    index.marks(
        index.firstAt(Axis.ORDER, filter, from),
        index.firstAt(Axis.ORDER, filter, to + 1) - 1,
        mark -> {
          var key = new DiagramEvent.Key(index.order(filter, mark), mark.node());
          if (hasCaption(mark) && rows.contains(mark.node()) && keys.add(key)) {
            sites.add(new Site(key, List.of(slots.of(mark))));
          }
        });
    return space(stretches(events, to + 0.5), hidden, from, to + 0.5);
  }

  private List<Stretch> stretches(List<DiagramEvent> events, double end) {
    var stretches = new ArrayList<Stretch>();
    for (var event : events) {
      for (var arrow : event.sent()) {
        if (labelling.isStub(arrow)) {
          var from = event.key().order();
          stretches.add(new Stretch(from, Math.min(from + 1, end), STUB, List.of()));
        } else if (labelling.isBlank() || !texts.name(arrow).isEmpty()) {
          var to = arrow.isInFlight() ? end : ArrowLayout.endOrder(index, filter, arrow);
          var ems = TextWidth.of(texts.name(arrow), 0.5) + 2;
          stretches.add(
              new Stretch(
                  event.key().order(),
                  to,
                  ems,
                  between(arrow.link()).stream().flatMap(it -> Strip.of(it).stream()).toList()));
        }
      }
    }
    for (var band : index.bands().bands()) {
      var to = band.isOpen() ? end : order(band.toPosition());
      var ems = TextWidth.of(band.shortText(index::title), 1) + 1;
      stretches.add(new Stretch(order(band.fromPosition()), to, ems, List.of()));
    }
    return stretches;
  }

  private List<String> between(Link link) {
    int one = rows.indexOf(link.from());
    int other = rows.indexOf(link.to());
    return one == other ? List.of() : rows.subList(Math.min(one, other) + 1, Math.max(one, other));
  }

  private Spacing space(List<Stretch> stretches, Set<Double> hidden, double from, double end) {
    var step = isManual && !labelling.isWidthScarce() ? MANUAL_STEP : AUTOMATIC_STEP;
    var passing = labelling.medium() == Labelling.Medium.NARROW_PAGE ? NARROW_PASSING : PASSING;
    var made = new Spacing(new TreeMap<>(), step);
    var columns = new TreeMap<Double, List<Site>>();
    for (var order = from; order < end; order++) {
      columns.put(order, new ArrayList<>());
    }
    columns.put(end, new ArrayList<>());
    sites.forEach(it -> columns.computeIfAbsent(it.key().order(), _ -> new ArrayList<>()).add(it));
    var taken = new HashMap<Strip, Double>();
    made.places().put(from, 0.0);

    for (var column : columns.tailMap(from, false).entrySet()) {
      double order = column.getKey();
      var x = hidden.contains(order) ? made.places().lastEntry().getValue() : made.at(order);

      for (var site : column.getValue()) {
        for (var strip : Strip.of(site.key().node())) {
          x = Math.max(x, taken.getOrDefault(strip, 0.0) + GAP + reach(site, strip, -1));
        }
      }
      double before = made.places().lastKey();
      var ending = stretches.stream().filter(it -> it.to() > before && it.to() <= order).toList();
      for (var stretch : ending) {
        var passed = stretch.crossed().stream().mapToDouble(it -> taken.getOrDefault(it, 0.0));
        x = Math.max(x, made.at(stretch.from()) + stretch.ems());
        x = Math.max(x, passed.max().orElse(0) + passing);
      }
      for (var strip : ending.stream().flatMap(it -> it.crossed().stream()).toList()) {
        taken.put(strip, x - passing / 2);
      }
      for (var site : column.getValue()) {
        for (var strip : Strip.of(site.key().node())) {
          taken.put(strip, x + reach(site, strip, 1));
        }
      }
      made.places().put(order, order < end ? x : taken.values().stream().reduce(x, Math::max));
    }
    return made;
  }

  /// Returns how much of a strip a site takes to its left (-1) or right (1). A label keeps its room
  /// on both sides of the line, except where width is scarce.
  private double reach(Site site, Strip strip, int direction) {
    return site.slots().stream()
        .filter(it -> it.side() == strip.side() || !labelling.isWidthScarce())
        .mapToDouble(it -> it.reach(direction))
        .reduce(labelling.isOnSheet() ? 1 : 0.4, Math::max);
  }

  LabelSlots slots() {
    return slots;
  }

  List<Site> sites() {
    return sites;
  }

  public Spacing spacing() {
    return spacing;
  }

  /// Returns the width of the diagram that the viewport needs.
  public double width(Viewport viewport) {
    return spacing.ems(viewport) + Plot.margins(DiagramLayout.longestName(index));
  }

  /// Returns the distance between lines that a diagram of this width needs.
  double pitch(double width) {
    return slots.pitch(width) + (labelling.isForPrint() || labelling.isBlank() ? CORRIDOR : 0);
  }

  /// Returns the height that a diagram of this width needs.
  public double height(double width) {
    return rows.size() * pitch(width) + Plot.CAPTION_EM + Plot.TIMES_EM;
  }

  /// Returns the largest span up to that of the viewport whose labels fit in this width.
  public double spanWithin(Viewport viewport, double width) {
    var margins = Plot.margins(DiagramLayout.longestName(index));
    return width(viewport) <= width && viewport.span() >= order(index.end())
        ? viewport.span()
        : spacing.spanWithin(viewport.span(), width - margins);
  }
}
