package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.model.CardMetrics;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.style.Styles;
import hearsay.ui.model.command.OperationCommands;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// A compact card with name, version, value, buttons and entries. − and + flank the value as on a
/// [FullFace], because cards can shrink between two clicks.
final class SmallFace implements CardFace {
  private static final Texts TEXTS = Texts.of(SmallFace.class);

  private final VBox box = Styles.styled(new VBox(), "face", "small-face");

  private static final int NAME_CHARACTERS = 6;
  private static final int BESIDE_LONG_VALUE = 4;

  private static final double VERSION_CHARACTER_EM = 0.56;

  private final Label version = Styles.styled(new Label(), "version");
  private final NameChip name = new NameChip();
  private final StateRow entries;
  private final ValueLabel value;
  private final OperationButton plus;
  private final OperationButton minus;

  SmallFace(OperationCommands operations, String node, String title) {
    name.setMinWidth(Region.USE_PREF_SIZE);
    entries = new StateRow(node);
    value = new ValueLabel(node);
    plus = new OperationButton(operations, node, title, new Operation.Increment(1));
    minus = new OperationButton(operations, node, title, new Operation.Decrement(1));
    value.setMinWidth(Region.USE_PREF_SIZE);
    value.setMaxWidth(Double.MAX_VALUE);
    value.setAlignment(Pos.CENTER);
    HBox.setHgrow(value, Priority.ALWAYS);
    box.setAlignment(Pos.CENTER);
    var header =
        Styles.styled(
            new HBox(name, minus, value, plus, new CardMenuButton(node, title)), "header");
    header.setAlignment(Pos.CENTER);
    var foot = new HBox(version, entries);
    foot.setAlignment(Pos.CENTER_LEFT);
    Tooltips.install(version, () -> TEXTS.get("version.tip"));
    VBox.setVgrow(header, Priority.ALWAYS);
    box.getChildren().addAll(header, foot);
  }

  @Override
  public Node node() {
    return box;
  }

  @Override
  public Node slot(@Nullable ActorId replica) {
    return entries.isVisible()
        ? entries.slot(replica)
        : version.getText().isEmpty() ? value : version;
  }

  @Override
  public void roll(double part) {
    value.roll(part);
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    name.show(model, metrics, model.value().length() > 1 ? BESIDE_LONG_VALUE : NAME_CHARACTERS);
    var em = metrics.em();
    var versionWidth = Math.ceil(em * (0.2 + VERSION_CHARACTER_EM * model.version().length()));
    version.setText(model.version());
    version.setMinWidth(versionWidth);
    entries.show(
        model, Math.floor(metrics.width() - 0.7 * em - versionWidth), Math.rint(1.75 * em), em);
    Visibility.set(entries, model.content().state().isPresent());
    value.show(model.value());
    for (var button : List.of(minus, plus)) {
      Visibility.set(button, model.lifecycle() == Lifecycle.RUNNING);
      button.setDisable(model.isReadOnly());
    }
  }
}
