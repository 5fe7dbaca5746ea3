package hearsay.ui.graph.card;

import hearsay.engine.crdt.Operation;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The smallest card. As it shrinks, it sheds its version, its name and its value, until only its
/// fill is left. − and + appear under the pointer, and a click elsewhere on it opens the full card.
final class TinyFace implements CardFace {
  /// The font sizes of the name and the version, in sides.
  private static final double NAME_FONT = 0.26;

  private static final double VERSION_FONT = 0.22;

  private final OperationCommands operations;
  private final String node;
  private final Pane face = new Pane();
  private final Button body = new Button();
  private final FittedText name = Styles.styled(new FittedText(), "tiny-name");
  private final FittedText version = Styles.styled(new FittedText(), "tiny-version");
  private final FittedText value = new FittedText();
  private final Region down = Styles.styled(new Region(), "down-sign");

  /// Made when they are first needed, because most nodes of a crowd are never pointed at.
  private List<OperationButton> buttons = List.of();

  private @Nullable CardModel shown;
  private TinyShape shape = new TinyShape(0, 0, false, 0);

  TinyFace(OperationCommands operations, String node, Runnable open) {
    this.operations = operations;
    this.node = node;
    value.setId("value-" + node);
    version.setId("version-" + node);
    body.setId("open-" + node);
    body.getStyleClass().setAll("tiny-body");
    body.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
    body.setOnAction(_ -> open.run());
    for (var part : List.<Node>of(body, name, version, value, down)) {
      part.setManaged(false);
      part.setMouseTransparent(!part.equals(body));
      face.getChildren().add(part);
    }
    face.setPickOnBounds(false);
    face.hoverProperty().subscribe(this::showButtons);
  }

  @Override
  public Node node() {
    return face;
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    shown = model;
    shape = TinyShape.of(model, metrics);
    double side = shape.side();
    body.resize(side, side);
    body.setAccessibleText(model.accessibleText());
    showHeader(model);
    var center = shape.valueCenter();
    value.setVisible(!model.isDown() && shape.valueSize() > 0);
    value.show(model.shortValue(), true, 0, center.y(), shape.valueSize(), 0.9 * side);
    value.setLayoutX(Math.rint(center.x() - value.width() / 2));
    down.setVisible(model.isDown());
    place(down, Box.around(center, 0.4 * side, 0.4 * side));
    showButtons();
  }

  private void showHeader(CardModel model) {
    name.setVisible(shape.isNamed());
    version.setVisible(false);
    if (!shape.isNamed()) {
      return;
    }
    var line = shape.header();
    double middle = line.center().y();
    double size = NAME_FONT * shape.side();
    var whole = (model.title() + " " + model.content().letter()).strip();
    var title = FittedText.fitting(whole, model.shortNames(), line.width() / size);
    name.show(title, true, line.x(), middle, size, line.width());
    double room = line.width() - name.width() - 2;
    if (!model.version().isEmpty()
        && room >= CardMetrics.SMALLEST_VALUE * FittedText.ems(model.version(), false)) {
      version.setVisible(true);
      version.show(model.version(), false, 0, middle, VERSION_FONT * shape.side(), room);
      version.setLayoutX(Math.rint(line.right() - version.width()));
    } else {
      name.setLayoutX(Math.rint(line.center().x() - name.width() / 2));
    }
  }

  private void showButtons() {
    var model = shown;
    if (model == null) {
      return;
    }
    boolean isWanted =
        face.isHover() && model.lifecycle() == Lifecycle.RUNNING && model.content().cart() == null;
    if (isWanted && buttons.isEmpty()) {
      buttons =
          List.of(
              button(model, new Operation.Decrement(1)), button(model, new Operation.Increment(1)));
      face.getChildren().addAll(buttons);
    }
    for (var button : buttons) {
      var bounds = shape.button(button.equals(buttons.getLast()));
      button.setVisible(isWanted);
      button.setDisable(model.isReadOnly());
      button.setStyle(Styles.fontSize(bounds.width() / 2));
      place(button, bounds);
    }
  }

  private OperationButton button(CardModel model, Operation operation) {
    var button = new OperationButton(operations, node, model.title(), operation);
    button.setId("tiny-" + button.getId()); // the full card may be open too
    button.setManaged(false);
    button.setFocusTraversable(false);
    return button;
  }

  private static void place(Node part, Box bounds) {
    var sharp = bounds.snapped();
    part.resizeRelocate(sharp.x(), sharp.y(), sharp.width(), sharp.height());
  }
}
