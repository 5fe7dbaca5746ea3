package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.link.Arcs;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.model.Island;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// The layout of a few opened cards, as large as fits: a row with room above it for [Arcs], or two
/// rows if the area is narrow. The cards stand in name order, and cannot be dragged.
final class OpenedLayout {
  static final int MAX_CARDS = 7;

  /// The smallest legible font of an opened card, in pixels.
  private static final double LEGIBLE_EM = 13;

  /// The greatest share of the width and of the height that a card takes among closed ones.
  private static final double SINGLE_WIDTH_SHARE = 0.3;

  private static final double SINGLE_HEIGHT_SHARE = 0.65;

  /// In two rows, more cards than this would stand in the way of links.
  private static final int MAX_IN_TWO_ROWS = 4;

  /// The factor by which two rows must enlarge the font to be preferred.
  private static final double TWO_ROWS_GAIN = 1.1;

  /// The range of font sizes, in pixels.
  private static final double MAX_EM = 44;

  private static final double MIN_EM = 4;

  // The remaining lengths are in em.
  private static final double MARGIN = 0.6;
  private static final double MIN_GAP = 0.8;

  /// A tall card grows up to this width, for a longer log, while that leaves [#GROWN_GAP] beside
  /// it.
  private static final double GROWN_CARD = 14;

  private static final double GROWN_GAP = 2;

  /// The gaps between the cards of two rows, whose links are straight.
  private static final double COLUMN_GAP = 8;

  private static final double ROW_GAP = 4;

  /// The height above a row for messages, and what each level of arcs adds to it. Below a heading,
  /// the arcs move closer together, so that the cards hardly shrink.
  private static final double ABOVE_ROW = 3.3;

  private static final double ABOVE_ROW_ON_ISLAND = 2;
  private static final double ARC_LEVEL = 0.9;

  /// Some cards and the area that they share.
  private record Group(Box area, List<String> names) {}

  private final List<Island> islands;
  private final List<Group> groups;
  private final CardForm form;
  private final int rows;
  private final boolean isWide;

  private OpenedLayout(Group all, Arrangement wanted, CardForm form, int rows, boolean isWide) {
    this.form = form;
    this.rows = rows;
    this.isWide = isWide;
    // An island's width follows the number of its columns and of the gaps between them.
    islands =
        IslandFrames.divide(
            wanted.seats(),
            wanted.notes(),
            all.area(),
            false,
            cards -> 2 * Math.ceilDiv(cards, rows) - 1);
    groups =
        islands.isEmpty()
            ? List.of(all)
            : islands.stream()
                .map(it -> new Group(it.body(), NodeNames.sorted(it.cards())))
                .toList();
  }

  /// Whether an area has room to open all cards. Where even a [#single] card would be hard to read,
  /// they need not be larger than that.
  static boolean opensAll(Box area, Collection<String> names, CardForm form) {
    return names.isEmpty()
        || (names.size() <= MAX_CARDS
            && plan(area, names, form).metrics().em()
                >= Math.min(LEGIBLE_EM, single(area, form).em()));
  }

  /// Returns the size of the one card that is opened among closed ones.
  static CardMetrics single(Box area, CardForm form) {
    var room =
        new Box(0, 0, SINGLE_WIDTH_SHARE * area.width(), SINGLE_HEIGHT_SHARE * area.height());
    var alone = new Group(room, List.of("n1"));
    return new OpenedLayout(alone, Arrangement.USUAL, form, 1, false).largest(MAX_EM).metrics();
  }

  /// Lays out at least one card within an area.
  static CardPlan plan(Box area, Collection<String> names, CardForm form) {
    return plan(
        new Group(area, NodeNames.sorted(names)),
        Arrangement.USUAL,
        form,
        card(MAX_EM, form, false));
  }

  /// Lays out the cards of `usual` within an area, on islands if wanted. The font does not grow.
  static CardPlan rearranged(CardPlan usual, Arrangement wanted, Box area, CardForm form) {
    var all = new Group(area, List.copyOf(usual.boxes().keySet()));
    return plan(all, wanted, form, usual.metrics());
  }

  /// The font is at most that of `best`, whose tall or wide form stays unless the other is larger.
  private static CardPlan plan(Group all, Arrangement wanted, CardForm form, CardMetrics best) {
    IntFunction<CardPlan> inRows =
        rows ->
            Stream.of(best.isWide(), !best.isWide())
                .map(isWide -> new OpenedLayout(all, wanted, form, rows, isWide).largest(best.em()))
                .max(Comparator.comparingDouble(plan -> plan.metrics().em()))
                .orElseThrow();
    var one = inRows.apply(1);
    var two = all.names().size() > MAX_IN_TWO_ROWS ? one : inRows.apply(2);
    return two.metrics().em() > TWO_ROWS_GAIN * one.metrics().em() ? two : one;
  }

  /// An opened card has no more detail to show, so it simply grows with the zoom.
  static CardMetrics zoomed(CardMetrics card, double zoom, CardForm form) {
    var em = Math.floor(2 * zoom * card.em()) / 2;
    return withWidth(card(em, form, card.isWide()), card.width() * em / card.em());
  }

  private CardPlan largest(double maxEm) {
    var em = maxEm;
    while (em > MIN_EM && !fits(card(em, form, isWide))) {
      em -= 0.5;
    }
    var card = widened(card(em, form, isWide));
    var boxes = new TreeMap<String, Box>(NodeNames.ORDER);
    for (var group : groups) {
      for (var i = 0; i < group.names().size(); i++) {
        boxes.put(group.names().get(i), place(group, i, card));
      }
    }
    return new CardPlan(card, boxes, new CollapsedNodes(Set.of()), card, islands);
  }

  private static CardMetrics card(double em, CardForm form, boolean isWide) {
    var closed =
        switch (form) {
          case COUNTER, CALLER -> CardMetrics.dense(em);
          case BUFFER -> CardMetrics.dense(em).withBuffer();
          case CART -> CardMetrics.cart(em, CardFit.TIGHT);
        };
    return isWide ? closed.openedWide() : closed.opened();
  }

  private boolean fits(CardMetrics card) {
    var height =
        rows * card.height()
            + (above(card) + (rows - 1) * ROW_GAP + CardPlan.REQUEST_LABEL_EM) * card.em();
    return card.width() <= widest(rows == 1 ? MIN_GAP : COLUMN_GAP, card.em())
        && groups.stream().allMatch(group -> height <= group.area().height());
  }

  /// The room above the cards, in em. The links between islands are cut, and get none of their own.
  private double above(CardMetrics card) {
    int cards = groups.stream().mapToInt(group -> group.names().size()).max().orElseThrow();
    if (rows > 1 || (cards == 1 && islands.isEmpty())) {
      return CardPlan.BADGE_HEIGHT_EM;
    }
    var levels = Math.max(0, cards - (card.width() <= widestWithStraightLinks(card.em()) ? 2 : 1));
    return (islands.isEmpty() ? ABOVE_ROW : ABOVE_ROW_ON_ISLAND) + levels * ARC_LEVEL;
  }

  /// The greatest width of a card that leaves a gap between all neighbours, in pixels.
  private double widest(double gapEms, double em) {
    return groups.stream()
        .mapToDouble(it ->
            (it.area().width() - (2 * MARGIN + (columns(it) - 1) * gapEms) * em) / columns(it))
        .min()
        .orElseThrow();
  }

  private double widestWithStraightLinks(double em) {
    return widest(Arcs.STRAIGHT_EMS + 0.1, em);
  }

  /// Widens a card, but not so far that straight links between neighbours would become arcs.
  private CardMetrics widened(CardMetrics card) {
    var straight = widestWithStraightLinks(card.em());
    var room = straight >= card.width() || rows > 1 ? straight : widest(GROWN_GAP, card.em());
    return withWidth(card, Math.max(card.width(), Math.min(room, GROWN_CARD * card.em())));
  }

  private static CardMetrics withWidth(CardMetrics card, double width) {
    return new CardMetrics(card.size(), card.em(), card.fit(), width, card.height(), true);
  }

  private int columns(Group group) {
    return Math.ceilDiv(group.names().size(), rows);
  }

  private Box place(Group group, int index, CardMetrics card) {
    var area = group.area();
    var columns = columns(group);
    var spare = area.width() - 2 * MARGIN * card.em() - card.width();
    var across = columns == 1 ? 0.5 : (double) (index % columns) / (columns - 1);
    var y =
        index / columns < rows - 1
            ? area.y() + above(card) * card.em()
            : area.bottom() - CardPlan.REQUEST_LABEL_EM * card.em() - card.height();
    return new Box(area.x() + MARGIN * card.em() + across * spare, y, card.width(), card.height());
  }
}
