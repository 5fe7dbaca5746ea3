package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.Group;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.legend.IdenticonView;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.command.OperationCommands;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// A full-size card with name, version, identicon, value, buttons and status line. In place of the
/// − and + buttons, a crashed node shows what it will recover, and an external node shows its
/// status.
final class FullFace implements CardFace {
  private static final Texts TEXTS = Texts.of(FullFace.class);

  /// The fraction of the card's width available for the name, assuming a font size of 1 em.
  private static final double NAME_FRACTION = 0.75;

  private static final double CHARACTER_EM = 0.6;

  /// The estimated width of a character in the status line, used to shrink overlong text.
  private static final double LINE_CHARACTER_EM = 0.5;

  private static final double LINE_MARGINS_EM = 1.4;

  private static final int SHORT_VERSION = 3;

  private final VBox box = Styles.styled(new VBox(), "face");
  private final Label letter = Styles.styled(new Label(), "letter");
  private final Label name = Styles.styled(new Label(), "name");
  private final Region pauseSign = Styles.styled(new Region(), "pause-sign");
  private final Label state = Styles.styled(new Label(), "node-state");
  private final Label version = Styles.styled(new Label(), "version");
  private final IdenticonView identicon = IdenticonView.withTooltip();
  private final ValueLabel value;
  private final OperationButton minus;
  private final OperationButton plus;
  private final Label recovery = Styles.styled(new Label(), "node-aside");
  private final Label line = Styles.styled(new Label(), "happening");
  private final HBox header = Styles.styled(new HBox(), "header");
  private final HBox body = Styles.styled(new HBox(), "body");
  private @Nullable Lifecycle arranged;
  private final Button restart = new Button(TEXTS.get("restart"));

  FullFace(OperationCommands operations, NodeCommands nodes, String node) {
    value = new ValueLabel(node);
    minus = new OperationButton(operations, node, -1);
    plus = new OperationButton(operations, node, 1);
    name.setMinWidth(Region.USE_PREF_SIZE);
    name.setId("name-" + node);
    Tooltips.install(version, () -> TEXTS.get("version.tip"));
    state.setMinWidth(Region.USE_PREF_SIZE);
    identicon.setId("mark-" + node);
    recovery.setId("disk-" + node);
    recovery.setWrapText(true);
    line.setId("happening-" + node);
    restart.getStyleClass().setAll("restart");
    restart.setId("restart-" + node);
    restart.setOnAction(any -> nodes.restart(node));
    header.setAlignment(Pos.CENTER_LEFT);
    body.setAlignment(Pos.CENTER);
    value.setMaxWidth(Double.MAX_VALUE);
    value.setAlignment(Pos.CENTER);
    VBox.setVgrow(body, Priority.ALWAYS);
    box.getChildren().addAll(header, body, foot());
  }

  private void arrange(Lifecycle lifecycle) {
    if (lifecycle == arranged) {
      return;
    }
    arranged = lifecycle;
    var isDown = lifecycle == Lifecycle.CRASHED || lifecycle == Lifecycle.FAILED;
    HBox.setHgrow(value, isDown ? Priority.NEVER : Priority.ALWAYS);
    value.setMinWidth(isDown || lifecycle == Lifecycle.FOREIGN ? Region.USE_PREF_SIZE : 0);
    HBox.setHgrow(recovery, Priority.ALWAYS);
    switch (lifecycle) {
      case RUNNING -> {
        header.getChildren().setAll(letter, name, pauseSign, space(), version, identicon);
        body.getChildren().setAll(minus, value, plus);
      }
      case CRASHED, FAILED -> {
        header.getChildren().setAll(name, state, space(), version, identicon);
        body.getChildren().setAll(value, recovery);
      }
      case TRACED -> {
        header.getChildren().setAll(name);
        body.getChildren().setAll(value);
      }
      case FOREIGN -> {
        header.getChildren().setAll(letter, name, space(), identicon);
        body.getChildren().setAll(state, value, version);
      }
    }
  }

  private Node foot() {
    var foot = Styles.styled(new StackPane(line, restart), "foot");
    restart.setVisible(false);
    Visibility.detachWhileHidden(foot.getChildren());
    return foot;
  }

  private static Region space() {
    var space = new Region();
    HBox.setHgrow(space, Priority.ALWAYS);
    return space;
  }

  @Override
  public Node node() {
    return box;
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    arrange(model.lifecycle());
    // Only the names of external nodes are set in the smaller font.
    name.setText(model.shortTitle(maxNameLength(metrics) - (model.isExternal() ? 0 : 1)));
    Visibility.set(letter, model.group() >= 0);
    letter.setText(model.group() >= 0 ? Group.letter(model.group()) : "");
    Visibility.set(pauseSign, model.isPaused());
    state.setText(model.statusText());
    // A long value takes priority, since the dashed border also marks the node as external.
    Visibility.set(state, !model.isExternal() || model.value().length() < 2);
    version.setText(model.version());
    // Truncate a long version instead of pushing the identicon off the card.
    var isLong = model.version().length() > SHORT_VERSION;
    version.setMinWidth(isLong ? 0 : Region.USE_PREF_SIZE);
    var hasRoom = metrics.fit() == CardFit.ROOMY && model.title().length() <= "n99".length();
    Visibility.set(version, !model.isDown() || (!isLong && hasRoom));
    identicon.show(model.identicon());
    value.show(model.value());
    recovery.setText(model.recoveryText());
    line.setText(model.line());
    Styles.toggle(
        line,
        "long",
        model.line().length() * LINE_CHARACTER_EM + LINE_MARGINS_EM
            > metrics.width() / metrics.em());
    line.setVisible(!model.isDown());
    // A node without a version comes from an imported trace and cannot be restarted.
    restart.setVisible(model.isDown() && !model.version().isEmpty());
    restart.setDisable(model.isPast());
    minus.setDisable(model.isPast());
    plus.setDisable(model.isPast());
  }

  private static int maxNameLength(CardMetrics metrics) {
    return (int) (NAME_FRACTION * metrics.width() / (CHARACTER_EM * metrics.em()));
  }
}
