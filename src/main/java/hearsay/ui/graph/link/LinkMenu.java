package hearsay.ui.graph.link;

import static hearsay.ui.control.MenuItems.item;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.FaultText;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.control.MenuItems;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.model.setup.EngineChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.MenuItem;

/// The context menu of a link, for cutting, healing, slowing and inspecting it. Items that a lesson
/// locks are disabled.
public record LinkMenu(
    ObservableValue<ClusterSnapshot> snapshots,
    LinkCommands links,
    CommandGate gate,
    EngineChoice engine,
    SelectionState selection) {
  private static final Texts TEXTS = Texts.of(LinkMenu.class);

  /// The least real time that slowing adds to a link. Otherwise it adds two hops, so that a detour
  /// through another node is visibly faster.
  private static final double MIN_SLOWING_MILLIS = 1_000;

  public List<MenuItem> items(Link link) {
    var both = isSevered(link) && isSevered(link.reversed());
    var pair = NodeNames.undirected(link);
    var direction = new Selection.Direction(link);
    var items = new ArrayList<MenuItem>();
    items.add(toggle(both, both ? "link.heal" : "link.cut", pair, () -> links.toggle(link)));
    if (engine.can(Capability.FAULTS)) {
      items.add(direction(link));
      items.add(direction(link.reversed()));
      // Messages to an external node cannot be delayed.
      if (!both && !NodeNames.isAddress(link.from()) && !NodeNames.isAddress(link.to())) {
        items.add(fault("link.slow", () -> slow(link)));
      }
      if (isSlowed(link) || isSlowed(link.reversed())) {
        items.add(fault("link.restore", () -> restore(link)));
      }
      items.add(fault("link.faults", () -> selection.editFaults(direction)));
    }
    items.add(item(TEXTS.get("link.inspect", pair), () -> selection.inspect(direction)));
    MenuItems.rename(items, snapshots.getValue().names());
    return items;
  }

  private MenuItem fault(String key, Runnable action) {
    var item = item(TEXTS.get(key), action);
    item.setDisable(!gate.requiring(Control.EVERYTHING).refusal().isEmpty());
    return item;
  }

  private MenuItem direction(Link link) {
    var isCut = isSevered(link);
    var key = isCut ? "link.heal.one_way" : "link.cut.one_way";
    return toggle(isCut, key, link.toString(), () -> links.toggleDirection(link));
  }

  private MenuItem toggle(boolean heals, String key, String link, Runnable action) {
    var item = item(TEXTS.get(key, link), action);
    item.setDisable(!(heals ? links.healRefusal() : links.cutRefusal()).isEmpty());
    return item;
  }

  /// Adds latency to both directions, as one step.
  private void slow(Link link) {
    var now = snapshots.getValue();
    var millis = Math.max(MIN_SLOWING_MILLIS, 2 * now.hopNanos() / 1e6);
    var nanos = FaultText.clusterNanos(millis, now.clockRate());
    change(
        link,
        it -> delayed(it, it.latencyNanos() + nanos, it.jitterNanos()),
        TEXTS.get(
            "link.slowed", NodeNames.undirected(link), FaultText.duration(nanos, now.clockRate())));
  }

  /// Removes the delays of both directions, and keeps their other faults.
  private void restore(Link link) {
    change(link, it -> delayed(it, 0, 0), TEXTS.get("link.restored", NodeNames.undirected(link)));
  }

  private void change(Link link, UnaryOperator<LinkFaults> change, String text) {
    links.applyFaults(
        (each, it) -> each.undirected().equals(link.undirected()) ? change.apply(it) : it, text);
  }

  private static LinkFaults delayed(LinkFaults old, long latencyNanos, long jitterNanos) {
    return new LinkFaults(
        old.isSevered(),
        latencyNanos,
        jitterNanos,
        old.loss(),
        old.duplication(),
        old.reordering());
  }

  private boolean isSlowed(Link link) {
    var faults = LinkFrames.faults(snapshots.getValue(), link);
    return faults.latencyNanos() + faults.jitterNanos() > 0;
  }

  private boolean isSevered(Link link) {
    return LinkFrames.faults(snapshots.getValue(), link).isSevered();
  }
}
