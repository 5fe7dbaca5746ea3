package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.graph.model.LastOperation;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import hearsay.ui.shell.action.Shortcut;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;

/// The actions that update and read nodes, which depend on the data type.
record UpdateActions(LabViewModel lab, ClusterMenus cluster) {
  private static final Texts TEXTS = Texts.of(UpdateActions.class);

  /// How an update is made: the command, and the shortcut for a node's digit.
  private record Mode(BiConsumer<String, Operation> command, Function<KeyCode, Shortcut> keys) {}

  List<MenuEntry> entries() {
    var operations = lab.operations();
    var entries = new ArrayList<MenuEntry>(updates(new Mode(operations::operate, Shortcut::of)));
    entries.add(queue());
    entries.add(nextItem());
    entries.add(
        cluster
            .perNode("node.read", NodeSnapshot::isRunning, lab.nodes()::read)
            .enabledIf(
                () -> cluster.can(Capability.QUORUMS) && cluster.isUnlocked(Control.PLUS_MINUS)));
    entries.add(
        cluster
            .perNode("node.trace", node -> true, this::traceLatest)
            .enabledIf(lab.selection()::canAnalyse));
    return entries;
  }

  Action concurrent() {
    return Action.of(
            "name.concurrent",
            () -> lab.operations().updateConcurrently(lab.partitions().leftToRight()))
        .enabledIf(cluster.allows(Control.PLUS_MINUS));
  }

  private List<ActionGroup> updates(Mode mode) {
    var add = ActionGroup.dynamic("item.add", () -> perItem(Operation.Add::new, mode));
    var remove = ActionGroup.dynamic("item.remove", () -> perItem(Operation.Remove::new, mode));
    var groups =
        switch (cluster.rule().type()) {
          case PN, VERSIONED, CUSTOM_COUNTER ->
              Stream.of(
                  ActionGroup.dynamic("node.increment", () -> perNode(Operation.of(1), mode)),
                  ActionGroup.dynamic("node.decrement", () -> perNode(Operation.of(-1), mode)));
          case CART -> cluster.rule().hasRemove() ? Stream.of(add, remove) : Stream.of(add);
        };
    return groups.map(group -> group.enabledIf(cluster.allows(Control.PLUS_MINUS))).toList();
  }

  private List<ActionGroup> perItem(Function<Item, Operation> update, Mode mode) {
    return Stream.of(Item.values())
        .map(item ->
            ActionGroup.dynamic("", () -> perNode(update.apply(item), mode))
                .withText(() -> CartNames.item(item)))
        .toList();
  }

  /// Lists the nodes that can make an update. If a digit key makes it, n1 to n9 show their keys.
  private List<Action> perNode(Operation update, Mode mode) {
    var isReverse = update.equals(lab.operations().keyOperation(true));
    var hasKey = isReverse || update.equals(lab.operations().keyOperation(false));
    return cluster
        .nodeActions(node -> canApply(node, update), node -> mode.command().accept(node, update))
        .map(action -> hasKey ? withDigit(action, mode, isReverse) : action)
        .toList();
  }

  private static boolean canApply(NodeSnapshot node, Operation update) {
    return node.isRunning()
        && switch (node.state()) {
          case CounterState _ -> true;
          case CartState cart ->
              !(update instanceof Operation.Remove(var item)) || cart.items().contains(item);
        };
  }

  private Action withDigit(Action action, Mode mode, boolean hasShift) {
    var node = cluster.names().node(action.text().get()).orElseGet(action.text());
    return node.matches("n[1-9]")
        ? action.withKeys(
            mode.keys().apply(KeyCode.getKeyCode(node.substring(1))).withShift(hasShift))
        : action;
  }

  private ActionGroup queue() {
    var operations = lab.operations();
    BooleanSupplier hasQueued = () -> !operations.armed().isEmpty();
    var entries = new ArrayList<MenuEntry>(updates(new Mode(operations::arm, Shortcut::control)));
    entries.add(queueAll(false));
    if (cluster.rule().type().isCounter() || cluster.rule().hasRemove()) {
      entries.add(queueAll(true));
    }
    entries.addAll(
        List.of(
            Action.of("queue.apply", operations::fireArmed)
                .withKeys(Shortcut.of(KeyCode.ENTER))
                .enabledIf(hasQueued),
            Action.of("queue.clear", operations::disarm).enabledIf(hasQueued)));
    return ActionGroup.of("queue", entries.toArray(MenuEntry[]::new))
        .enabledIf(cluster.allows(Control.PLUS_MINUS));
  }

  private Action queueAll(boolean isReverse) {
    var operations = lab.operations();
    return Action.of("nodes.all", () -> operations.armAll(operations.keyOperation(isReverse)))
        .withText(
            () -> TEXTS.get("nodes.all", CartNames.operation(operations.keyOperation(isReverse))))
        .withKeys(Shortcut.control(KeyCode.A).withShift(isReverse));
  }

  private Action nextItem() {
    return Action.of("item.next", lab.operations()::nextKeyItem)
        .withKeys(Shortcut.control(KeyCode.I));
  }

  private void traceLatest(String node) {
    var found =
        LastOperation.of(lab.timeline().journal(), node, lab.snapshotProperty().get().position());
    if (found.isEmpty() || !lab.selection().trace(found.getAsLong())) {
      lab.captions().showText(TEXTS.phrase("node.trace.none", NodeNames.printable(node)));
    }
  }
}
