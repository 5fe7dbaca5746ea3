package hearsay.viz.graph;

import static hearsay.viz.control.MenuItems.item;

import hearsay.cluster.Ability;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.lab.LabViewModel;
import hearsay.text.Texts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The menu of a card. It also holds the node's links, so that they can be cut without a mouse.
final class CardMenu {
  private static final Texts TEXTS = Texts.of(CardMenu.class);

  /// Foreign nodes that the menu of a crowd lists: what a screen has room for.
  private static final int MAX_LISTED = 12;

  private CardMenu() {}

  static ContextMenu of(LabViewModel model, String node) {
    var snapshot = model.snapshotProperty().get();
    if (node.equals(ForeignCrowd.NAME)) {
      return crowd(model, snapshot);
    }
    var lifecycle =
        snapshot.node(node).map(NodeSnapshot::lifecycle).orElse(NodeSnapshot.Lifecycle.CRASHED);
    var menu = new ContextMenu();
    switch (lifecycle) {
      case RUNNING -> {
        menu.getItems().add(crash(model, node, menu));
        if (model.engine().can(Ability.GOSSIP)) {
          menu.getItems().add(item(TEXTS.say("menu.round"), () -> model.nodes().runRound(node)));
        }
      }
      case CRASHED, FAILED ->
          menu.getItems()
              .add(item(TEXTS.say("menu.restart", node), () -> model.nodes().restart(node)));
      case TRACED -> {
        menu.getItems().add(traceLast(model, snapshot, node));
        return menu;
      }
      case FOREIGN -> {
        menu.getItems().addAll(foreign(model, snapshot, node));
        return menu;
      }
    }
    menu.getItems().add(new SeparatorMenuItem());
    menu.getItems().addAll(cuts(model, snapshot, node));
    menu.getItems()
        .addAll(
            links(model, snapshot, node),
            traceLast(model, snapshot, node),
            new SeparatorMenuItem(),
            remove(model, node, menu));
    return menu;
  }

  /// Not ours to stop: only the links to it are, and its place in a class.
  private static List<MenuItem> foreign(LabViewModel model, ClusterSnapshot snapshot, String node) {
    var title = NodeNames.plain(snapshot.title(node));
    var items = new ArrayList<MenuItem>();
    heal(model, snapshot, node).ifPresent(items::add);
    items.add(item(TEXTS.say("menu.isolate", title), () -> model.links().isolate(node)));
    items.add(links(model, snapshot, node));
    var network = model.discovery().network();
    if (network.classroomProperty().get().isPresent()) {
      items.add(item(TEXTS.say("menu.expel", title), () -> network.remove(snapshot, node)));
    }
    return items;
  }

  /// What is still to be cut of a node, and first what heals it.
  private static List<MenuItem> cuts(LabViewModel model, ClusterSnapshot snapshot, String node) {
    var links = snapshot.links().values();
    var isMute =
        links.stream()
            .filter(link -> link.link().from().equals(node))
            .allMatch(link -> link.faults().isSevered());
    var isDeaf =
        links.stream()
            .filter(link -> link.link().to().equals(node))
            .allMatch(link -> link.faults().isSevered());
    var items = new ArrayList<MenuItem>();
    heal(model, snapshot, node).ifPresent(items::add);
    if (!isMute || !isDeaf) {
      items.add(item(TEXTS.say("menu.isolate", node), () -> model.links().isolate(node)));
    }
    if (!model.engine().can(Ability.FAULTS)) {
      return items;
    }
    if (!isMute) {
      items.add(item(TEXTS.say("menu.mute", node), () -> model.links().mute(node)));
    }
    if (!isDeaf) {
      items.add(item(TEXTS.say("menu.deafen", node), () -> model.links().deafen(node)));
    }
    return items;
  }

  private static Optional<MenuItem> heal(
      LabViewModel model, ClusterSnapshot snapshot, String node) {
    var cut =
        snapshot.severedLinks().stream()
            .filter(link -> link.from().equals(node) || link.to().equals(node))
            .toList();
    return cut.isEmpty()
        ? Optional.empty()
        : Optional.of(
            item(
                TEXTS.say("menu.heal", NodeNames.plain(snapshot.title(node))),
                () -> model.links().heal(cut)));
  }

  /// Who came last, each with a menu of its own.
  private static ContextMenu crowd(LabViewModel model, ClusterSnapshot snapshot) {
    var menu = new ContextMenu();
    for (var latest : ForeignCrowd.latest(snapshot, MAX_LISTED)) {
      var name = NodeNames.plain(latest.name());
      var words =
          latest.hasSpoken()
              ? TEXTS.say("menu.says", name, latest.shownValue())
              : TEXTS.say("menu.silent", name);
      var items = foreign(model, snapshot, latest.name()).toArray(MenuItem[]::new);
      menu.getItems().add(new Menu(words, null, items));
    }
    var more = ForeignCrowd.of(snapshot).members().size() - menu.getItems().size();
    if (more > 0) {
      var rest = new MenuItem(TEXTS.say("menu.more", more));
      rest.setDisable(true);
      menu.getItems().add(rest);
    }
    return menu;
  }

  /// Of what had happened by the moment shown; the rumour is followed to the end of the journal.
  private static MenuItem traceLast(LabViewModel model, ClusterSnapshot snapshot, String node) {
    var journal = model.timeline().journal();
    var found = LastOperation.of(journal, node, snapshot.position());
    var item =
        item(TEXTS.say("menu.trace"), () -> found.ifPresent(at -> model.insight().trace(at)));
    item.setDisable(found.isEmpty());
    return item;
  }

  private static MenuItem crash(LabViewModel model, String node, ContextMenu menu) {
    var nodes = model.nodes();
    var text = TEXTS.say("menu.crash", node);
    if (nodes.heldOnlyBy(node).isEmpty()) {
      return item(text, () -> nodes.crash(node));
    }
    var asking = new Asking(text, () -> nodes.crash(node));
    whileShown(
        menu,
        model,
        () -> {
          var held = nodes.heldOnlyBy(node);
          var isSafe = held.isEmpty() || nodes.isKeptByLog(node);
          asking.say(
              held.isEmpty() ? TEXTS.say("menu.heard", node) : held + " · " + nodes.fateWords(node),
              isSafe ? TEXTS.say("menu.crash.sure") : TEXTS.say("menu.crash.anyway"));
        });
    return asking;
  }

  private static MenuItem remove(LabViewModel model, String node, ContextMenu menu) {
    var nodes = model.nodes();
    var text = TEXTS.say("menu.remove", node);
    if (nodes.heldOnlyBy(node).isEmpty()) {
      return item(text, () -> nodes.remove(node));
    }
    var asking = new Asking(text, () -> nodes.remove(node));
    whileShown(
        menu,
        model,
        () -> {
          var held = nodes.heldOnlyBy(node);
          asking.say(
              held.isEmpty() ? TEXTS.say("menu.heard", node) : held,
              held.isEmpty() ? text : TEXTS.say("menu.remove.anyway"));
        });
    return asking;
  }

  /// Now, and with each change of the cluster until the menu closes: news flies on behind it.
  private static void whileShown(ContextMenu menu, LabViewModel model, Runnable say) {
    say.run();
    model.snapshotProperty().when(menu.showingProperty()).subscribe((_, _) -> say.run());
  }

  /// An item by which something can be lost: it opens, names the loss, and asks. It stays one when
  /// there is no loss any more, as the mouse may be in it.
  private static final class Asking extends Menu {
    private final MenuItem loss = new MenuItem();
    private final MenuItem confirmation;

    Asking(String text, Runnable action) {
      super(text + "…");
      confirmation = item("", action);
      loss.setDisable(true);
      loss.getStyleClass().add("loss");
      getItems().addAll(loss, confirmation);
    }

    void say(String lossWords, String confirmationWords) {
      loss.setText(lossWords);
      confirmation.setText(confirmationWords);
    }
  }

  private static Menu links(LabViewModel model, ClusterSnapshot snapshot, String node) {
    var pairs = new HashSet<Link>();
    snapshot.links().keySet().stream()
        .filter(link -> link.from().equals(node) || link.to().equals(node))
        .forEach(link -> pairs.add(link.undirected()));
    var peers =
        NodeNames.sorted(
            pairs.stream()
                .map(pair -> pair.from().equals(node) ? pair.to() : pair.from())
                .toList());
    var menu = new Menu(TEXTS.say("menu.links"));
    for (var peer : peers) {
      menu.getItems()
          .add(
              new Menu(
                  NodeNames.plain(node) + "–" + NodeNames.plain(peer),
                  null,
                  LinkMenu.items(model, new Link(node, peer)).toArray(MenuItem[]::new)));
    }
    menu.setDisable(peers.isEmpty());
    return menu;
  }
}
