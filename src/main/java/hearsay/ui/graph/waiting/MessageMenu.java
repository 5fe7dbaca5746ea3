package hearsay.ui.graph.waiting;

import static hearsay.ui.control.MenuItems.item;

import hearsay.base.text.Texts;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.control.MenuItems;
import hearsay.ui.model.command.MessageCommands;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.MenuItem;
import org.jspecify.annotations.Nullable;

/// The menu of a moving or waiting message, and the items with which a node sends its state. Items
/// that a lesson locks are disabled.
public final class MessageMenu {
  private static final Texts TEXTS = Texts.of(MessageMenu.class);

  private final ObservableValue<ClusterSnapshot> snapshots;
  private final MessageCommands commands;
  private final SelectionState selection;
  private boolean hasBytes;

  /// The waiting message that is selected only while it has the mouse or the focus.
  private @Nullable Selection previewed;

  private Selection beforePreview = Selection.NONE;

  public MessageMenu(
      ObservableValue<ClusterSnapshot> snapshots,
      MessageCommands commands,
      SelectionState selection) {
    this.snapshots = snapshots;
    this.commands = commands;
    this.selection = selection;
  }

  /// Returns the items for a message; empty if it is no longer in flight.
  public List<MenuItem> items(FrameKey frame) {
    var message = snapshots.getValue().flights().get(frame);
    return message == null ? List.of() : items(message);
  }

  List<MenuItem> items(InFlightMessage message) {
    var items = new ArrayList<MenuItem>();
    if (commands.canControl(message)) {
      if (!message.waits()) {
        items.add(command("hold", () -> commands.hold(message)));
      }
      items.add(
          command(message.waits() ? "deliver" : "deliver.now", () -> commands.deliver(message)));
      items.add(command("drop", () -> commands.drop(message)));
      items.add(command("duplicate", () -> commands.duplicate(message)));
    }
    if (hasBytes) {
      items.add(item(TEXTS.get("bytes"), () -> selection.select(selectionOf(message))));
    }
    items.add(item(TEXTS.get("inspect"), () -> inspect(message)));
    return items;
  }

  /// Whether the stage shows the bytes of the selected message.
  public boolean hasBytes() {
    return hasBytes;
  }

  void setHasBytes(boolean hasBytes) {
    this.hasBytes = hasBytes;
  }

  public static String bytesHint() {
    return TEXTS.get("bytes.click");
  }

  /// Selects a message that is still in flight, and opens the inspector unless the stage shows its
  /// bytes.
  public void pick(FrameKey frame) {
    var message = snapshots.getValue().flights().get(frame);
    if (message != null && hasBytes) {
      selection.select(selectionOf(message));
    } else if (message != null) {
      inspect(message);
    }
  }

  /// Selects a message for as long as it is pointed at, if the stage shows its bytes. Null restores
  /// the earlier selection, unless the user has selected something else meanwhile.
  void preview(@Nullable InFlightMessage message) {
    var selected = selection.selectionProperty();
    var next = message == null || !hasBytes ? null : selectionOf(message);
    if (!Objects.equals(next, previewed)) {
      beforePreview = selected.get().equals(previewed) ? beforePreview : selected.get();
      previewed = next;
      selected.set(next == null ? beforePreview : next);
    }
  }

  private void inspect(InFlightMessage message) {
    selection.inspect(selectionOf(message));
  }

  private static Selection selectionOf(InFlightMessage message) {
    return new Selection.Frame(message.frame(), message.link(), message.position());
  }

  /// Stops the messages while a menu is open, and returns what lets them move again.
  public Runnable freeze() {
    return commands.freeze();
  }

  /// Returns the submenu that sends a node's whole state to all its neighbours or to one.
  public MenuItem send(String node) {
    var neighbours =
        NodeNames.sorted(
            snapshots.getValue().links().keySet().stream()
                .filter(link -> link.from().equals(node) && !NodeNames.isAddress(link.to()))
                .map(Link::to)
                .toList());
    var items = new ArrayList<MenuItem>();
    items.add(item(TEXTS.get("send.all"), () -> commands.send(node, null)));
    neighbours.forEach(to -> items.add(item(to, () -> commands.send(node, to))));
    var menu = MenuItems.menu(TEXTS.get("send"), items);
    menu.setDisable(neighbours.isEmpty() || commands.isLocked());
    return menu;
  }

  private MenuItem command(String key, Runnable action) {
    var item = item(TEXTS.get(key), action);
    item.setDisable(commands.isLocked());
    return item;
  }
}
