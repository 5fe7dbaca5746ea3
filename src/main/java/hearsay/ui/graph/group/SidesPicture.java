package hearsay.ui.graph.group;

import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Island;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// What [SidesPainter] draws of a partition: either islands, or a tint around each card if the
/// cards stay where they are.
///
/// @param cuts the number of cut links between the islands
/// @param isOneWay whether any of those links is open in the other direction
public record SidesPicture(List<Labelled> islands, List<Tinted> cards, int cuts, boolean isOneWay) {
  public static final SidesPicture NONE = new SidesPicture(List.of(), List.of(), 0, false);

  /// The size of the mark that heals the cuts, in the em of the islands.
  private static final double MARK_EMS = 1.9;

  /// An island with its heading.
  public record Labelled(Island island, SideHeading heading) {}

  /// A card with the index of its side.
  public record Tinted(Box card, int side) {}

  /// Describes the partition, if any.
  ///
  /// @param lag what the nodes lack; [Lag#NONE] to hide it, and which sides have a quorum
  public static SidesPicture of(ClusterSnapshot now, CardPlan plan, LinkFrame links, Lag lag) {
    if (now.groups().size() < 2) {
      return NONE;
    }
    if (plan.islands().isEmpty()) {
      return new SidesPicture(List.of(), tinted(now, plan), 0, false);
    }
    var headings = SideHeading.ofSides(now, lag);
    var islands =
        plan.islands().stream()
            .map(
                island -> new Labelled(island, Objects.requireNonNull(headings.get(island.side()))))
            .toList();
    var isOneWay =
        links.lines().stream()
            .filter(LinkLine::isOneWay)
            .anyMatch(it -> links.gap().contains(it.pair()));
    return new SidesPicture(islands, List.of(), links.gap().size(), isOneWay);
  }

  private static List<Tinted> tinted(ClusterSnapshot now, CardPlan plan) {
    var cards = new ArrayList<Tinted>();
    for (var side : now.external().addToGroups(now.groups())) {
      for (var node : NodeNames.sorted(side.members())) {
        var card = plan.boxes().get(node);
        if (card != null) {
          cards.add(new Tinted(card, side.index()));
        }
      }
    }
    return List.copyOf(cards);
  }

  /// The spaces between the islands, in screen order.
  List<Box> gaps() {
    var gaps = new ArrayList<Box>();
    for (var i = 1; i < islands.size(); i++) {
      gaps.add(islands.get(i - 1).island().gapTo(islands.get(i).island()));
    }
    return gaps;
  }

  /// The bounds of the one mark that heals all cuts between the islands. It stands at the start of
  /// the middle gap, which no link crosses.
  public Optional<Box> healMark() {
    if (cuts == 0 || islands.size() < 2) {
      return Optional.empty();
    }
    var gap = gaps().get(islands.size() / 2 - 1);
    var em = islands.getFirst().island().em();
    var isUpright = gap.height() > gap.width();
    var size = Math.min(MARK_EMS * em, 0.9 * Math.min(gap.width(), gap.height()));
    var center =
        isUpright
            ? new Point(gap.center().x(), gap.y() + 0.6 * size)
            : new Point(gap.x() + 0.6 * size, gap.center().y());
    return Optional.of(Box.around(center, size, size));
  }

  /// The areas that labels of messages must not cover.
  public List<Box> taken() {
    var taken = new ArrayList<Box>();
    for (var labelled : islands) {
      var frame = labelled.island().frame();
      taken.add(
          new Box(frame.x(), frame.y(), frame.width(), labelled.island().body().y() - frame.y()));
    }
    healMark().ifPresent(taken::add);
    return taken;
  }
}
