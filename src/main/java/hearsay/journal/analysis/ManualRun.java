package hearsay.journal.analysis;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The user's moves since manual delivery was turned on. Playing them from `start` gives the same
/// states and the same waiting messages.
///
/// @param start the cluster before the first move
/// @param moves the moves in order, without the updates that were refused
public record ManualRun(ClusterSnapshot start, List<Made> moves) {
  /// A move, and the journal position of its first event.
  public record Made(Step move, long position) {}

  public ManualRun {
    moves = List.copyOf(moves);
  }

  /// Returns the run at the end of the journal, or empty if delivery is automatic there.
  public static Optional<ManualRun> of(Journal journal) {
    return of(journal, journal.latest());
  }

  /// Returns the run that led to a snapshot of the journal, or empty if delivery is automatic
  /// there. It reads every entry of the run, so call it only when the journal has grown.
  public static Optional<ManualRun> of(Journal journal, ClusterSnapshot end) {
    var since = end.environment().manualSince();
    if (since == null) {
      return Optional.empty();
    }
    var start = journal.snapshotAt(Math.max(since, journal.begin()));
    var reader = new Reader(start);
    journal.read(start.position(), (int) (end.position() - start.position())).forEach(reader::read);
    return Optional.of(new ManualRun(start, reader.moves));
  }

  /// Returns the run to play in place of a fork, which would lose the snapshot's waiting messages.
  public static Optional<ManualRun> leadingToWaitingMessages(Journal journal, ClusterSnapshot end) {
    return end.waiting().isEmpty()
        ? Optional.empty()
        : of(journal, end).filter(ManualRun::isRepeatable);
  }

  /// Returns the run after its first `count` moves. Playing `first(size - 1)` undoes one move.
  public ManualRun first(int count) {
    return new ManualRun(start, moves.subList(0, count));
  }

  /// Whether the moves can be played again, which needs a start at which nothing was waiting.
  public boolean isRepeatable() {
    return start.waiting().isEmpty() && start.requests().open().isEmpty();
  }

  /// Whether the run starts with nodes that are all running and empty, as a story does.
  public boolean startsEmpty() {
    return isRepeatable()
        && start.nodes().values().stream()
            .allMatch(
                node ->
                    node.isExternal()
                        || (node.isRunning() && node.state().version().signum() == 0));
  }

  /// Whether a new cluster with as many nodes is equivalent to `start`.
  public boolean startsNew() {
    for (int number = 1; number <= start.replicaCount(); number++) {
      if (start.node("n" + number).filter(node -> node.clockOffsetMillis() == 0).isEmpty()) {
        return false;
      }
    }
    return startsEmpty()
        && start.links().values().stream().allMatch(link -> link.faults().equals(LinkFaults.NONE));
  }

  private static final class Reader {
    final List<Made> moves = new ArrayList<>();
    private final Set<String> nodes;
    private String topology;
    private boolean isUpdatePending;

    Reader(ClusterSnapshot start) {
      nodes = new HashSet<>(start.nodes().keySet());
      topology = start.topology();
    }

    void read(JournalEntry entry) {
      switch (entry.event()) {
        case JournalEvent.Moved(var move) -> {
          add(entry, move);
          isUpdatePending = move instanceof Step.Update;
        }
        case JournalEvent.OperationsApplied _ -> isUpdatePending = false;
        case JournalEvent.OperationsRefused _ when isUpdatePending -> {
          moves.removeLast();
          isUpdatePending = false;
        }
        case JournalEvent.RequestStarted(var request) when request.isRead() ->
            add(entry, new Step.Read(request.node()));
        case JournalEvent.NodeCrashed(var node) -> add(entry, new Step.Crash(node));
        case JournalEvent.NodeFailed(var node, _) -> add(entry, new Step.Crash(node));
        case JournalEvent.NodeStarted it when it.isLocal() ->
            add(
                entry,
                nodes.add(it.node())
                    ? new Step.Join(1, List.of(it.node()))
                    : new Step.Restart(it.node()));
        case JournalEvent.NodeRemoved(var node) when !NodeNames.isAddress(node) ->
            add(entry, new Step.Leave(node));
        case JournalEvent.TopologyChanged(var next, _) when !next.equals(topology) -> {
          topology = next;
          add(entry, new Step.Rewire(Topology.parse(next)));
        }
        case JournalEvent.LinkFaultsChanged changed -> faults(entry, changed);
        case JournalEvent.ConsistencyChanged(var it) -> add(entry, new Step.SetConsistency(it));
        case JournalEvent.ClockChanged(var node, long it) ->
            add(entry, new Step.SetClock(node, it));
        case JournalEvent.AmnesiaChanged(boolean isOn) -> add(entry, new Step.Amnesia(isOn));
        case JournalEvent.ClusterEvent _,
            JournalEvent.NodeEvent _,
            JournalEvent.OperationEvent _,
            JournalEvent.FrameEvent _,
            JournalEvent.LinkEvent _,
            JournalEvent.GossipEvent _,
            JournalEvent.DiscoveryEvent _ -> {}
      }
    }

    /// One command can change many links, so equal changes in a row are one move.
    private void faults(JournalEntry entry, JournalEvent.LinkFaultsChanged changed) {
      var links = new HashSet<>(Set.of(changed.link()));
      long position = entry.position();
      if (!moves.isEmpty()
          && moves.getLast().move() instanceof Step.SetFaults(var groups)
          && groups.getFirst().faults().equals(changed.faults())) {
        links.addAll(groups.getFirst().links());
        position = moves.removeLast().position();
      }
      var group = new Step.SetFaults.Group(links, changed.faults());
      moves.add(new Made(new Step.SetFaults(List.of(group)), position));
    }

    private void add(JournalEntry entry, Step move) {
      moves.add(new Made(move, entry.position()));
    }
  }
}
