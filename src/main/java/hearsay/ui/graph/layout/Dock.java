package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The fixed place at which the *Inside* stage opens the selected node, if it cannot open them all.
/// The node keeps its ordinary card too, so selecting another moves nothing.
///
/// @param box the bounds of the opened card
/// @param rest the area that is left for the ordinary cards
/// @param newest the node to open while none is selected: the last local one, or empty if none is
public record Dock(Box box, CardMetrics metrics, Box rest, String newest) {
  /// The greatest share of the width that the dock takes.
  private static final double MAX_SHARE = 0.3;

  /// The smallest legible font of an opened card, in pixels.
  private static final double LEGIBLE_EM = 13;

  /// Returns the dock at the left of an area; null if all nodes are opened in that area.
  static @Nullable Dock of(Box area, ClusterSnapshot snapshot) {
    var names = snapshot.nodes().keySet();
    var form = CardForm.of(snapshot);
    var side = new Box(area.x(), area.y(), MAX_SHARE * area.width(), area.height());
    var card = OpenedLayout.plan(side, List.of("n1"), form).metrics();
    if (names.isEmpty()
        || (names.size() <= OpenedLayout.MAX_CARDS
            && OpenedLayout.plan(area, names, form).metrics().em()
                >= Math.min(LEGIBLE_EM, card.em()))) {
      return null;
    }
    var width = Math.min(side.width(), card.width() + 2 * OpenedLayout.MARGIN * card.em());
    var center = new Box(area.x(), area.y(), width, area.height()).center();
    return new Dock(
        Box.around(center, card.width(), card.height()).snapped(),
        card,
        new Box(area.x() + width, area.y(), area.width() - width, area.height()),
        snapshot.nodes().values().stream()
            .filter(node -> !node.isExternal())
            .map(NodeSnapshot::name)
            .max(NodeNames.ORDER)
            .orElse(""));
  }
}
