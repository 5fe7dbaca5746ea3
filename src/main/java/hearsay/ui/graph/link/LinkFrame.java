package hearsay.ui.graph.link;

import hearsay.journal.event.Link;
import hearsay.ui.graph.geometry.Box;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The drawable state of all links. The link layer is repainted only when this state changes.
///
/// @param lines the links that are drawn, or appear when the pointer is near
/// @param pairs the complete set of links if `lines` omits some; otherwise empty
/// @param gap the cut links between the sides of a partition, whether they are drawn or not
/// @param marks the bounds of the round mark on each cut link that has one
public record LinkFrame(
    List<LinkLine> lines, Set<Link> pairs, Set<Link> gap, Map<Link, Box> marks) {
  public static final LinkFrame EMPTY = new LinkFrame(List.of(), Set.of(), Set.of(), Map.of());

  /// The link count above which idle links are left out, unless they form a sparse shape.
  public static final int MAX_STRONG = 150;

  /// Idle links recede if there are more than this for each card. A mesh of six has as many.
  static final double MAX_PER_CARD = 2.5;

  /// If more links than this cross the gaps between islands, one-way cuts are faint too.
  static final int MAX_PLAIN_IN_GAP = 12;

  /// About this many of the links between islands are drawn, if the links are thinned.
  static final int MAX_IN_GAP = 36;

  /// If more cut links than this are visible, they are drawn thin, pale and without a mark.
  static final int MAX_DETAILED_CUTS = 24;

  public LinkFrame {
    marks = Map.copyOf(marks);
    lines = List.copyOf(lines);
    pairs = Collections.unmodifiableSet(pairs);
    gap = Collections.unmodifiableSet(gap);
  }

  /// Whether there are too many links to draw them all.
  public boolean isThinned() {
    return count() > MAX_STRONG;
  }

  /// The opacity of an idle link, which falls as the links outgrow the cards. It is 1 if they are
  /// thinned instead.
  double idleOpacity() {
    long cards =
        lines.stream()
            .flatMap(it -> Stream.of(it.pair().from(), it.pair().to()))
            .distinct()
            .count();
    return isThinned() ? 1 : Math.min(1, Math.pow(MAX_PER_CARD * cards / Math.max(1, count()), 2));
  }

  /// Whether idle links are left out.
  public boolean hidesIdle() {
    return lines.size() + gap.size() < count();
  }

  /// Whether idle links are pale or left out.
  public boolean isCrowded() {
    return isThinned() || (!lines.isEmpty() && idleOpacity() < 1);
  }

  /// Returns the line of a link in either direction, if it is drawn.
  public Optional<LinkLine> line(Link link) {
    var pair = link.undirected();
    return lines.stream().filter(line -> line.pair().equals(pair)).findFirst();
  }

  /// Whether a link is faint or hidden, because the picture of the sides shows that it is cut.
  public boolean isFaintCut(LinkLine line) {
    return isFaintCut(line, gap);
  }

  static boolean isFaintCut(LinkLine line, Set<Link> gap) {
    return gap.contains(line.pair()) && (line.isSevered() || gap.size() > MAX_PLAIN_IN_GAP);
  }

  /// A copy without the links that are not drawn.
  public LinkFrame drawn() {
    return new LinkFrame(lines, Set.of(), gap, marks);
  }

  /// The number of links, drawn or not.
  public int count() {
    return Math.max(lines.size(), pairs.size());
  }

  Stream<Link> hidden() {
    var drawn = lines.stream().map(LinkLine::pair).collect(Collectors.toSet());
    return pairs.stream().filter(pair -> !drawn.contains(pair) && !gap.contains(pair));
  }
}
