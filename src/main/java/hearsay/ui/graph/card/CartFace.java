package hearsay.ui.graph.card;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.journal.description.Description.Kind;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardContent;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.CartContent;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// The full or small card of a cart: a header, the items, and what the rule decides by.
final class CartFace implements CardFace {
  private static final Texts CART = Texts.of(CartFace.class, "cart");

  /// Only carts load this style sheet, so that it costs the counter's cards nothing.
  private static final String SHEET = "/hearsay/assets/styles/cart.css";

  private static final int NAME_CHARACTERS = 8;
  private static final int ROOMY_NAME_CHARACTERS = 12;

  /// The margin, the gap and the heights of the header and the foot, in em.
  private record Spacing(double margin, double gap, double header, double foot) {
    static final Spacing FULL = new Spacing(0.5, 0.3, 1.5, 3.3);
    static final Spacing WITH_DOTS = new Spacing(0.5, 0.3, 1.5, 1.7);
    static final Spacing SMALL = new Spacing(0.3, 0.15, 1.25, 1.2);
    static final Spacing SMALL_WITH_SIBLINGS = new Spacing(0.3, 0.15, 1.25, 2.1);
  }

  private final Pane pane = Styles.styled(new Pane(), "face", "cart-face");
  private final NameChip name = new NameChip();
  private final Label clock = Styles.styled(new Label(), "clock");
  private final HBox header = Styles.styled(new HBox(), "header");
  private final List<ItemTile> tiles;
  private final PortLabel port;
  private final BasisRows basis;
  private final StateRow printed;

  private List<String> details = List.of();

  CartFace(OperationCommands operations, String node, String title, boolean isOpened) {
    tiles =
        Stream.of(Item.values()).map(item -> new ItemTile(operations, node, title, item)).toList();
    port = new PortLabel(node);
    basis = new BasisRows(node);
    printed = new StateRow(node);
    printed.setManaged(false);
    name.setId("name-" + node);
    clock.setId("clock-" + node);
    name.setMinWidth(Region.USE_PREF_SIZE);
    clock.setGraphic(Styles.styled(new Region(), "clock-icon"));
    Tooltips.install(clock, () -> CART.get("clock.tip"));
    Tooltips.install(
        basis, () -> details.isEmpty() ? CART.get("details.none") : String.join("\n", details));

    header.getChildren().addAll(name, port, clock, new CardMenuButton(node, title));
    if (isOpened) {
      MemoryParts.label(header);
    }
    header.setAlignment(Pos.CENTER_LEFT);
    header.setManaged(false);
    pane.getStylesheets().add(requireNonNull(CartFace.class.getResource(SHEET)).toExternalForm());
    pane.getChildren().add(header);
    pane.getChildren().addAll(tiles);
    pane.getChildren().addAll(basis, printed);
    Visibility.detachWhileHidden(pane.getChildren());
  }

  @Override
  public Node node() {
    return pane;
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    var content = model.content();
    var cart = requireNonNull(content.cart());
    details = content.sentences();
    var hasRoom =
        metrics.size() == CardSize.FULL && cart.time().isEmpty() && cart.clock().isEmpty();
    name.show(model, metrics, hasRoom ? ROOMY_NAME_CHARACTERS : NAME_CHARACTERS);
    port.show(metrics.size() == CardSize.FULL ? model.port() : 0);
    clock.setText(cart.time().isEmpty() ? cart.clock() : cart.time());
    Styles.toggle(clock, "wrong", !cart.clock().isEmpty());
    Visibility.set(clock, !clock.getText().isEmpty());
    basis.setVisible(!content.has(Kind.PRINTED));
    printed.setVisible(content.has(Kind.PRINTED));
    place(model, cart, metrics);
  }

  private void place(CardModel model, CartContent cart, CardMetrics metrics) {
    var content = model.content();
    var isSmall = metrics.size() == CardSize.SMALL;
    var hasSiblings = content.has(Kind.SIBLING);
    var spacing =
        isSmall
            ? (hasSiblings ? Spacing.SMALL_WITH_SIBLINGS : Spacing.SMALL)
            : content.has(Kind.SEEN) ? Spacing.WITH_DOTS : Spacing.FULL;
    var em = metrics.em();
    var inner = new Box(0, 0, metrics.width(), metrics.faceHeight()).grown(-spacing.margin() * em);
    var gap = spacing.gap() * em;
    var head = new Box(inner.x(), inner.y(), inner.width(), spacing.header() * em).snapped();
    var footHeight = spacing.foot() * em;
    var foot = new Box(inner.x(), inner.bottom() - footHeight, inner.width(), footHeight).snapped();
    if (!cart.clock().isEmpty()) {
      header.applyCss();
      if (header.prefWidth(-1) > head.width()) {
        clock.setText(cart.clock()); // the error matters more than the time
      }
    }
    header.resizeRelocate(head.x(), head.y(), head.width(), head.height());
    var maxNotes = isSmall ? (hasSiblings ? 2 : 1) : CardContent.MAX_NOTES;
    basis.show(content.notes(maxNotes), model.shortNames(), foot, isSmall ? 0.9 * em : em);
    printed.resizeRelocate(foot.x(), foot.y(), foot.width(), foot.height());
    printed.show(model, foot.width(), foot.height(), em);
    var step = (inner.width() + gap) / tiles.size();
    var top = head.bottom() + gap;
    for (var i = 0; i < tiles.size(); i++) {
      var box = new Box(inner.x() + i * step, top, step - gap, foot.y() - gap - top).snapped();
      tiles.get(i).show(cart.slots().get(i), model.shortNames(), box, em, model.isReadOnly());
    }
  }
}
