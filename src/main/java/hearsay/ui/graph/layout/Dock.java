package hearsay.ui.graph.layout;

import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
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
  /// The greatest share of the width and of the height that the dock takes.
  private static final double MAX_SHARE = 0.3;

  private static final double MAX_HEIGHT_SHARE = 0.85;

  /// The smallest legible font of an opened card, in pixels.
  private static final double LEGIBLE_EM = 13;

  /// The room below the card for its labels, in em.
  private static final double LABEL_EMS = 1.3;

  /// Returns the dock at the right of an area, below the discovery server; null if all nodes are
  /// opened in that area.
  static @Nullable Dock of(Box area, ClusterSnapshot snapshot) {
    var names = snapshot.nodes().keySet();
    var form = CardForm.of(snapshot);
    var side =
        new Box(area.x(), area.y(), MAX_SHARE * area.width(), MAX_HEIGHT_SHARE * area.height());
    var card = OpenedLayout.plan(side, List.of("n1"), form).metrics();
    if (names.isEmpty()
        || (names.size() <= OpenedLayout.MAX_CARDS
            && OpenedLayout.plan(area, names, form).metrics().em()
                >= Math.min(LEGIBLE_EM, card.em()))) {
      return null;
    }
    var width = Math.min(side.width(), card.width() + 2 * OpenedLayout.MARGIN * card.em());
    // The card stands low, to leave room for a newcomer's line to the server.
    var low = area.bottom() - LABEL_EMS * card.em() - card.height() / 2;
    var center = new Point(area.right() - width / 2, Math.max(area.center().y(), low));
    return new Dock(
        Box.around(center, card.width(), card.height()).snapped(),
        card,
        new Box(area.x(), area.y(), area.width() - width, area.height()),
        snapshot.nodes().values().stream()
            .filter(node -> !node.isExternal())
            .map(NodeSnapshot::name)
            .max(NodeNames.ORDER)
            .orElse(""));
  }
}
