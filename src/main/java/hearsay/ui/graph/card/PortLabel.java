package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.style.Styles;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// The free space of a card's header, with the node's TCP port at its right end. If the header is
/// full, the port moves up to the middle of the card's edge.
final class PortLabel extends Region {
  private static final Texts TEXTS = Texts.of(PortLabel.class);

  private static final PseudoClass ON_EDGE = PseudoClass.getPseudoClass("on-edge");

  private final Label label = Styles.styled(new Label(), "port");

  PortLabel(String node) {
    label.setId("port-" + node);
    Tooltips.install(label, () -> TEXTS.get("port.tip"));
    getChildren().add(label);
    Visibility.detachWhileHidden(getChildren());
    setMinSize(0, 0);
    setPrefSize(0, 0);
    HBox.setHgrow(this, Priority.ALWAYS);
  }

  /// Shows a port, or nothing if it is 0.
  void show(int port) {
    label.setVisible(port > 0);
    label.setText(port > 0 ? ":" + port : "");
  }

  @Override
  protected void layoutChildren() {
    label.autosize();
    var spare = getWidth() - label.getWidth();
    label.pseudoClassStateChanged(ON_EDGE, spare < 0);
    if (spare >= 0) {
      label.relocate(spare, Math.rint((getHeight() - label.getHeight()) / 2));
    } else {
      var header = getParent();
      label.relocate(
          Math.rint((header.getLayoutBounds().getWidth() - label.getWidth()) / 2 - getLayoutX()),
          Math.rint(-header.getLayoutY() - 0.7 * label.getHeight()));
    }
  }
}
