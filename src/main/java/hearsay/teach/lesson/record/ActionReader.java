package hearsay.teach.lesson.record;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Converts journal entries into lesson commands, the reverse of [hearsay.cluster.StepRunner].
/// Entries with no equivalent command, such as latency changes and events of external nodes, are
/// skipped.
final class ActionReader {
  private final List<RecordedAction> actions = new ArrayList<>();
  private final Map<Link, LinkFaults> faults = new HashMap<>();

  /// The local nodes, including crashed ones.
  private final Set<String> nodes = new HashSet<>();

  /// The current topology's name, or an empty string while the cluster is still starting.
  private String topology = "";

  /// The batch ID of the last update. Concurrent updates share an ID.
  private long batch = -1;

  private final Set<String> crashed = new HashSet<>();
  private Set<Link> topologyLinks = Set.of();
  private boolean isManual;

  /// Whether manual delivery has begun, but no action says so yet. It is added with the next
  /// action, because it may have begun during start-up.
  private boolean isManualDue;

  private ActionReader() {}

  /// Extracts the user's actions from journal entries, which must begin at cluster start-up.
  static List<RecordedAction> read(Iterable<JournalEntry> entries) {
    var reader = new ActionReader();
    entries.forEach(reader::accept);
    return reader.actions;
  }

  private void accept(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.ClusterEvent event -> accept(entry, event);
      case JournalEvent.NodeEvent event -> accept(entry, event);
      case JournalEvent.LinkEvent event -> accept(entry, event);
      case JournalEvent.OperationClicked _ when isManual -> {} // it is a move
      case JournalEvent.OperationClicked(var node, var operation, long together) -> {
        var command = new Step.Operate(node, operation);
        if (together != batch
            || !ActionMerger.mergeConcurrent(actions, entry.position() + 1, command)) {
          add(entry, command);
        }
        batch = together;
      }
      case JournalEvent.RequestStarted(var request) when request.isRead() ->
          add(entry, new Step.Read(request.node()));
      case JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  private void accept(JournalEntry entry, JournalEvent.ClusterEvent event) {
    switch (event) {
      case JournalEvent.Paused _ -> add(entry, new Command.Pause());
      case JournalEvent.Resumed _ -> add(entry, new Command.Play());
      case JournalEvent.AmnesiaChanged(boolean isOn) -> add(entry, new Step.Amnesia(isOn));
      case JournalEvent.ConsistencyChanged(var levels) ->
          add(entry, new Step.SetConsistency(levels));
      case JournalEvent.DeliveryChanged(boolean isOn) -> {
        if (isManual && !isManualDue) {
          add(entry, new Step.SetManual(false));
        }
        isManual = isOn;
        isManualDue = isOn;
      }
      case JournalEvent.Moved(var move) ->
          new MoveCommands(this::reachable).of(move).forEach(command -> add(entry, command));
      case JournalEvent.ClusterStarted _,
          JournalEvent.Stepped _,
          JournalEvent.Forked _,
          JournalEvent.Continued _,
          JournalEvent.PaceChanged _,
          JournalEvent.BytesRejected _,
          JournalEvent.Warned _ -> {}
    }
  }

  private void accept(JournalEntry entry, JournalEvent.NodeEvent event) {
    switch (event) {
      case JournalEvent.NodeStarted started -> {
        if (!started.isExternal()) {
          var node = started.node();
          crashed.remove(node);
          add(entry, nodes.add(node) ? new Step.Join(1) : new Step.Restart(node));
        }
      }
      case JournalEvent.ClockChanged(var node, long millis) ->
          add(entry, new Step.SetClock(node, millis));
      case JournalEvent.NodeCrashed(var node) -> {
        crashed.add(node);
        add(entry, new Step.Crash(node));
      }
      case JournalEvent.NodeRemoved(var node) -> {
        if (nodes.remove(node)) {
          add(entry, new Step.Leave(node));
        }
      }
      case JournalEvent.NodeFailed _,
          JournalEvent.LogRecovered _,
          JournalEvent.LogAppended _,
          JournalEvent.StateFilled _,
          JournalEvent.ActorRenewed _,
          JournalEvent.RuleFailed _ -> {}
    }
  }

  private void accept(JournalEntry entry, JournalEvent.LinkEvent event) {
    switch (event) {
      case JournalEvent.TopologyChanged(var name, var links) -> {
        if (!name.equals(topology)) { // otherwise a node joined or left
          add(entry, new Step.Rewire(Topology.parse(name)));
        }
        topology = name;
        topologyLinks = Set.copyOf(links);
        faults.keySet().retainAll(links);
      }
      case JournalEvent.LinkFaultsChanged(var link, var now) -> {
        var before = faults.put(link, now);
        if (nodes.contains(link.from()) && nodes.contains(link.to())) {
          changed(entry, link, before == null ? LinkFaults.NONE : before, now);
        }
      }
      case JournalEvent.SocketOpened _, JournalEvent.SocketClosed _ -> {}
    }
  }

  private void changed(JournalEntry entry, Link link, LinkFaults before, LinkFaults now) {
    var links = Set.of(link);
    if (now.isSevered() && !before.isSevered()) {
      add(entry, new Step.Cut(links));
    } else if ((before.isSevered() && !now.isSevered()) || now.equals(LinkFaults.NONE)) {
      add(entry, new Step.Heal(links));
    }
    if (now.loss() != before.loss() && !now.equals(LinkFaults.NONE)) {
      add(entry, new Step.Lose(now.loss(), links));
    }
  }

  private List<String> reachable(String node) {
    return NodeNames.sorted(
        topologyLinks.stream()
            .filter(link -> link.from().equals(node) && !crashed.contains(link.to()))
            .filter(link -> !faults.getOrDefault(link, LinkFaults.NONE).isSevered())
            .map(Link::to)
            .toList());
  }

  private void add(JournalEntry entry, Command command) {
    if (!topology.isEmpty()) {
      if (isManualDue) {
        isManualDue = false;
        add(entry, new Step.SetManual(true));
      }
      actions.add(
          new RecordedAction(entry.position(), entry.position() + 1, entry.wallMillis(), command));
    }
  }
}
