package hearsay.ui.model.command;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.analysis.EventText;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import java.util.List;
import java.util.Map;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;

/// Commands that update the counter, either immediately or as a queued batch of concurrent updates.
/// The outcome of each update is reported in the journal. Application thread only.
public final class OperationCommands {
  private static final String DOUBT = "card.in_doubt";

  private final CommandGate gate;
  private final Captions captions;
  private final ArmedOperations armed = new ArmedOperations();
  private final ObservableMap<String, Detail> refusals = FXCollections.observableHashMap();
  private final StringProperty hoveredNode = new SimpleStringProperty("");

  public OperationCommands(CommandGate gate, Captions captions) {
    this.captions = captions;
    this.gate = gate.requiring(Control.PLUS_MINUS);
  }

  /// Whether the current lesson step refuses updates.
  public boolean isLocked() {
    return !gate.refusal().isEmpty();
  }

  /// The amount (+1 or -1) of each node's queued counter update.
  public Map<String, Integer> armed() {
    return armed.amounts().get();
  }

  public ObservableValue<Map<String, Integer>> armedProperty() {
    return armed.amounts();
  }

  /// Keeps the queued updates in sync with those of another cluster.
  public void shareArmedWith(OperationCommands others) {
    armed.amounts().bindBidirectional(others.armed.amounts());
  }

  /// The reason why each node's last update was refused or has an unknown outcome. A node is
  /// removed from the map when it makes another update, crashes or restarts.
  public ObservableMap<String, Detail> refusals() {
    return refusals;
  }

  /// The node whose + button is hovered or focused; empty if none.
  public StringProperty hoveredNodeProperty() {
    return hoveredNode;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the journal reports the outcome
  public void operate(String node, int amount) {
    refusals.remove(node);
    if (gate.isOpenFor(node)) {
      captions.withdrawOutdated();
      gate.operate(cluster -> cluster.operate(node, amount));
    }
  }

  /// Queues an update, or removes it if it is already queued.
  public void arm(String node, int amount) {
    if (gate.isOpenFor(node)) {
      armed.toggle(node, amount);
    }
  }

  /// Queues an update on every running local node. If that update is already queued on all of them,
  /// clears the queue instead.
  public void armAll(int amount) {
    if (gate.isOpen()) {
      armed.toggleAll(gate.latest(), amount);
    }
  }

  public void disarm() {
    armed.clear();
  }

  /// Applies all queued updates before any message is delivered.
  @SuppressWarnings("FutureReturnValueIgnored") // the journal reports the outcome
  public void fireArmed() {
    if (!gate.isOpen()) {
      return;
    }
    var taken = armed.take();
    taken.keySet().forEach(refusals::remove);
    if (!taken.isEmpty()) {
      captions.withdrawOutdated();
      gate.operate(cluster -> cluster.operateConcurrently(taken));
    }
  }

  /// Applies the queued updates concurrently. If fewer than two are queued, first queues increments
  /// on the running nodes at the two ends of `nodes`.
  public void incrementConcurrently(List<String> nodes) {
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
        armed.toggle(node, 1);
      }
    }
    fireArmed();
  }

  public void onEvent(JournalEvent event) {
    trackRefusals(event);
    if (event instanceof JournalEvent.OperationsRefused) {
      captions.showText(EventText.line(event)); // the reason does not fit on a small card
    }
  }

  public void onFrame(ClusterSnapshot now) {
    armed.onFrame(now);
  }

  /// Forgets refused updates. Queued updates are kept only if the new cluster resumes the old
  /// state.
  public void clear(boolean isResumed) {
    if (!isResumed) {
      armed.clear();
    }
    refusals.clear();
  }

  private void trackRefusals(JournalEvent event) {
    if (event instanceof JournalEvent.OperationsRefused refused) {
      refusals.put(refused.node(), refused.reason());
    } else if (event instanceof JournalEvent.OperationsInDoubt doubt) {
      refusals.put(doubt.node(), Detail.of(DOUBT, doubt.reason()));
    } else if (event instanceof JournalEvent.NodeCrashed(var node)) {
      refusals.remove(node);
    } else if (event instanceof JournalEvent.NodeFailed(var node, _)) {
      refusals.remove(node);
    } else if (event instanceof JournalEvent.NodeStarted started) {
      refusals.remove(started.node());
    } else if (event instanceof JournalEvent.FrameDelivered delivered
        && delivered.after() instanceof VersionedCounter after
        && !after.equals(delivered.before())) {
      // A versioned counter's refusal depends on its value, whereas a disk error still applies.
      refusals.computeIfPresent(
          delivered.link().to(), (_, reason) -> reason.hasKey(DOUBT) ? reason : null);
    }
  }
}
