package hearsay.journal.fold;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Requests;
import hearsay.journal.snapshot.NodeSnapshot;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/// The part of [ClusterFold] that updates the [Requests].
final class RequestFold {
  private Consistency consistency;
  private CounterState confirmedState;
  private PMap<Long, ClientRequest> open;
  private PMap<String, ClientRequest> current;
  private PMap<String, ClientRequest> lastReads;
  private PMap<String, ClientRequest> lastWrites;
  private long confirmed;
  private long unknown;
  private long staleReads;
  private long failedReads;
  private Requests.@Nullable Outcomes atLevelChange;

  RequestFold(Requests start) {
    consistency = start.consistency();
    confirmedState = start.confirmedState();
    open = start.open();
    current = start.current();
    lastReads = start.lastReads();
    lastWrites = start.lastWrites();
    confirmed = start.confirmed();
    unknown = start.unknown();
    staleReads = start.staleReads();
    failedReads = start.failedReads();
    atLevelChange = start.atLevelChange();
  }

  Requests requests() {
    return new Requests(
        consistency,
        confirmedState,
        open,
        current,
        lastReads,
        lastWrites,
        confirmed,
        unknown,
        staleReads,
        failedReads,
        atLevelChange);
  }

  /// Applies an event that `nodes` already reflects.
  void accept(JournalEvent event, NodeFold nodes) {
    switch (event) {
      case JournalEvent.ConsistencyChanged changed -> {
        if (!consistency.equals(changed.consistency())) {
          atLevelChange = new Requests.Outcomes(confirmed, unknown, staleReads, failedReads);
          dropFinished();
        }
        consistency = changed.consistency();
      }
      case JournalEvent.RequestStarted(var request) -> {
        open = open.plus(request.id(), request);
        current = current.plus(request.node(), request);
        if (request.isRead()) {
          lastReads = lastReads.plus(request.node(), request);
        } else {
          lastWrites = lastWrites.plus(request.node(), request);
        }
      }
      case JournalEvent.RequestEvent changed -> update(changed.request(), nodes);
      case JournalEvent.OperationsApplied applied when !consistency.waitsForWrites() -> {
        current = current.minus(applied.node());
        lastWrites = lastWrites.minus(applied.node());
        confirm(nodes.get(applied.node()), applied.after().asCounter());
      }
      case JournalEvent.NodeRemoved(var node) -> {
        current = current.minus(node);
        lastReads = lastReads.minus(node);
        lastWrites = lastWrites.minus(node);
      }
      case JournalEvent.NodeCrashed(var node) -> stoppedOrRestarted(node);
      case JournalEvent.NodeFailed(var node, _) -> stoppedOrRestarted(node);
      case JournalEvent.LinkFaultsChanged _, JournalEvent.TopologyChanged _ -> dropFinished();
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {}
    }
  }

  void stoppedOrRestarted(String node) {
    current = current.minus(node);
    dropFinished();
  }

  /// A result that was obtained under other conditions would mislead.
  private void dropFinished() {
    for (var request : current.values()) {
      current = request.isWaiting() ? current : current.minus(request.node());
    }
  }

  private void update(ClientRequest request, NodeFold nodes) {
    open = open.minus(request.id());
    current = replace(current, request);
    lastReads = replace(lastReads, request);
    lastWrites = replace(lastWrites, request);
    switch (request.status()) {
      case WAITING -> open = open.plus(request.id(), request);
      case CONFIRMED -> {
        if (!request.isRead()) {
          confirmed++;
          confirm(nodes.get(request.node()), request.state());
        }
      }
      case STALE -> staleReads++;
      case UNKNOWN -> unknown++;
      case FAILED -> failedReads += request.isRead() ? 1 : 0;
    }
  }

  private static PMap<String, ClientRequest> replace(
      PMap<String, ClientRequest> byNode, ClientRequest request) {
    var known = byNode.get(request.node());
    return known != null && known.id() == request.id()
        ? byNode.plus(request.node(), request)
        : byNode;
  }

  private void confirm(@Nullable NodeSnapshot writer, @Nullable CounterState state) {
    if (writer != null && state != null) {
      confirmedState = withWrite(writer.actor(), state);
    }
  }

  /// Adds only the writer's own entry, because its other entries may hold unconfirmed writes.
  private CounterState withWrite(ActorId writer, CounterState state) {
    return switch (state) {
      case PnCounter counter ->
          confirmedState.history().merge(PnCounter.of(writer, counter.tally(writer)));
      case VersionedCounter counter ->
          counter.version().compareTo(confirmedState.version()) > 0 ? counter : confirmedState;
      case CustomCounterState _ -> confirmedState; // it has no requests
    };
  }
}
