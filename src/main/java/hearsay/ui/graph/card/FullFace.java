package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.snapshot.NodeSnapshot.Lifecycle;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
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

/// A full-size card with name, version, port, value, buttons and entries. In place of the − and +
/// buttons, an external node shows its status.
final class FullFace implements CardFace {
  private static final Texts TEXTS = Texts.of(FullFace.class);
  private static final Texts REQUESTS = Texts.of(FullFace.class, "requests");

  /// The fraction of the card's width available for the name, assuming a font size of 1 em.
  private static final double NAME_FRACTION = 0.7;

  private static final int MIN_NAME_CHARACTERS = 5;

  private static final int SHORT_VERSION = 3;

  private final VBox box = Styles.styled(new VBox(), "face");
  private final NameChip name = new NameChip();
  private final Label state = Styles.styled(new Label(), "node-state");
  private final Label version = Styles.styled(new Label(), "version");
  private final PortLabel port;
  private final CardMenuButton menu;
  private final StateRow entries;
  private final ValueLabel value;
  private final OperationButton minus;
  private final OperationButton plus;
  private final HBox header = Styles.styled(new HBox(), "header");
  private final HBox body = Styles.styled(new HBox(), "body");

  private final StackPane foot = Styles.styled(new StackPane(), "foot");
  private @Nullable Lifecycle arranged;
  private boolean isVersionInFoot;
  private @Nullable MemoryParts memory;
  private final String node;
  private final Button read = new Button(REQUESTS.get("read"));
  private final NodeCommands nodes;

  FullFace(OperationCommands operations, NodeCommands nodes, String node, String title) {
    this.nodes = nodes;
    this.node = node;
    port = new PortLabel(node);
    menu = new CardMenuButton(node, title);
    entries = new StateRow(node);
    value = new ValueLabel(node);
    minus = new OperationButton(operations, node, title, new Operation.Decrement(1));
    plus = new OperationButton(operations, node, title, new Operation.Increment(1));
    name.setMinWidth(Region.USE_PREF_SIZE);
    name.setId("name-" + node);
    Tooltips.install(version, () -> TEXTS.get("version.tip"));
    state.setMinWidth(Region.USE_PREF_SIZE);
    read.getStyleClass().setAll("read");
    read.setId("read-" + node);
    read.setMinWidth(Region.USE_PREF_SIZE);
    read.setFocusTraversable(false); // the card's menu has the same action
    read.setAccessibleText(REQUESTS.get("read.node", title));
    read.setOnAction(any -> nodes.read(node));
    header.setAlignment(Pos.CENTER_LEFT);
    body.setAlignment(Pos.CENTER);
    value.setMaxWidth(Double.MAX_VALUE);
    value.setAlignment(Pos.CENTER);
    VBox.setVgrow(body, Priority.ALWAYS);
    box.getChildren().addAll(header, body, foot);
    foot.getChildren().add(entries);
    HBox.setHgrow(value, Priority.ALWAYS);
  }

  /// @param isSlot whether messages are compared with the version, which then stands where entries
  ///   would
  private void arrange(Lifecycle lifecycle, boolean isSlot) {
    if (lifecycle == arranged && isSlot == isVersionInFoot) {
      return;
    }
    isVersionInFoot = isSlot;
    foot.getChildren().remove(version);
    arranged = lifecycle;
    memory = null;
    value.setMinWidth(lifecycle == Lifecycle.FOREIGN ? Region.USE_PREF_SIZE : 0);
    switch (lifecycle) {
      case RUNNING -> {
        header.getChildren().setAll(name, version, port, read, menu);
        body.getChildren().setAll(minus, value, plus);
      }
      case TRACED, CRASHED, FAILED -> {
        header.getChildren().setAll(name, port, menu);
        body.getChildren().setAll(value);
      }
      case FOREIGN -> {
        header.getChildren().setAll(name, port, menu);
        body.getChildren().setAll(state, value, version);
      }
    }
    if (isSlot) {
      foot.getChildren().add(version);
    }
  }

  @Override
  public Node node() {
    return box;
  }

  @Override
  public Node slot(@Nullable ActorId replica) {
    return memory != null && memory.hasVersion()
        ? memory.version()
        : isVersionInFoot ? version : entries.isVisible() ? entries.slot(replica) : value;
  }

  @Override
  public void roll(double part) {
    value.roll(part);
  }

  @Override
  public void show(CardModel model, CardMetrics metrics) {
    arrange(
        model.lifecycle(),
        model.lifecycle() == Lifecycle.RUNNING
            && !metrics.isOpened()
            && model.content().has(Kind.VERSION));
    // Only the names of external nodes are set in the smaller font.
    var room = maxNameLength(metrics) - (model.isExternal() ? 0 : 1);
    var beside = model.isExternal() ? "" : model.version();
    name.show(model, metrics, Math.max(MIN_NAME_CHARACTERS, room - beside.length()));
    state.setText(model.statusText());
    // A long value takes priority, since the dashed border also marks the node as external.
    Visibility.set(state, !model.isExternal() || model.value().length() < 2);
    version.setText(model.version());
    // Truncate a long version instead of pushing the menu button off the card.
    var isLong = model.version().length() > SHORT_VERSION;
    version.setMinWidth(isLong ? 0 : Region.USE_PREF_SIZE);
    if (metrics.isOpened() && model.lifecycle() == Lifecycle.RUNNING) {
      memory = memory == null ? new MemoryParts(node, header, version, body, value) : memory;
      memory.show(model);
    }
    port.show(model.port());
    value.show(model.value());
    var rowEm =
        switch (metrics.fit()) {
          case ROOMY -> 2.6;
          case TIGHT -> 2.4;
          case DENSE -> 1.95;
        };
    entries.show(
        model,
        Math.floor(metrics.width() - metrics.em()),
        Math.rint(rowEm * metrics.em()),
        metrics.em());
    Visibility.set(entries, model.content().state().isPresent());
    minus.setDisable(model.isReadOnly());
    plus.setDisable(model.isReadOnly());
    read.setDisable(model.isReadOnly());
    Visibility.set(read, nodes.canRead() && model.hasQuorums() && hasRoomForRead(model, metrics));
  }

  private static boolean hasRoomForRead(CardModel model, CardMetrics metrics) {
    var maxCharacters =
        switch (metrics.fit()) {
          case ROOMY -> 7;
          case TIGHT -> 6;
          case DENSE -> 5;
        };
    return model.title().length() + model.version().length() <= maxCharacters;
  }

  private static int maxNameLength(CardMetrics metrics) {
    return (int) (NAME_FRACTION * metrics.width() / (NameChip.CHARACTER_EM * metrics.em()));
  }
}
