package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.CollapsedNodes;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/// The layout of a whole cluster, including external nodes. If there are many external nodes, they
/// share one card so that the local nodes' cards keep their size.
public record ClusterLayout(
    double width,
    double height,
    ClusterSnapshot snapshot,
    Map<String, double[]> positions,
    TextSize text) {

  /// Lays out a snapshot's nodes. See [CardLayout#plan] for the parameters.
  public static CardPlan plan(
      double width,
      double height,
      ClusterSnapshot snapshot,
      Map<String, double[]> positions,
      TextSize text) {
    return new ClusterLayout(width, height, snapshot, positions, text).plan();
  }

  /// Lays out one card per name, even for nodes that never exist at the same time.
  ///
  /// @param isOpened whether to open the cards, which takes at most seven. [Arrangement] and
  ///   [hearsay.ui.graph.link.LinkRouter] tell from the plan whether they are opened.
  public static CardPlan plan(
      double width,
      double height,
      Collection<String> names,
      ClusterSnapshot snapshot,
      Map<String, double[]> positions,
      TextSize text,
      boolean isOpened) {
    return isOpened && !names.isEmpty() && names.size() <= OpenedLayout.MAX_CARDS
        ? OpenedLayout.plan(new Box(0, 0, width, height), names, CardForm.of(snapshot))
        : new ClusterLayout(width, height, snapshot, positions, text).cards(names);
  }

  /// Whether node positions depend on links instead of a fixed shape.
  public static boolean hasFreePlacement(ClusterSnapshot snapshot) {
    return NodePlacement.isFree(snapshot);
  }

  private CardPlan plan() {
    var collapsed = CollapsedNodes.of(snapshot);
    var count = collapsed.members().size();
    if (count == 0
        || (count <= CollapsedNodes.MAX_SEPARATE_IF_EXPECTED
            && CollapsedNodes.expectsExternalNodes(snapshot))) {
      return cards(snapshot.nodes().keySet());
    }
    var own =
        cards(
            snapshot.nodes().values().stream()
                .filter(node -> !node.isExternal())
                .map(NodeSnapshot::name)
                .collect(Collectors.toSet()));
    if (count <= CollapsedNodes.MAX_SEPARATE) {
      var apart = cards(snapshot.nodes().keySet());
      var isSame = apart.metrics().size() == own.metrics().size();
      // A single external node may shrink the local cards, but not to tiny ones.
      if (isSame || (count == 1 && apart.metrics().size() != CardSize.TINY)) {
        return apart;
      }
    }
    var among = cards(collapsed.cards(snapshot));
    return among.metrics().size() == own.metrics().size() && among.metrics().size() != CardSize.TINY
        ? new CardPlan(among.metrics(), among.boxes(), collapsed, among.metrics(), List.of())
        : withCollapsedCard(own, collapsed);
  }

  private CardPlan cards(Collection<String> names) {
    if (!NodePlacement.isFree(snapshot) || names.size() < SunflowerLayout.MIN_COUNT) {
      return placed(names, positions);
    }
    var sorted = NodeNames.sorted(names);
    var slots = placed(sorted, Map.of());
    var centers = slots.boxes().values().stream().map(Box::center).toList();
    var taken = NodePlacement.of(snapshot).assign(sorted, centers);
    // A dragged node takes its slot with it; the other nodes keep theirs.
    var moved = new HashMap<String, double[]>();
    for (var i = 0; i < taken.length; i++) {
      var dragged = positions.get(sorted.get(i));
      if (dragged != null) {
        moved.put(sorted.get(taken[i]), dragged);
      }
    }
    var places = moved.isEmpty() ? slots : placed(sorted, moved);
    var boxes = new LinkedHashMap<String, Box>();
    sorted.forEach(name -> boxes.put(name, places.box(sorted.get(taken[boxes.size()]))));
    return new CardPlan(places.metrics(), boxes);
  }

  private CardPlan placed(Collection<String> names, Map<String, double[]> dragged) {
    return CardLayout.plan(
        width, height, names, snapshot.topology(), dragged, text, CardForm.of(snapshot));
  }

  private CardPlan withCollapsedCard(CardPlan own, CollapsedNodes collapsed) {
    var metrics = CardMetrics.singleLine(text.cards().smallest());
    var boxes = new LinkedHashMap<>(own.boxes());
    free(own.boxes().values(), metrics)
        .ifPresent(box -> boxes.put(CollapsedNodes.NAME, box.snapped()));
    return new CardPlan(own.metrics(), boxes, collapsed, metrics, List.of());
  }

  private Optional<Box> free(Collection<Box> taken, CardMetrics metrics) {
    var gap = metrics.em() / 2;
    return steps(gap, height - metrics.height() - gap, metrics.em())
        .boxed()
        .flatMap(y ->
            steps(gap, width - metrics.width() - gap, metrics.em())
                .mapToObj(x -> new Box(x, y, metrics.width(), metrics.height())))
        .filter(box -> taken.stream().noneMatch(card -> card.grown(gap).overlaps(box)))
        .findFirst();
  }

  private static DoubleStream steps(double from, double to, double step) {
    return DoubleStream.iterate(from, at -> at <= to, at -> at + step);
  }
}
