package hearsay.ui.shell.menu;

import static hearsay.ui.control.MenuItems.choices;
import static hearsay.ui.control.MenuItems.item;
import static hearsay.ui.control.MenuItems.menu;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CounterRule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.Topology;
import hearsay.ui.control.MenuItems;
import hearsay.ui.model.Twin;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.session.Demonstration;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import javafx.scene.control.CustomMenuItem;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// The menus for the cluster's counter type, injected bug, topology and size.
public record ClusterMenus(
    ClusterChoice choice,
    Appearance appearance,
    Twin twin,
    Demonstration demonstration,
    OperationCommands operations) {
  private static final Texts TEXTS = Texts.of(ClusterMenus.class);

  private static final List<Integer> NODE_COUNTS =
      List.of(1, 2, 3, 5, 8, 10, 20, 30, 60, 100, 150, 300);

  List<MenuItem> rules() {
    var activeBug = choice.bugProperty().get();
    var items = new ArrayList<MenuItem>();
    for (var rule : CounterRule.values()) {
      boolean isChosen = activeBug == InjectedBug.NONE && rule == choice.ruleProperty().get();
      items.add(MenuItems.choice(described(rule), isChosen, () -> choice.askFor(rule)));
    }
    if (appearance.levelProperty().get() == DetailLevel.EXPERT) {
      items.add(new SeparatorMenuItem());
      for (var bug : EnumSet.complementOf(EnumSet.of(InjectedBug.NONE))) {
        var text = TEXTS.get("rule.broken", InjectedBugText.name(bug));
        var item = MenuItems.choice(text, bug == activeBug, () -> choice.askFor(bug));
        item.getStyleClass().add("broken");
        items.add(item);
      }
    }
    items.add(new SeparatorMenuItem());
    if (activeBug != InjectedBug.NONE) {
      items.add(item(TEXTS.get("rule.show"), () -> demonstration.show(activeBug)));
    } else if (choice.ruleProperty().get() == CounterRule.PART0) {
      items.add(item(TEXTS.get("rule.show"), demonstration::showVersioned));
    }
    items.add(comparisonItem());
    return items;
  }

  /// Returns a menu that starts a side-by-side comparison, or an item that ends the current one.
  MenuItem comparisonItem() {
    if (twin.shownProperty().get() != null) {
      return item(TEXTS.get("twin.end"), choice::askToEndTwin);
    }
    var offers =
        twin.variants().stream()
            .map(offer -> item(twin.label(offer), () -> choice.askFor(offer)))
            .toList();
    return menu(TEXTS.get("twin"), offers);
  }

  private static String described(CounterRule rule) {
    return TEXTS.get("rule." + rule.name().toLowerCase(Locale.ROOT), ClusterChoice.name(rule));
  }

  List<MenuItem> topologies() {
    return choices(
        List.of(Topology.values()),
        choice.shape().topologyProperty().get(),
        ClusterChoice::name,
        choice.shape()::setTopology);
  }

  List<MenuItem> nodes() {
    var items = new ArrayList<MenuItem>();
    items.add(item(TEXTS.get("nodes.more"), choice.shape()::addOne));
    items.add(item(TEXTS.get("nodes.less"), choice.shape()::removeOne));
    items.add(item(TEXTS.get("nodes.all"), () -> operations.armAll(1)));
    items.add(new SeparatorMenuItem());
    items.addAll(
        choices(
            NODE_COUNTS,
            choice.shape().nodesProperty().get(),
            Object::toString,
            choice.shape()::setNodes));
    items.add(customCountItem());
    return items;
  }

  private MenuItem customCountItem() {
    var field = new TextField();
    field.setPromptText(TEXTS.get("nodes.other"));
    field.setPrefColumnCount(6);
    field.setId("nodesWanted");
    // Show the valid range here, because the menu may cover the caption row.
    var allowed = new Label(TEXTS.get("nodes.allowed", "" + ClusterSettings.MAX_NODES));
    var item = new CustomMenuItem(new VBox(field, allowed), false);
    field.setOnAction(
        event -> {
          if (choice.shape().setNodes(field.getText())) {
            item.getParentPopup().hide();
          } else {
            allowed.getStyleClass().setAll("label", "refusal");
            field.selectAll();
          }
        });
    return item;
  }
}
