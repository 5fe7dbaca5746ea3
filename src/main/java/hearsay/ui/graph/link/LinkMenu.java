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
import javafx.beans.value.ObservableValue;
import javafx.scene.control.MenuItem;

/// The context menu of a link, for cutting, healing, slowing and inspecting it. Items that a lesson
/// locks are disabled.
public final class LinkMenu {
  private static final Texts TEXTS = Texts.of(LinkMenu.class);

  /// The least real time that slowing adds to a link. Otherwise it adds two hops, so that a detour
  /// through another node is visibly faster.
  private static final double MIN_SLOWING_MILLIS = 1_000;

  private final ObservableValue<ClusterSnapshot> snapshots;
  private final LinkCommands links;
  private final CommandGate faultGate;
  private final EngineChoice engine;
  private final SelectionState selection;

  public LinkMenu(
      ObservableValue<ClusterSnapshot> snapshots,
      LinkCommands links,
      CommandGate gate,
      EngineChoice engine,
      SelectionState selection) {
    this.snapshots = snapshots;
    this.links = links;
    this.faultGate = gate.requiring(Control.EVERYTHING);
    this.engine = engine;
    this.selection = selection;
  }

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
        var slow = item(TEXTS.get("link.slow"), () -> slow(link));
        slow.setDisable(!faultGate.refusal().isEmpty());
        items.add(slow);
      }
      if (isSlowed(link) || isSlowed(link.reversed())) {
        var restore = item(TEXTS.get("link.restore"), () -> restore(link));
        restore.setDisable(!faultGate.refusal().isEmpty());
        items.add(restore);
      }
      var edit = item(TEXTS.get("link.faults"), () -> selection.editFaults(direction));
      edit.setDisable(!faultGate.refusal().isEmpty());
      items.add(edit);
    }
    items.add(item(TEXTS.get("link.inspect", pair), () -> selection.inspect(direction)));
    MenuItems.rename(items, snapshots.getValue().names());
    return items;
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
    links.applyFaults(
        (each, faults) ->
            each.undirected().equals(link.undirected())
                ? new LinkFaults(
                    faults.isSevered(),
                    faults.latencyNanos() + nanos,
                    faults.jitterNanos(),
                    faults.loss(),
                    faults.duplication(),
                    faults.reordering())
                : faults,
        TEXTS.get(
            "link.slowed", NodeNames.undirected(link), FaultText.duration(nanos, now.clockRate())));
  }

  /// Removes the delays of both directions, and keeps their other faults.
  private void restore(Link link) {
    links.applyFaults(
        (each, faults) ->
            each.undirected().equals(link.undirected())
                ? new LinkFaults(
                    faults.isSevered(),
                    0,
                    0,
                    faults.loss(),
                    faults.duplication(),
                    faults.reordering())
                : faults,
        TEXTS.get("link.restored", NodeNames.undirected(link)));
  }

  private boolean isSlowed(Link link) {
    var found = snapshots.getValue().links().get(link);
    return found != null && found.faults().latencyNanos() + found.faults().jitterNanos() > 0;
  }

  private boolean isSevered(Link link) {
    var found = snapshots.getValue().links().get(link);
    return found != null && found.faults().isSevered();
  }
}
