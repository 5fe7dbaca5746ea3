package hearsay.ui.graph.group;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import hearsay.base.text.ShortNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.text.SideNames;
import hearsay.journal.verdict.Lag;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What [SidesPainter] draws of the [ShownSides]: either islands or, if the cards stay where they
/// are, a rim around each that is joined to the others of its side.
///
/// @param cuts the number of cut links between the islands
/// @param isOneWay whether any of those links is open in the other direction
public record SidesPicture(
    List<Labelled> islands, List<Member> cards, int cuts, boolean isOneWay, ShortNames names) {
  public static final SidesPicture NONE =
      new SidesPicture(List.of(), List.of(), 0, false, ShortNames.NONE);

  /// The size of the mark that heals the cuts, in the em of the islands.
  private static final double MARK_EMS = 1.9;

  /// An island with its heading.
  ///
  /// @param isJoined whether it can reach the island before it, so that their gap has no crack
  public record Labelled(Island island, SideHeading heading, boolean isJoined) {}

  /// The space between two islands.
  ///
  /// @param opacity that of the fainter island
  record Gap(Box box, boolean isHealed, double opacity) {}

  /// A card with the index of its side.
  ///
  /// @param name the name that a story gave to the side, if this card shows it; else empty
  public record Member(Box card, int side, String name) {}

  /// Describes the sides, if there are several. Islands that are fading out have no heading.
  ///
  /// @param lag what the nodes lack; [Lag#NONE] to hide it, and which sides have a quorum
  public static SidesPicture of(ShownSides sides, CardPlan plan, LinkFrame links, Lag lag) {
    var isApart = sides.list().size() > 1;
    if (plan.islands().isEmpty()) {
      return isApart
          ? new SidesPicture(List.of(), members(sides, plan), 0, false, sides.origin().shortNames())
          : NONE;
    }
    var headings = isApart ? SideHeading.ofSides(sides, lag) : Map.<Integer, SideHeading>of();
    var islands = new ArrayList<Labelled>();
    for (var island : plan.islands()) {
      var isJoined =
          !islands.isEmpty()
              && (!isApart || sides.areJoined(islands.getLast().island().side(), island.side()));
      islands.add(
          new Labelled(island, headings.getOrDefault(island.side(), SideHeading.NONE), isJoined));
    }
    var isOneWay =
        links.lines().stream()
            .filter(LinkLine::isOneWay)
            .anyMatch(it -> links.gap().contains(it.pair()));
    return new SidesPicture(
        islands, List.of(), links.gap().size(), isOneWay, sides.origin().shortNames());
  }

  private static List<Member> members(ShownSides sides, CardPlan plan) {
    var cards = new ArrayList<Member>();
    for (var side : sides.now().external().addToGroups(sides.running())) {
      var name = SideNames.given(side, sides.origin()).orElse("");
      var boxes =
          NodeNames.sorted(side.members()).stream()
              .flatMap(node -> Stream.ofNullable(plan.boxes().get(node)))
              .sorted(Comparator.comparingDouble(Box::y))
              .toList();
      for (var box : boxes) {
        // Tiny cards stand too close for a name on each, so only the topmost one has it.
        var isNamed = box.width() != box.height() || box.equals(boxes.getFirst());
        cards.add(new Member(box, side.index(), isNamed ? name : ""));
      }
    }
    return List.copyOf(cards);
  }

  /// The cards of each side that has no island, from top to bottom.
  Collection<List<Box>> cardsBySide() {
    return cards.stream()
        .collect(groupingBy(Member::side, TreeMap::new, mapping(Member::card, toList())))
        .values();
  }

  /// The spaces between the islands, in screen order.
  List<Gap> gaps() {
    var gaps = new ArrayList<Gap>();
    for (var i = 1; i < islands.size(); i++) {
      var one = islands.get(i - 1).island();
      var other = islands.get(i).island();
      var opacity = Math.min(one.opacity(), other.opacity());
      gaps.add(new Gap(one.gapTo(other), islands.get(i).isJoined(), opacity));
    }
    return gaps;
  }

  /// The bounds of the one mark that heals all cuts between the islands. It stands in the middle
  /// gap, unless only others have a crack.
  public Optional<Box> healMark() {
    if (cuts == 0 || islands.size() < 2) {
      return Optional.empty();
    }
    var gaps = gaps();
    var middle = gaps.get(islands.size() / 2 - 1);
    var cracked = Stream.concat(Stream.of(middle), gaps.stream()).filter(it -> !it.isHealed());
    return Optional.of(mark(cracked.findFirst().orElse(middle).box()));
  }

  /// The bounds of a mark at the start of a gap, which no link crosses.
  Box mark(Box gap) {
    var em = islands.getFirst().island().em();
    var isUpright = gap.height() > gap.width();
    var size = Math.max(0, Math.min(MARK_EMS * em, 0.9 * Math.min(gap.width(), gap.height())));
    var center =
        isUpright
            ? new Point(gap.center().x(), gap.y() + 0.6 * size)
            : new Point(gap.x() + 0.6 * size, gap.center().y());
    return Box.around(center, size, size);
  }

  /// The bounds of each name or letter of a side, with the side's index.
  public List<Map.Entry<Integer, Box>> labels() {
    return Stream.concat(
            islands.stream()
                .filter(it -> !it.heading().name().isEmpty())
                .map(it -> Map.entry(it.island().side(), SidesPainter.nameBounds(it))),
            cards.stream().map(it -> Map.entry(it.side(), SidesPainter.nameBounds(it))))
        .toList();
  }

  /// The areas that labels of messages must not cover.
  public List<Box> taken() {
    var taken = new ArrayList<Box>();
    islands.forEach(it -> taken.add(it.island().heading()));
    healMark().ifPresent(taken::add);
    return taken;
  }
}
