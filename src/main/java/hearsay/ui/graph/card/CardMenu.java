package hearsay.ui.graph.card;

import static hearsay.ui.control.MenuItems.item;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.control.MenuItems;
import hearsay.ui.graph.link.LinkMenu;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.model.LastOperation;
import hearsay.ui.graph.waiting.MessageMenu;
import hearsay.ui.model.Renames;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.setup.ClassNetwork;
import hearsay.ui.model.setup.EngineChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The context menu of a card. It lists the node's links so that keyboard users can cut them.
public record CardMenu(
    ObservableValue<ClusterSnapshot> snapshots,
    NodeCommands nodes,
    LinkCommands links,
    EngineChoice engine,
    ClassNetwork network,
    Timeline timeline,
    SelectionState selectionState,
    Renames renames,
    LinkMenu linkMenu,
    MessageMenu messageMenu) {
  private static final Texts TEXTS = Texts.of(CardMenu.class);
  private static final Texts REQUESTS = Texts.of(CardMenu.class, "requests");

  /// The maximum number of external nodes listed, so that the menu fits on screen.
  private static final int MAX_LISTED = 12;

  ContextMenu of(String node) {
    var snapshot = snapshots.getValue();
    if (node.equals(CollapsedNodes.NAME)) {
      return collapsedMenu(snapshot);
    }
    var lifecycle =
        snapshot.node(node).map(NodeSnapshot::lifecycle).orElse(NodeSnapshot.Lifecycle.CRASHED);
    var menu = new ContextMenu();
    var items = menu.getItems();
    switch (lifecycle) {
      case RUNNING -> {
        if (snapshot.isManual() && snapshot.rule().sendsStates()) {
          items.add(messageMenu.send(node));
        }
        items.add(command(Control.CRASH, "menu.crash", node, () -> nodes.crash(node)));
        if (engine.can(Capability.GOSSIP)
            && !snapshot.rounds().isOn()
            && snapshot.rule().hasAntiEntropy()) {
          var round = item(TEXTS.get("menu.round"), () -> nodes.runRound(node));
          items.add(lockable(Control.EVERYTHING, round));
        }
        if (snapshot.rule().type().hasClocks()) {
          var clock = ClockMenu.of(snapshot.node(node).orElseThrow(), nodes);
          items.add(lockable(NodeCommands.CLOCK_CONTROL, clock));
        }
        if (nodes.canRead() && snapshot.rule().isStateBasedCounter()) {
          var read = item(REQUESTS.get("read.node", node), () -> nodes.read(node));
          items.add(lockable(Control.PLUS_MINUS, read));
        }
      }
      case CRASHED, FAILED -> {
        items.add(command(Control.CRASH, "menu.restart", node, () -> nodes.restart(node)));
        if (nodes.canErase(node)) {
          items.add(command(Control.CRASH, "menu.erase", node, () -> nodes.erase(node)));
        }
      }
      case TRACED -> {
        items.add(traceLast(snapshot, node));
        return menu;
      }
      case FOREIGN -> {
        items.addAll(externalItems(snapshot, node));
        return menu;
      }
    }
    var name = Renames.Target.ofNode(node);
    if (renames.canRename(name)) {
      items.add(item(Renames.menuText(), () -> renames.begin(name)));
    }
    items.add(new SeparatorMenuItem());
    items.addAll(cuts(snapshot, node));
    items.addAll(
        links(snapshot, node),
        item(
            TEXTS.get("link.inspect", node),
            () -> selectionState.inspect(new Selection.Node(node))),
        traceLast(snapshot, node),
        new SeparatorMenuItem(),
        lockable(Control.NODES, remove(node, menu)));
    MenuItems.rename(items, snapshot.names());
    return menu;
  }

  /// Returns a lockable item whose text names a node.
  private MenuItem command(Control control, String key, String node, Runnable action) {
    return lockable(control, item(TEXTS.get(key, node), action));
  }

  /// Disables the item if the current lesson locks the control.
  private MenuItem lockable(Control control, MenuItem item) {
    item.setDisable(nodes.isLocked(control));
    return item;
  }

  /// The items for an external node, which can be disconnected or expelled but not stopped.
  private List<MenuItem> externalItems(ClusterSnapshot snapshot, String node) {
    var title = NodeNames.printable(snapshot.displayName(node));
    var items = new ArrayList<MenuItem>();
    heal(snapshot, node).ifPresent(items::add);
    items.add(command(Control.PARTITION, "menu.isolate", title, () -> links.isolate(node)));
    items.add(links(snapshot, node));
    if (network.classroomProperty().get().isPresent()) {
      items.add(item(TEXTS.get("menu.expel", title), () -> network.remove(snapshot, node)));
    }
    return items;
  }

  private List<MenuItem> cuts(ClusterSnapshot snapshot, String node) {
    var open = snapshot.links().values().stream().filter(it -> !it.faults().isSevered()).toList();
    var canSend = open.stream().anyMatch(it -> it.link().from().equals(node));
    var canReceive = open.stream().anyMatch(it -> it.link().to().equals(node));
    var items = new ArrayList<MenuItem>();
    heal(snapshot, node).ifPresent(items::add);
    if (canSend || canReceive) {
      items.add(command(Control.PARTITION, "menu.isolate", node, () -> links.isolate(node)));
    }
    if (!engine.can(Capability.FAULTS)) {
      return items;
    }
    if (canSend) {
      items.add(command(Control.PARTITION, "menu.mute", node, () -> links.mute(node)));
    }
    if (canReceive) {
      items.add(command(Control.PARTITION, "menu.deafen", node, () -> links.deafen(node)));
    }
    return items;
  }

  private Optional<MenuItem> heal(ClusterSnapshot snapshot, String node) {
    var cut =
        snapshot.cutLinks().stream()
            .filter(link -> link.from().equals(node) || link.to().equals(node))
            .toList();
    var title = NodeNames.printable(snapshot.displayName(node));
    return cut.isEmpty()
        ? Optional.empty()
        : Optional.of(command(Control.HEAL, "menu.heal", title, () -> links.heal(cut)));
  }

  private ContextMenu collapsedMenu(ClusterSnapshot snapshot) {
    var menu = new ContextMenu();
    for (var latest : CollapsedNodes.latest(snapshot, MAX_LISTED)) {
      var name = NodeNames.printable(latest.name());
      var label =
          latest.hasKnownValue()
              ? TEXTS.get("menu.says", name, latest.shownValue())
              : TEXTS.get("menu.silent", name);
      var items = externalItems(snapshot, latest.name()).toArray(MenuItem[]::new);
      menu.getItems().add(new Menu(label, null, items));
    }
    var more = CollapsedNodes.of(snapshot).members().size() - menu.getItems().size();
    if (more > 0) {
      var rest = new MenuItem(TEXTS.get("menu.more", more));
      rest.setDisable(true);
      menu.getItems().add(rest);
    }
    return menu;
  }

  private MenuItem traceLast(ClusterSnapshot snapshot, String node) {
    var journal = timeline.journal();
    var found = LastOperation.of(journal, node, snapshot.position());
    var item = item(TEXTS.get("menu.trace"), () -> found.ifPresent(at -> selectionState.trace(at)));
    item.setDisable(found.isEmpty() || !selectionState.canAnalyse());
    return item;
  }

  private MenuItem remove(String node, ContextMenu menu) {

    var text = TEXTS.get("menu.remove", node);
    if (nodes.heldOnlyBy(node).isEmpty()) {
      return item(text, () -> nodes.remove(node));
    }
    var confirm = new ConfirmMenu(text, () -> nodes.remove(node));
    Runnable update =
        () -> {
          var held = nodes.heldOnlyBy(node);
          confirm.update(
              held.isEmpty() ? TEXTS.get("menu.heard", node) : held,
              held.isEmpty() ? text : TEXTS.get("menu.remove.anyway"));
          MenuItems.rename(confirm.getItems(), snapshots.getValue().names());
        };
    update.run();
    snapshots.when(menu.showingProperty()).subscribe((_, _) -> update.run());
    return confirm;
  }

  /// A submenu that warns of data loss and asks for confirmation. It is not removed when the risk
  /// of data loss ends, because the user may be pointing at one of its items.
  private static final class ConfirmMenu extends Menu {
    private final MenuItem loss = new MenuItem();
    private final MenuItem confirmation;

    ConfirmMenu(String text, Runnable action) {
      super(text + "…");
      confirmation = item("", action);
      loss.setDisable(true);
      loss.getStyleClass().add("loss");
      getItems().addAll(loss, confirmation);
    }

    void update(String lossText, String confirmationText) {
      loss.setText(lossText);
      confirmation.setText(confirmationText);
    }
  }

  private Menu links(ClusterSnapshot snapshot, String node) {
    var peers =
        snapshot.links().keySet().stream()
            .filter(link -> link.from().equals(node) || link.to().equals(node))
            .map(link -> link.from().equals(node) ? link.to() : link.from())
            .distinct()
            .sorted(NodeNames.ORDER)
            .toList();
    var menu = new Menu(TEXTS.get("menu.links"));
    for (var peer : peers) {
      var title = NodeNames.printable(node) + "–" + NodeNames.printable(peer);
      var items = linkMenu.items(new Link(node, peer)).toArray(MenuItem[]::new);
      menu.getItems().add(new Menu(title, null, items));
    }
    menu.setDisable(peers.isEmpty());
    return menu;
  }
}
