package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The drawable state of all links. The link layer is repainted only when this state changes.
///
/// @param lines the links to draw, including those replaced by a partition wall
/// @param pairs the complete set of links if `lines` omits some; otherwise empty
/// @param walled the cut links that a wall replaces, which are neither drawn nor clickable
/// @param marks the bounds of the round mark on each cut link that has one
public record LinkFrame(
    List<LinkLine> lines,
    Set<Link> pairs,
    List<Wall> walls,
    Set<Link> walled,
    Map<Link, Box> marks) {
  public static final LinkFrame EMPTY =
      new LinkFrame(List.of(), Set.of(), List.of(), Set.of(), Map.of());

  /// The link count above which only connected or cut links are drawn.
  public static final int MAX_STRONG = 150;

  /// If more links than this are connected, those that the broadcast tree makes redundant are
  /// hidden.
  static final int MAX_FAINT = 600;

  /// If more links than this are cut between two partition sides, they are drawn as a single wall.
  static final int MAX_CUTS = 12;

  /// If more cut links than this are visible, they are drawn thin, pale and without a mark.
  static final int MAX_DETAILED_CUTS = 60;

  public LinkFrame {
    marks = Map.copyOf(marks);
    lines = List.copyOf(lines);
    pairs = Collections.unmodifiableSet(pairs);
    walls = List.copyOf(walls);
    walled = Set.copyOf(walled);
  }

  /// Whether there are too many links to draw them all.
  public boolean isThinned() {
    return count() > MAX_STRONG;
  }

  /// The lines to draw individually, excluding cut links that are replaced by a partition wall.
  public Stream<LinkLine> shown() {
    return lines.stream().filter(line -> !walled.contains(line.pair()));
  }

  /// A copy without the links that are not drawn.
  public LinkFrame drawn() {
    return new LinkFrame(lines, Set.of(), walls, walled, marks);
  }

  /// The number of links, drawn or not.
  public int count() {
    return Math.max(lines.size(), pairs.size());
  }

  Stream<Link> hidden() {
    var drawn = lines.stream().map(LinkLine::pair).collect(Collectors.toSet());
    return pairs.stream().filter(pair -> !drawn.contains(pair));
  }
}
