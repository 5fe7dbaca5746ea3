package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.NodeCommands;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The full, small or opened card of a node that is down, whatever its data type. It has no state
/// to show.
final class EmptiedFace implements CardFace {
  private static final Texts TEXTS = Texts.of(EmptiedFace.class);
  private static final double MARGIN_EMS = 1.4;

  private static final int NAME_CHARACTERS = 6;

  private final VBox box = Styles.styled(new VBox(), "face");
  private final NameChip name = new NameChip();
  private final Label state = Styles.styled(new Label(), "node-state");
  private final Label emptied = Styles.styled(new Label(), "emptied");
  private final Label recovery = Styles.styled(new Label(), "node-aside");
  private final Button restart = new Button(TEXTS.get("restart"));

  EmptiedFace(NodeCommands nodes, String node, String title, CardMetrics metrics) {
    name.setId("name-" + node);
    name.setMinWidth(Region.USE_PREF_SIZE);
    state.visibleProperty().bind(state.textTruncatedProperty().not()); // beside a long name
    emptied.setId("emptied-" + node);
    recovery.setId("disk-" + node);
    recovery.setWrapText(true);
    restart.getStyleClass().setAll("restart");
    restart.setId("restart-" + node);
    restart.setOnAction(_ -> nodes.restart(node));
    restart.setAccessibleText(TEXTS.get("menu.restart", title));
    var gap = new Region();
    HBox.setHgrow(gap, Priority.ALWAYS);
    var header = new HBox(name, state, gap, new CardMenuButton(node, title));
    header.setAlignment(Pos.CENTER_LEFT);
    var body = Styles.styled(new VBox(restart), "emptied-body");
    if (metrics.size() == CardSize.SMALL) {
      box.getStyleClass().add("small-face");
      VBox.setVgrow(header, Priority.ALWAYS);
    } else {
      body.getChildren().addAll(0, List.of(emptied, recovery));
    }
    Styles.toggle(box, "opened-face", metrics.isOpened());
    VBox.setVgrow(body, Priority.ALWAYS);
    box.getChildren().addAll(Styles.styled(header, "header"), body);
  }

  @Override
  public Node node() {
    return box;
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    name.show(model, metrics, NAME_CHARACTERS);
    state.setText(model.statusText());
    emptied.setText(model.emptiedText());
    double fitting =
        (metrics.width() - MARGIN_EMS * metrics.em()) / FittedText.ems(emptied.getText(), true);
    emptied.setStyle("-fx-font-size: " + (int) Math.min(fitting, 1.1 * metrics.em()) + "px;");
    recovery.setText(model.recoveryText());
    Visibility.set(recovery, !model.recoveryText().isEmpty());
    // A node without a state comes from an imported trace and cannot be restarted.
    restart.setVisible(model.isStateKnown());
    restart.setDisable(model.isReadOnly());
  }
}
