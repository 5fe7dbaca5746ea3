package hearsay.ui.graph.layout;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Clearance;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Keeps the arrangement of a large cluster when the graph is resized. A new spiral layout would
/// shuffle the nodes, so the layout for the earlier size is stretched as long as the cards fit.
final class StableLayout {
  /// The node count above which a second layout per resize would take too long.
  private static final int MAX_NODES = 200;

  /// The preferred gap between cards and the margin around the area, in pixels.
  private static final double GAP = 6;

  private static final double MARGIN = 14;

  private record Basis(double width, double height, TextSize text, Set<String> nodes) {}

  /// The usual size of one half of a comparison, in pixels.
  private static final double HALF_WIDTH = 480;

  private static final double HALF_HEIGHT = 420;

  private @Nullable Basis basis;
  private @Nullable Basis latest;

  /// Makes the next plan stretch a fixed arrangement, so that two graphs of one size get the same
  /// plan whatever sizes they had before.
  void forgetHistory(ClusterSnapshot snapshot, TextSize text) {
    basis = new Basis(HALF_WIDTH, HALF_HEIGHT, text, snapshot.nodes().keySet());
  }

  /// See [CardLayout#plan] for the parameters.
  CardPlan plan(
      Box area, ClusterSnapshot snapshot, Map<String, double[]> positions, TextSize text) {
    var fresh = ClusterLayout.plan(area.width(), area.height(), snapshot, positions, text);
    var wanted = new Basis(area.width(), area.height(), text, snapshot.nodes().keySet());
    var from = basis;
    var last = latest;
    latest = wanted;
    if (from != null
        && !from.equals(wanted)
        && from.nodes().equals(wanted.nodes())
        && isSimilar(from.width(), area.width())
        && isSimilar(from.height(), area.height())
        && from.nodes().size() <= MAX_NODES
        && NodePlacement.isFree(snapshot)) {
      var earlier =
          ClusterLayout.plan(from.width(), from.height(), snapshot, Map.of(), from.text());
      var stretched = stretch(earlier, from, fresh, wanted, positions);
      // A dragged card may crowd its neighbours, which is no reason to shuffle all the others.
      if (stretched.isPresent()
          && (fits(stretched.get()) || (wanted.equals(last) && !positions.isEmpty()))) {
        return stretched.get();
      }
    }
    basis = wanted;
    return fresh;
  }

  private static boolean isSimilar(double length, double other) {
    return Math.max(length, other) < 2.5 * Math.min(length, other);
  }

  /// Puts the cards of `fresh` at the relative positions of `earlier`; empty if some have none.
  private static Optional<CardPlan> stretch(
      CardPlan earlier, Basis from, CardPlan fresh, Basis to, Map<String, double[]> dragged) {
    if (!earlier.boxes().keySet().equals(to.nodes())
        || !fresh.boxes().keySet().equals(to.nodes())) {
      return Optional.empty(); // external nodes share a card of another size
    }
    var names = List.copyOf(fresh.boxes().keySet());
    var metrics = fresh.metrics();
    var scaled =
        names.stream()
            .map(name -> {
              var at = dragged.get(name);
              return at == null
                  ? earlier.box(name).center()
                  : new Point(at[0] * from.width(), at[1] * from.height());
            })
            .map(at ->
                new Point(at.x() * to.width() / from.width(), at.y() * to.height() / from.height()))
            .map(at -> Box.around(at, metrics.width(), metrics.height()))
            .map(box -> box.clampedTo(to.width(), to.height() - metrics.dockHeight(), MARGIN))
            .toList();
    var isPinned = names.stream().map(dragged::containsKey).toList();
    var placed =
        CardLayout.separate(scaled, isPinned, new Box(0, 0, to.width(), to.height()), GAP, metrics);
    var boxes = new LinkedHashMap<String, Box>();
    names.forEach(name -> boxes.put(name, placed.get(boxes.size())));
    return Optional.of(new CardPlan(metrics, boxes));
  }

  private static boolean fits(CardPlan plan) {
    var cards = List.copyOf(plan.boxes().values());
    return Clearance.areApart(cards, 1) && CardLayout.haveDocks(cards, plan.metrics());
  }
}
