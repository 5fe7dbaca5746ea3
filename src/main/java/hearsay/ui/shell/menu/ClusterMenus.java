package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEPARATOR;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.graph.model.LastOperation;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import hearsay.ui.shell.action.Shortcut;
import hearsay.ui.shell.help.CommandPalette;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;

/// The actions of the Cluster menu: updates, nodes, counter type, consistency and storage.
public record ClusterMenus(LabViewModel lab, Stage stage, ScaleWindow scale) {
  private static final Texts TEXTS = Texts.of(ClusterMenus.class);

  private static final List<Integer> NODE_COUNTS =
      List.of(1, 2, 3, 5, 8, 10, 20, 30, 60, 100, 150, 300);

  ActionGroup menu() {
    var operations = lab.operations();
    var shape = lab.choice().shape();
    return ActionGroup.of(
        "menu.cluster",
        updates("node.increment", node -> operations.operate(node, 1), Shortcut::of),
        updates(
            "node.decrement",
            node -> operations.operate(node, -1),
            key -> Shortcut.of(key).withShift(true)),
        Action.of(
                "name.concurrent",
                () -> operations.incrementConcurrently(lab.partitions().leftToRight()))
            .enabledIf(allows(Control.PLUS_MINUS)),
        queue(),
        perNode("node.read", NodeSnapshot::isRunning, lab.nodes()::read)
            .enabledIf(() -> can(Capability.QUORUMS) && isUnlocked(Control.PLUS_MINUS)),
        perNode("node.trace", node -> true, this::traceLatest).enabledIf(() -> true),
        SEPARATOR,
        Action.of("nodes.more", shape::addOne).enabledIf(allows(Control.NODES)),
        Action.of("nodes.less", shape::removeOne).enabledIf(allows(Control.NODES)),
        ActionGroup.dynamic("nodes.count", this::nodeCounts).enabledIf(allows(Control.NODES)),
        perNode("node.remove", node -> !node.isExternal(), lab.nodes()::askToRemove)
            .enabledIf(allows(Control.NODES)),
        perNode("node.crash", NodeSnapshot::isRunning, lab.nodes()::askToCrash)
            .enabledIf(allows(Control.CRASH)),
        perNode("node.restart", ClusterMenus::isDown, lab.nodes()::restart)
            .enabledIf(allows(Control.CRASH)),
        SEPARATOR,
        ActionGroup.dynamic("name.rule", this::counterTypes).enabledIf(this::canChooseCounterType),
        ActionGroup.dynamic("name.consistency", this::consistencyLevels)
            .enabledIf(this::canChooseConsistency),
        ActionGroup.dynamic("name.log", this::storage).enabledIf(allows(Control.EVERYTHING)),
        Action.of("mistake.mend", this::removeBug)
            .enabledIf(allows(Control.EVERYTHING))
            .enabledIf(this::showsBug),
        comparison(),
        Action.of("view.scale", scale::open),
        SEPARATOR,
        Action.of("name.startOver", lab.start()::startOver)
            .enabledIf(() -> lab.gate().progressProperty().get().isEmpty()));
  }

  boolean isLive() {
    return lab.gate().obstacleProperty().get().isEmpty();
  }

  /// Whether the current lesson, if any, has unlocked a control.
  boolean isUnlocked(Control control) {
    return !lab.nodes().isLocked(control);
  }

  BooleanSupplier allows(Control control) {
    return () -> isLive() && isUnlocked(control);
  }

  boolean can(Capability capability) {
    return isLive() && lab.engine().can(capability);
  }

  boolean canChooseCounterType() {
    return can(Capability.RULES) && isUnlocked(Control.EVERYTHING) && !isSetupHidden();
  }

  boolean canChooseConsistency() {
    return can(Capability.QUORUMS) && isUnlocked(Control.EVERYTHING) && !isSetupHidden();
  }

  List<MenuEntry> consistencyLevels() {
    return new ConsistencyMenu(lab.choice()).entries();
  }

  boolean showsBug() {
    return lab.setupProperty().get().bug() != InjectedBug.NONE && !isSetupHidden();
  }

  /// Whether the counter type would reveal the answer to a lesson's question.
  private boolean isSetupHidden() {
    return lab.question().setupHiddenProperty().get();
  }

  private static boolean isDown(NodeSnapshot node) {
    return node.lifecycle() == NodeSnapshot.Lifecycle.CRASHED
        || node.lifecycle() == NodeSnapshot.Lifecycle.FAILED;
  }

  /// Creates a submenu with one action for each node that passes the filter.
  ActionGroup perNode(String key, Predicate<NodeSnapshot> filter, Consumer<String> handler) {
    return ActionGroup.dynamic(key, () -> nodeActions(filter, handler).toList())
        .enabledIf(this::isLive);
  }

  private Stream<Action> nodeActions(Predicate<NodeSnapshot> filter, Consumer<String> handler) {
    return lab.snapshotProperty().get().nodes().values().stream()
        .filter(filter)
        .map(NodeSnapshot::name)
        .sorted(NodeNames.ORDER)
        .map(node -> Action.named(NodeNames.printable(node), () -> handler.accept(node)));
  }

  /// Creates a submenu of running nodes in which n1 to n9 show their digit shortcuts.
  private ActionGroup updates(
      String key, Consumer<String> handler, Function<KeyCode, Shortcut> shortcut) {
    UnaryOperator<Action> withDigit =
        action -> {
          var node = action.text().get();
          return node.matches("n[1-9]")
              ? action.withKeys(shortcut.apply(KeyCode.getKeyCode(node.substring(1))))
              : action;
        };
    return ActionGroup.dynamic(
            key, () -> nodeActions(NodeSnapshot::isRunning, handler).map(withDigit).toList())
        .enabledIf(allows(Control.PLUS_MINUS));
  }

  private void traceLatest(String node) {
    var found =
        LastOperation.of(lab.timeline().journal(), node, lab.snapshotProperty().get().position());
    if (found.isEmpty() || !lab.selection().trace(found.getAsLong())) {
      lab.captions().showText(TEXTS.phrase("node.trace.none", NodeNames.printable(node)));
    }
  }

  private ActionGroup queue() {
    var operations = lab.operations();
    var all = Shortcut.control(KeyCode.A);
    BooleanSupplier hasQueued = () -> !operations.armed().isEmpty();
    return ActionGroup.of(
            "queue",
            updates("node.increment", node -> operations.arm(node, 1), Shortcut::control),
            updates(
                "node.decrement",
                node -> operations.arm(node, -1),
                key -> Shortcut.control(key).withShift(true)),
            Action.of("nodes.all", () -> operations.armAll(1)).withKeys(all),
            Action.of("queue.decrements", () -> operations.armAll(-1))
                .withKeys(all.withShift(true)),
            SEPARATOR,
            Action.of("queue.apply", operations::fireArmed)
                .withKeys(Shortcut.of(KeyCode.ENTER))
                .enabledIf(hasQueued),
            Action.of("queue.clear", operations::disarm).enabledIf(hasQueued))
        .enabledIf(allows(Control.PLUS_MINUS));
  }

  private List<Action> nodeCounts() {
    var shape = lab.choice().shape();
    var counts =
        new ArrayList<>(
            Action.choices(
                NODE_COUNTS, shape.nodesProperty().get(), Object::toString, shape::setNodes));
    var prompt = TEXTS.get("nodes.allowed", "" + ClusterSettings.MAX_NODES);
    counts.add(
        Action.of(
            "nodes.other", () -> CommandPalette.ask(stage.getScene(), prompt, shape::setNodes)));
    return counts;
  }

  List<MenuEntry> counterTypes() {
    if (isSetupHidden()) {
      return List.of();
    }
    var choice = lab.choice();
    var bug = choice.bugProperty().get();
    var current = choice.ruleProperty().get();
    var hasBug = bug != InjectedBug.NONE;
    var entries = new ArrayList<MenuEntry>();
    for (var rule : Rule.COUNTERS) {
      var text = TEXTS.get("rule." + rule.keyword(), ClusterChoice.name(rule));
      entries.add(
          Action.named(text, () -> choice.askFor(rule))
              .checkedIf(() -> !hasBug && rule == current));
    }
    var bugs = List.copyOf(EnumSet.complementOf(EnumSet.of(InjectedBug.NONE)));
    entries.add(SEPARATOR);
    entries.add(
        ActionGroup.dynamic(
            "rule.inject", () -> Action.choices(bugs, bug, InjectedBugText::name, choice::askFor)));
    Runnable demonstrate =
        hasBug ? () -> lab.demonstration().show(bug) : lab.demonstration()::showVersioned;
    entries.add(
        Action.of("rule.show", demonstrate).enabledIf(() -> hasBug || current == Rule.VERSIONED));
    return entries;
  }

  private void removeBug() {
    if (lab.choice().bugProperty().get() == InjectedBug.AMNESIA) {
      lab.amnesia().toggle();
    } else {
      lab.choice().askFor(lab.choice().ruleProperty().get());
    }
  }

  private List<MenuEntry> storage() {
    var choice = lab.choice();
    var isLogged = choice.loggedProperty().get();
    var obstacle = lab.amnesia().obstacleProperty().get();
    var amnesia =
        TEXTS.get("amnesia") + (obstacle.isEmpty() || isSetupHidden() ? "" : " (" + obstacle + ")");
    return List.of(
        Action.of("log.without", () -> choice.askForLog(false)).checkedIf(() -> !isLogged),
        Action.of("log.with", () -> choice.askForLog(true)).checkedIf(() -> isLogged),
        SEPARATOR,
        Action.named(amnesia, lab.amnesia()::toggle)
            .checkedIf(lab.amnesia().onProperty()::get)
            .enabledIf(() -> obstacle.isEmpty() && canChooseCounterType()));
  }

  ActionGroup comparison() {
    return ActionGroup.dynamic("twin", this::comparisons).enabledIf(this::isLive);
  }

  private List<Action> comparisons() {
    var twin = lab.twin();
    if (twin.shownProperty().get() != null) {
      return List.of(Action.of("twin.end", lab.choice()::askToEndTwin));
    }
    return isSetupHidden()
        ? List.of()
        : twin.variants().stream()
            .map(variant -> Action.named(twin.label(variant), () -> lab.choice().askFor(variant)))
            .map(action -> action.enabledIf(allows(Control.EVERYTHING)))
            .toList();
  }
}
