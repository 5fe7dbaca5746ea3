package hearsay.ui.graph.card;

import hearsay.journal.description.Description.Kind;
import hearsay.ui.draw.Palette;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.selection.SelectionState;
import java.util.Map;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The full card that opens when a node's tiny card is clicked. The popover closes on Escape, on a
/// click elsewhere, or when the selection is cleared.
public final class CardPopover extends Pane {
  private final NodeCard.Factory factory;
  private @Nullable NodeCard card;

  public CardPopover(NodeCard.Factory factory, SelectionState selectionState) {
    this.factory = factory;
    setManaged(false);
    setPickOnBounds(false);
    selectionState
        .selectedNodeProperty()
        .subscribe((_, selected) -> {
          if (selected.isEmpty()) {
            close();
          }
        });
  }

  public void open(String node) {
    var opened = factory.create(node, () -> {}, () -> new Box(0, 0, getWidth(), getHeight()));
    opened.getStyleClass().add("popover");
    getChildren().setAll(opened);
    card = opened;
  }

  public void close() {
    getChildren().clear();
    card = null;
  }

  /// Closes the popover and returns whether it was open.
  public boolean dismiss() {
    var wasOpen = box() != null;
    close();
    return wasOpen;
  }

  /// The name of the displayed node, or an empty string if the popover is closed.
  public String node() {
    return card == null ? "" : card.name();
  }

  /// The popover's bounds; null while closed.
  public @Nullable Box box() {
    return card == null
        ? null
        : new Box(card.getLayoutX(), card.getLayoutY(), card.getWidth(), card.getHeight());
  }

  /// Updates the popover, or closes it if its node is no longer drawn as a tiny card.
  public void show(Map<String, CardModel> models, CardPlan plan, double em, Palette palette) {
    var shown = models.get(node());
    var tiny = plan.boxes().get(node());
    if (card == null
        || shown == null
        || tiny == null
        || plan.metrics(node()).size() != CardSize.TINY) {
      close();
      return;
    }
    var counter =
        shown.content().has(Kind.DELIVERED)
            ? CardMetrics.full(em).withBuffer()
            : CardMetrics.full(em);
    var metrics = shown.content().cart() == null ? counter : CardMetrics.cart(em, CardFit.ROOMY);
    card.show(shown, metrics, palette);
    var isLeft = tiny.right() + 10 + metrics.width() > getWidth() - 8;
    var x = isLeft ? tiny.x() - 10 - metrics.width() : tiny.right() + 10;
    var y = tiny.center().y() - metrics.height() / 2;
    var box = new Box(x, y, metrics.width(), metrics.height());
    var placed = box.clampedTo(getWidth(), getHeight(), 8);
    card.resizeRelocate(placed.x(), placed.y(), placed.width(), placed.height());
  }
}
