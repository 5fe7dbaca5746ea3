package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEARCH_ONLY;
import static hearsay.ui.shell.action.MenuEntry.SEPARATOR;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.description.CartText;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.Renames;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import hearsay.ui.shell.help.CommandPalette;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.stage.Stage;

/// The actions of the Cluster menu: updates, nodes, data type, consistency and storage.
public record ClusterMenus(LabViewModel lab, Stage stage, ScaleWindow scale, FileMenu files) {
  private static final Texts TEXTS = Texts.of(ClusterMenus.class);

  private static final List<Integer> NODE_COUNTS =
      List.of(1, 2, 3, 4, 5, 6, 8, 10, 12, 20, 30, 60, 100, 150, 300);

  /// The entries that need a built-in counter.
  private static final Set<String> COUNTER_ONLY =
      Set.of(
          "node.read",
          "name.consistency",
          "log.with",
          "rule.inject",
          "discovery.stop",
          "view.scale");

  ActionGroup menu() {
    var updates = new UpdateActions(lab, this);
    var isLogged = lab.choice().loggedProperty();
    return ActionGroup.of(
            "menu.cluster",
            Action.of("nodes.more", lab.choice().shape()::addOne).enabledIf(allows(Control.NODES)),
            Action.of("nodes.other", this::askForNodeCount).enabledIf(allows(Control.NODES)),
            perNode("node.crash", NodeSnapshot::isRunning, lab.nodes()::crash)
                .enabledIf(allows(Control.CRASH)),
            perNode("node.restart", NodeSnapshot::isDown, lab.nodes()::restart)
                .enabledIf(allows(Control.CRASH)),
            updates.concurrent(),
            SEPARATOR,
            ActionGroup.dynamic("menu.rule", this::rules).enabledIf(this::canChooseRule),
            ActionGroup.dynamic("name.consistency", this::consistencyLevels)
                .enabledIf(this::canChooseConsistency),
            ActionGroup.dynamic("name.order", this::orders).enabledIf(this::canChooseRule),
            Action.of("log.with", () -> lab.choice().askForLog(!isLogged.get()))
                .checkedIf(isLogged::get)
                .enabledIf(allows(Control.EVERYTHING)),
            comparison(),
            SEPARATOR,
            Action.of("name.startOver", lab.run()::startOver)
                .withText(() -> TEXTS.get("menu.startOver"))
                .enabledIf(() -> lab.gate().progressProperty().get().isEmpty()),
            Action.of("name.newRace", lab.races()::startNew)
                .enabledIf(allows(Control.EVERYTHING))
                .enabledIf(() -> lab.snapshotProperty().get().rounds().isOn()),
            Action.of("name.resetAll", lab.run()::resetAll)
                .withText(() -> TEXTS.get("menu.resetAll"))
                .enabledIf(() -> lab.gate().progressProperty().get().isEmpty()),
            SEARCH_ONLY,
            ActionGroup.varying("updates", updates::entries).keeping(this::applies),
            ActionGroup.dynamic("nodes.count", this::nodeCounts).enabledIf(allows(Control.NODES)),
            perNode("node.remove", node -> !node.isExternal(), lab.nodes()::askToRemove)
                .enabledIf(allows(Control.NODES)),
            perNode("node.erase", it -> lab.nodes().canErase(it.name()), lab.nodes()::erase)
                .enabledIf(allows(Control.CRASH)),
            ActionGroup.dynamic(
                    "node.clock",
                    () -> sortedNodes(NodeSnapshot::isRunning).map(this::clock).toList())
                .enabledIf(allows(NodeCommands.CLOCK_CONTROL)),
            round(),
            renames(),
            ActionGroup.dynamic("rule.inject", this::bugs).enabledIf(this::canChooseRule),
            discovery(),
            Action.of("view.scale", scale::open))
        .keeping(this::applies);
  }

  ActionGroup comparison() {
    return ActionGroup.dynamic("twin", () -> new ComparisonMenu(lab, this).entries())
        .enabledIf(this::canAct);
  }

  private Action discovery() {
    return Action.of("discovery.stop", lab.discovery()::toggleDiscovery)
        .withText(() ->
            lab.snapshotProperty().get().isDiscoveryDown()
                ? TEXTS.get("discovery.start")
                : TEXTS.get("discovery.stop"))
        .enabledIf(allows(Control.EVERYTHING));
  }

  private Action round() {
    var round = Action.of(KeyCommand.ROUND, () -> lab.nodes().runRound(selectedNode()));
    return round
        .withText(() ->
            lab.snapshotProperty().get().rounds().isOn()
                ? TEXTS.get("network.round")
                : round.text().get())
        .enabledIf(() -> can(Capability.GOSSIP) && isUnlocked(lab.nodes().roundControl()));
  }

  String selectedNode() {
    return lab.selection().selectedNodeProperty().get();
  }

  private ActionGroup clock(NodeSnapshot node) {
    return ActionGroup.dynamic(
            "",
            () ->
                Action.choices(
                    NodeCommands.CLOCK_OFFSETS_MILLIS,
                    node.clockOffsetMillis(),
                    CartText::clockName,
                    offset -> lab.nodes().setClockOffset(node.name(), offset)))
        .withText(() -> names().in(NodeNames.printable(node.name())));
  }

  /// The rule of the displayed cluster.
  Rule rule() {
    return lab.setupProperty().get().rule();
  }

  /// The displayed cluster's delivery order; empty if its nodes send states.
  Optional<DeliveryOrder> order() {
    return rule().deliveryOrder();
  }

  /// Whether an entry applies to the displayed data type. Menus omit the others.
  boolean applies(MenuEntry entry) {
    return switch (entry.id()) {
      case "name.order" -> order().isPresent();
      case "node.clock", "item.next" -> !rule().type().isCounter();
      default -> rule().isStateBasedCounter() || !COUNTER_ONLY.contains(entry.id());
    };
  }

  boolean canAct() {
    return lab.gate().canAct();
  }

  /// Whether the current lesson, if any, has unlocked a control.
  boolean isUnlocked(Control control) {
    return !lab.nodes().isLocked(control);
  }

  BooleanSupplier allows(Control control) {
    return () -> canAct() && isUnlocked(control);
  }

  boolean can(Capability capability) {
    return canAct() && lab.engine().can(capability);
  }

  /// Whether the messages shown can be paused. In manual mode, nothing moves.
  boolean canPause() {
    return !lab.timeline().isLive()
        || (can(Capability.TIME)
            && (lab.pace().pausedProperty().get() || !lab.snapshotProperty().get().isManual()));
  }

  /// Whether the message delay can be changed. A replay needs a recorded delay to stretch.
  boolean canSetDelay() {
    return lab.timeline().isLive()
        ? can(Capability.TIME)
        : lab.snapshotProperty().get().hopNanos() > 0;
  }

  private ActionGroup renames() {
    var renames = lab.renames();
    return ActionGroup.dynamic(
            "",
            () ->
                renames.targets().stream()
                    .map(it -> Action.named(renames.title(it), () -> renames.begin(it)))
                    .toList())
        .withText(Renames::menuText)
        .enabledIf(
            () -> renames.isAvailable() && lab.appearance().stageProperty().get().hasGraph());
  }

  boolean canChooseRule() {
    return can(Capability.RULES) && isUnlocked(Control.EVERYTHING) && !isSetupHidden();
  }

  boolean canChooseConsistency() {
    return rule().isStateBasedCounter()
        && can(Capability.QUORUMS)
        && isUnlocked(Control.EVERYTHING)
        && !isSetupHidden();
  }

  List<MenuEntry> consistencyLevels() {
    var choice = lab.choice().consistency();
    int replicas = lab.choice().shape().nodesProperty().get();
    return new ConsistencyMenu(choice, choice.current(), replicas).entries();
  }

  List<Action> orders() {
    return isSetupHidden()
        ? List.of()
        : Stream.of(DeliveryOrder.values()).map(this::orderEntry).toList();
  }

  private Action orderEntry(DeliveryOrder order) {
    var key = "order." + order.keyword();
    return Action.of(key, () -> lab.choice().askFor(order.rule()))
        .withText(() -> TEXTS.get(key, ClusterChoice.name(order)))
        .checkedIf(() -> order.rule() == lab.choice().ruleProperty().get());
  }

  boolean showsBug() {
    return lab.setupProperty().get().bug() != InjectedBug.NONE && !isSetupHidden();
  }

  /// Whether the rule would reveal the answer to a lesson's question.
  private boolean isSetupHidden() {
    return lab.presentation().hides(Concealed.SETUP);
  }

  /// Creates a submenu with one action for each node that passes the filter.
  ActionGroup perNode(String key, Predicate<NodeSnapshot> filter, Consumer<String> handler) {
    return ActionGroup.dynamic(key, () -> nodeActions(filter, handler).toList())
        .enabledIf(this::canAct);
  }

  Stream<Action> nodeActions(Predicate<NodeSnapshot> filter, Consumer<String> handler) {
    return sortedNodes(filter)
        .map(NodeSnapshot::name)
        .map(node ->
            Action.named(names().in(NodeNames.printable(node)), () -> handler.accept(node)));
  }

  ProcessNames names() {
    return lab.snapshotProperty().get().names();
  }

  private Stream<NodeSnapshot> sortedNodes(Predicate<NodeSnapshot> filter) {
    return lab.snapshotProperty().get().inOrder(filter).stream();
  }

  private List<Action> nodeCounts() {
    var shape = lab.choice().shape();
    var allowed = NODE_COUNTS.stream().filter(count -> count <= shape.maxNodes()).toList();
    return Action.choices(allowed, shape.nodesProperty().get(), Object::toString, shape::setNodes);
  }

  private void askForNodeCount() {
    var shape = lab.choice().shape();
    var prompt = TEXTS.get("nodes.allowed", "" + shape.maxNodes());
    CommandPalette.ask(stage.getScene(), prompt, shape::setNodes);
  }

  List<MenuEntry> rules() {
    if (isSetupHidden()) {
      return List.of();
    }
    var entries = new ArrayList<MenuEntry>();
    Rule.LISTED.stream()
        .filter(it -> it.type().isCounter())
        .map(this::ruleEntry)
        .forEach(entries::add);
    entries.add(SEPARATOR);
    Rule.CARTS.forEach(rule -> entries.add(ruleEntry(rule)));
    entries.add(SEPARATOR);
    entries.addAll(ruleFileEntries());
    entries.add(openRule());
    if (showsBug()) {
      entries.add(SEPARATOR);
      entries.add(Action.of("mistake.mend", this::removeBug));
    }
    return List.copyOf(entries);
  }

  private List<Action> bugs() {
    var choice = lab.choice();
    var bug = choice.bugProperty().get();
    var bugs = List.copyOf(EnumSet.complementOf(EnumSet.of(InjectedBug.NONE, InjectedBug.AMNESIA)));
    var actions = Action.choices(bugs, bug, InjectedBugText::name, choice::askFor);
    return isSetupHidden()
        ? List.of()
        : Stream.concat(actions.stream(), Stream.of(amnesia())).toList();
  }

  /// Unlike the other bugs, amnesia can be switched on and off without starting over.
  private Action amnesia() {
    var obstacle = lab.amnesia().obstacleProperty().get();
    var text = TEXTS.get("amnesia") + (obstacle.isEmpty() ? "" : " (" + obstacle + ")");
    return Action.named(text, lab.amnesia()::toggle)
        .checkedIf(lab.amnesia().onProperty()::get)
        .enabledIf(obstacle::isEmpty);
  }

  private List<MenuEntry> ruleFileEntries() {
    var rules = lab.rules();
    var status = rules.statusProperty().get();
    return status == null
        ? List.of()
        : List.of(
            Action.named(TEXTS.get("rule.own", status.name()), () -> {}).checkedIf(() -> true),
            Action.of("rule.restart", rules::restart).enabledIf(status::canRestart),
            Action.of("rule.play", rules::askToPlay).enabledIf(status::canPlay));
  }

  /// A preset or kiosk that hides the File menu must not let visitors run files from here.
  private Action openRule() {
    return Action.of("file.rule", () -> files.chooseRule(stage).ifPresent(lab.rules()::askToOpen))
        .enabledIf(() -> lab.engine().can(Capability.RULES))
        .enabledIf(() -> isUnlocked(Control.EVERYTHING) && !isSetupHidden())
        .enabledIf(() -> !lab.appearance().hiddenProperty().get().contains("file"));
  }

  /// One entry stands for all delivery orders, and keeps the present one.
  private Action ruleEntry(Rule listed) {
    var choice = lab.choice();
    var key = "rule." + listed.keyword();
    var present = choice.ruleProperty().get();
    var rule = present.listedAs() == listed ? present : listed;
    var isChosen = rule == present && choice.bugProperty().get() == InjectedBug.NONE;
    return Action.of(key, () -> choice.askFor(rule))
        .withText(() -> TEXTS.get(key, ClusterChoice.name(rule)))
        .checkedIf(() -> isChosen);
  }

  private void removeBug() {
    if (lab.choice().bugProperty().get() == InjectedBug.AMNESIA) {
      lab.amnesia().toggle();
    } else {
      lab.choice().askFor(lab.choice().ruleProperty().get());
    }
  }
}
