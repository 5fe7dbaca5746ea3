package hearsay.ui.model.command;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.DataType;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.EventText;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import java.util.List;
import java.util.Map;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;

/// Commands that update nodes, either immediately or as a queued batch of concurrent updates. The
/// outcome of each update is reported in the journal. Application thread only.
public final class OperationCommands {
  private static final Texts TEXTS = Texts.of(OperationCommands.class);
  private static final String DOUBT = "card.in_doubt";

  /// The longest reason that fits on a card.
  private static final int MAX_CARD_CHARACTERS = 22;

  private final CommandGate gate;
  private final Captions captions;
  private final ArmedOperations armed = new ArmedOperations();
  private final ObservableMap<String, Detail> refusals = FXCollections.observableHashMap();
  private final StringProperty hoveredNode = new SimpleStringProperty("");

  /// The index of the [Item] that the digit keys add and remove.
  private int keyItemIndex;

  public OperationCommands(CommandGate gate, Captions captions) {
    this.captions = captions;
    this.gate = gate.requiring(Control.PLUS_MINUS);
  }

  /// Whether the current lesson step refuses updates.
  public boolean isLocked() {
    return !gate.refusal().isEmpty();
  }

  /// Each node's queued update.
  public Map<String, Operation> armed() {
    return armed.updates().get();
  }

  public ObservableValue<Map<String, Operation>> armedProperty() {
    return armed.updates();
  }

  /// Keeps the queued updates in sync with those of another cluster.
  public void shareArmedWith(OperationCommands others) {
    armed.updates().bindBidirectional(others.armed.updates());
  }

  /// A card's few words for each node whose last update was refused or has an unknown outcome. A
  /// node is removed from the map when it makes another update, crashes or restarts.
  public ObservableMap<String, Detail> refusals() {
    return refusals;
  }

  /// The node whose + button is hovered or focused; empty if none.
  public StringProperty hoveredNodeProperty() {
    return hoveredNode;
  }

  /// Returns the update of a digit key: +1 or an add, and with Shift −1 or a remove.
  public Operation keyOperation(boolean isReverse) {
    return switch (gate.latest().rule().type()) {
      case PN, VERSIONED, CUSTOM_COUNTER -> Operation.of(isReverse ? -1 : 1);
      case CART -> {
        var item = keyItem();
        yield isReverse ? new Operation.Remove(item) : new Operation.Add(item);
      }
    };
  }

  /// Makes the update of a digit key, which suits the data type that is running by then.
  public void operateByKey(String node, boolean isReverse) {
    gate.pressStep(() -> operate(node, keyOperation(isReverse)));
  }

  private Item keyItem() {
    return List.of(Item.values()).get(keyItemIndex);
  }

  /// Makes the digit keys add and remove the next item.
  public void nextKeyItem() {
    gate.pressStep(() -> {
      keyItemIndex = (keyItemIndex + 1) % Item.values().length;
      captions.showText(TEXTS.phrase("keys.item", CartNames.item(keyItem())));
    });
  }

  /// Increments a counter, or decrements it if `amount` is negative.
  public void operate(String node, int amount) {
    operate(node, Operation.of(amount));
  }

  public void operate(String node, Operation update) {
    gate.pressStep(() -> {
      refusals.remove(node);
      if (gate.isOpenFor(node)) {
        gate.operate(new Step.Operate(node, update));
      }
    });
  }

  /// Queues an update, or removes it if it is already queued.
  public void arm(String node, Operation update) {
    gate.pressStep(() -> {
      if (gate.isOpenFor(node) && isAllowed(update)) {
        armed.toggle(node, update);
      }
    });
  }

  public void arm(String node, int amount) {
    arm(node, Operation.of(amount));
  }

  /// Queues an update on every running local node. If that update is already queued on all of them,
  /// clears the queue instead.
  public void armAll(Operation update) {
    gate.press(() -> {
      if (gate.isOpen() && isAllowed(update)) {
        armed.toggleAll(gate.latest(), update);
      }
    });
  }

  /// Whether the rule allows an update. If not, a caption shows the reason.
  private boolean isAllowed(Operation update) {
    var refusal = ClusterSettings.updateRefusal(gate.latest().rule(), update);
    refusal.ifPresent(captions::showText);
    return refusal.isEmpty();
  }

  public void disarm() {
    gate.pressStep(armed::clear);
  }

  /// Applies all queued updates before any message is delivered.
  public void fireArmed() {
    gate.pressStep(this::fire);
  }

  private void fire() {
    if (!gate.isOpen()) {
      return;
    }
    var taken = armed.take();
    taken.keySet().forEach(refusals::remove);
    if (!taken.isEmpty()) {
      gate.operate(new Step.Together(taken));
    }
  }

  /// Applies the queued updates concurrently. If fewer than two are queued, first queues updates on
  /// the running nodes at the two ends of `nodes`: increments, or adds of different items.
  public void updateConcurrently(List<String> nodes) {
    gate.press(() -> fireAtEnds(nodes));
  }

  private void fireAtEnds(List<String> nodes) {
    if (!gate.isOpen()) {
      return;
    }
    var now = gate.latest();
    var running =
        nodes.stream()
            .filter(node -> now.node(node).filter(NodeSnapshot::isRunning).isPresent())
            .toList();
    if (running.isEmpty()) {
      return;
    }
    for (var node : List.of(running.getFirst(), running.getLast())) {
      if (armed().size() < 2 && !armed().containsKey(node)) {
        armed.toggle(node, nextConcurrent(now.rule().type()));
      }
    }
    fireArmed();
  }

  private Operation nextConcurrent(DataType type) {
    return switch (type) {
      case PN, VERSIONED, CUSTOM_COUNTER -> Operation.of(1);
      case CART -> {
        var milk = new Operation.Add(Item.MILK);
        yield armed().containsValue(milk) ? new Operation.Add(Item.EGGS) : milk;
      }
    };
  }

  public void onEvent(JournalEvent event) {
    trackRefusals(event);
    if (event instanceof JournalEvent.OperationsRefused) {
      captions.showText(
          gate.latest()
              .names()
              .draft(() -> EventText.line(event))); // the reason does not fit on a small card
    }
  }

  public void onFrame(ClusterSnapshot now) {
    armed.onFrame(now);
  }

  /// Forgets refused updates. Queued updates and the digit keys' item are kept only if the new
  /// cluster resumes the old state.
  public void clear(boolean isResumed) {
    if (!isResumed) {
      keyItemIndex = 0;
      armed.clear();
    }
    refusals.clear();
  }

  private void trackRefusals(JournalEvent event) {
    if (event instanceof JournalEvent.OperationsRefused refused) {
      refusals.put(refused.node(), brief(refused.reason()));
    } else if (event instanceof JournalEvent.OperationsInDoubt doubt) {
      refusals.put(doubt.node(), Detail.of(DOUBT));
    } else if (event instanceof JournalEvent.NodeCrashed(var node)) {
      refusals.remove(node);
    } else if (event instanceof JournalEvent.NodeFailed(var node, _)) {
      refusals.remove(node);
    } else if (event instanceof JournalEvent.NodeStarted started) {
      refusals.remove(started.node());
    } else if (event instanceof JournalEvent.FrameDelivered delivered
        && isRefusalOutdated(delivered)) {
      refusals.computeIfPresent(
          delivered.link().to(), (_, reason) -> reason.hasKey(DOUBT) ? reason : null);
    }
  }

  /// The message bar gives the whole reason.
  private static Detail brief(Detail reason) {
    if (reason.hasKey("operation.zero")) {
      return Detail.of("card.refused.zero");
    }
    boolean isBrief = reason.text().length() <= MAX_CARD_CHARACTERS;
    return isBrief ? reason : Detail.of("card.refused");
  }

  /// Whether a message changed a state on which refusals depend. A PN-counter refuses updates only
  /// after a disk error, which still applies.
  private static boolean isRefusalOutdated(JournalEvent.FrameDelivered delivered) {
    var after = delivered.after();
    return after != null
        && switch (after.rule().type()) {
          case PN -> false;
          case VERSIONED, CART, CUSTOM_COUNTER -> !after.equals(delivered.before());
        };
  }
}
