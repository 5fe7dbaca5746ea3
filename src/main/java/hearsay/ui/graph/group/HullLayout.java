package hearsay.ui.graph.group;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.graph.card.CardPane;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.ConvexHull;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.Wall;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The layout of the outlines and labels for the sides of a partition.
public final class HullLayout {
  /// The maximum number of partition sides that get full labels when nodes are drawn as discs. With
  /// more sides, each label is a single letter.
  private static final int MAX_FULL_LABELS = 6;

  /// The margin between a clipped outline and the edge of the graph area, in pixels.
  private static final double EDGE = 6;

  /// The distance, in pixels, by which outlines may extend beyond the graph area when zoomed in.
  private static final double BEYOND = 20;

  /// How far the count of unconfirmed updates extends above its card, in ems.
  private static final double UNCONFIRMED_EM = 0.65;

  /// How far a badge extends above its card, in ems.
  private static final double BADGE_EM = 1;

  /// How far a message extends to each side of its link, in ems.
  private static final double MESSAGE_EM = 1;

  private static final double LABEL_STEP = 12;
  private static final double CLEARANCE = 4;

  // Penalties for a label position, in pixels of extra distance from the label's partition side.
  private static final double OUTSIDE = 140;
  private static final double COVERS_LINK = 500;
  private static final double ON_OUTLINE = 20;
  private static final double UNDER_BANNER = 200;

  /// The cost added to a label position for each node of the label's own side that it would cover.
  private static final double COVERS_DISC = 250;

  /// If a partition side has more than this many nodes, its label may cover some of them.
  private static final int MANY = 20;

  /// The cost that rules out a label position, such as one inside another partition side.
  private static final double FORBIDDEN = 10_000;

  /// A label within this many pixels of another partition side could seem to describe that side.
  private static final double AMBIGUOUS_DISTANCE = 220;

  /// The maximum distance of a label from its partition side, in label heights.
  private static final double FARTHEST = 2;

  /// The fraction of a label's width that a short, left-aligned text fills.
  private static final double SHORT_TEXT_FRACTION = 0.6;

  /// The cost per pixel of a label's distance from the top. It makes higher positions win ties.
  private static final double DOWNWARD = 0.1;

  private HullLayout() {}

  /// The constraints on label placement.
  ///
  /// @param label the size of a full label
  /// @param notes the bounds of other labels to avoid
  public record Surroundings(CardPlan plan, LinkFrame links, Box area, Box label, List<Box> notes) {

    /// Reserves room for a request label below every card, and for the count of unconfirmed updates
    /// above it, once the cluster uses reads or quorums. Side labels then stay put during requests.
    public Surroundings withRequestLabels(ClusterSnapshot snapshot) {
      if (snapshot.trackedRequests() == null || plan.metrics().size() == CardSize.DOT) {
        return this;
      }
      var taken = new ArrayList<>(notes);
      taken.addAll(plan.requestLabels());
      var height = UNCONFIRMED_EM * plan.metrics().em();
      for (var card : plan.boxes().values()) {
        taken.add(new Box(card.x(), card.y() - height, card.width(), height));
      }
      return new Surroundings(plan, links, area, label, taken);
    }

    /// Reserves room above every card for the badge that corrects a user's own rule.
    public Surroundings withCorrections(ClusterSnapshot snapshot) {
      if (!snapshot.rule().isCustom() || plan.metrics().size() == CardSize.DOT) {
        return this;
      }
      var taken = new ArrayList<>(notes);
      var height = BADGE_EM * plan.metrics().em();
      for (var card : plan.boxes().values()) {
        taken.add(new Box(card.x(), card.y() - height, card.width(), height));
      }
      return new Surroundings(plan, links, area, label, taken);
    }
  }

  static List<Hull> hulls(List<Group> groups, Surroundings around) {
    return hulls(groups, group -> List.of(GroupText.title(group)), around);
  }

  /// Lays out every side. `titles` gives the possible titles of a side, longest first.
  @SuppressWarnings("ReferenceEquality") // excludes this very outline
  public static List<Hull> hulls(
      List<Group> groups, Function<Group, List<String>> titles, Surroundings around) {
    var plan = around.plan();
    if (groups.size() < 2) {
      return List.of();
    }
    var outlines = SideRegions.of(groups, plan);
    var taken = new ArrayList<>(around.notes());
    taken.addAll(plan.badges());
    taken.addAll(around.links().marks().values());
    var hulls = new ArrayList<Hull>();
    var edge = around.area().grown(areAllVisible(around) ? -EDGE : BEYOND);
    outlines.forEach(
        (group, outline) -> {
          var others =
              outlines.values().stream()
                  .filter(other -> other != outline)
                  .flatMap(List::stream)
                  .toList();
          var own = near(around.area(), SideRegions.cards(plan, group, true));
          var nonMembers = near(around.area(), SideRegions.cards(plan, group, false));
          var places = new Candidates(own, nonMembers, outline, others, List.copyOf(taken), around);
          var hull =
              labelled(
                  group,
                  titles.apply(group),
                  outline.stream()
                      .map(part -> part.clippedTo(edge))
                      .filter(part -> !part.corners().isEmpty())
                      .toList(),
                  places,
                  outlines.size());
          hull.labelBounds(around.label().width(), around.label().height()).forEach(taken::add);
          hulls.add(hull);
        });
    return hulls;
  }

  /// Labels a partition side with the longest form that fits: full text, title or a single letter.
  /// A label covers a link only if there is no room even for its title elsewhere.
  private static Hull labelled(
      Group group, List<String> titles, List<ConvexHull> outline, Candidates places, int groups) {
    var room = places.around().label();
    var isDiscs = places.around().plan().metrics().size() == CardSize.DOT;
    if (!isDiscs || groups <= MAX_FULL_LABELS) {
      for (var mayCoverLinks : List.of(false, true)) {
        var whole = places.best(room, mayCoverLinks);
        if (whole != null) {
          return new Hull(group.index(), outline, titles.getFirst(), whole, false);
        }
        var shorter = new LinkedHashSet<>(titles);
        if (mayCoverLinks) {
          shorter.add(GroupText.title(group));
        }
        for (var title : shorter) {
          var at = places.best(Hull.briefSize(title, room.width()), mayCoverLinks);
          if (at != null) {
            return new Hull(group.index(), outline, title, at, true);
          }
        }
      }
    }
    var at = places.best(Hull.briefSize(group.letter(), room.width()), true);
    return new Hull(group.index(), outline, group.letter(), at, true);
  }

  private static boolean areAllVisible(Surroundings around) {
    return around.plan().boxes().values().stream()
        .allMatch(card -> around.area().contains(card.center()));
  }

  private static List<Box> near(Box area, List<Box> cards) {
    var nearby = area.grown(AMBIGUOUS_DISTANCE);
    return cards.stream().filter(nearby::overlaps).toList();
  }

  /// The search for the label position of one partition side.
  private record Candidates(
      List<Box> own,
      List<Box> nonMembers,
      List<ConvexHull> outline,
      List<ConvexHull> others,
      List<Box> taken,
      Surroundings around) {

    /// The top left corner of the best label position; null if no position is free and unambiguous.
    @Nullable Point best(Box label, boolean mayCoverLinks) {
      var area = around.area();
      @Nullable Point best = null;
      var bestCost = FORBIDDEN;
      for (var y = area.y() + EDGE; y + label.height() < area.bottom(); y += LABEL_STEP) {
        for (var x = area.x() + EDGE; x + label.width() < area.right(); x += LABEL_STEP) {
          var box = new Box(x, y, label.width(), label.height());
          var text = new Box(x, y, SHORT_TEXT_FRACTION * label.width(), label.height());
          var distance = distance(own, text) + DOWNWARD * (y - area.y());
          if (distance < bestCost && !isOnCard(box) && (isOwn(box, text) || isInside(box))) {
            var cost = distance + cost(box, mayCoverLinks);
            best = cost < bestCost ? new Point(x, y) : best;
            bestCost = Math.min(cost, bestCost);
          }
        }
      }
      return best;
    }

    private boolean isOwn(Box box, Box text) {
      return distance(own, text) < FARTHEST * box.height()
          && isNearest(box)
          && isNearest(text)
          && (!isAbove(nonMembers, text) || isAbove(own, text));
    }

    /// Whether the text is directly above a card and could be mistaken for that card's heading.
    private static boolean isAbove(List<Box> cards, Box text) {
      var below = new Box(text.x(), text.bottom(), text.width(), text.height());
      return isOn(cards, below);
    }

    private boolean isNearest(Box text) {
      return distance(own, text) < distance(nonMembers, text);
    }

    /// The distance from `text` to the nearest card. Called very often while the window is resized.
    private static double distance(List<Box> cards, Box text) {
      var square = Double.MAX_VALUE;
      for (var card : cards) {
        var dx = Math.max(0, Math.max(card.x() - text.right(), text.x() - card.right()));
        var dy = Math.max(0, Math.max(card.y() - text.bottom(), text.y() - card.bottom()));
        square = Math.min(square, dx * dx + dy * dy);
      }
      return Math.sqrt(square);
    }

    private boolean isLargeCluster() {
      return around.plan().boxes().size() > CardPane.MAX_CARDS && own.size() > MANY;
    }

    private boolean isOnCard(Box box) {
      var wide = box.grown(CLEARANCE);
      return (!isLargeCluster() && isOn(own, wide)) || isOn(nonMembers, wide) || isOn(taken, wide);
    }

    private static boolean isOn(List<Box> cards, Box box) {
      for (var card : cards) {
        if (card.overlaps(box)) {
          return true;
        }
      }
      return false;
    }

    private double cost(Box box, boolean mayCoverLinks) {
      if (others.stream().anyMatch(other -> other.touches(box)) || isOnWall(box)) {
        return FORBIDDEN;
      }
      var hidden = isLargeCluster() ? own.stream().filter(box::overlaps).count() : 0;
      return outlineCost(box)
          + coveredLinks(box) * (mayCoverLinks ? COVERS_LINK : FORBIDDEN)
          + hidden * COVERS_DISC
          + (isUnderBanner(box) ? UNDER_BANNER : 0);
    }

    /// Whether the box overlaps the area of the history banner. Labels avoid that area even while
    /// the banner is hidden, so that they do not move when it appears.
    private boolean isUnderBanner(Box box) {
      return box.y() < 0.75 * box.height() && box.x() < around.area().center().x();
    }

    private double ambiguityCost(Box box) {
      return Math.max(0, AMBIGUOUS_DISTANCE - distance(nonMembers, box));
    }

    private double outlineCost(Box box) {
      if (isInside(box)) {
        return 0;
      }
      var text = new Box(box.x(), box.y(), SHORT_TEXT_FRACTION * box.width(), box.height());
      return (outline.stream().anyMatch(part -> part.touches(text)) ? ON_OUTLINE : OUTSIDE)
          + ambiguityCost(box);
    }

    private boolean isInside(Box box) {
      return outline.stream().anyMatch(part -> part.contains(box));
    }

    private long coveredLinks(Box box) {
      var wide = box.grown(MESSAGE_EM * around.plan().metrics().em());
      return around.links().isThinned()
          ? 0
          : around.links().lines().stream().filter(line -> line.segment().crosses(wide)).count();
    }

    private boolean isOnWall(Box box) {
      var wide = box.grown(CLEARANCE);
      return around.links().walls().stream()
          .map(Wall::segment)
          .anyMatch(
              wall -> wall.crosses(wide) || wide.contains(wall.at(0)) || wide.contains(wall.at(1)));
    }
  }
}
