package hearsay.journal.fold;

import static java.util.stream.Collectors.toMap;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.BroadcastLedger;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationRequest;
import hearsay.journal.event.Requests;
import hearsay.journal.event.Step;
import hearsay.journal.sides.Reachability;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Environment;
import hearsay.journal.snapshot.GossipRounds;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.NodeActivityText;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.RecentUpdates;
import hearsay.journal.snapshot.RuleFaults;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;

/// A mutable builder that applies journal entries to a snapshot. Not thread-safe.
public final class ClusterFold {
  /// The maximum message delay in cluster time. A longer delay is simulated by slowing the clock.
  private static final long LONGEST_HOP_NANOS = 40_000_000L;

  private long position;
  private long atNanos;
  private Rule rule;
  private String topology;
  private long hopNanos;
  private double clockRate;
  private boolean isPaused;
  private NodeFold nodes;
  private LinkFold links;
  private InFlightFold flights;
  private EnvironmentFold environment;
  private OperationFold operations;
  private Reachability reachability;
  private @Nullable RequestFold requests;
  private @Nullable GossipFold gossip;
  private @Nullable RecentUpdates recent;

  private ClusterFold(ClusterSnapshot start) {
    position = start.position();
    atNanos = start.atNanos();
    rule = start.rule();
    topology = start.topology();
    hopNanos = start.hopNanos();
    clockRate = start.clockRate();
    isPaused = start.isPaused();
    nodes = new NodeFold(start.nodes());
    links = new LinkFold(start.links());
    flights = new InFlightFold(start.flights());
    environment = new EnvironmentFold(start.environment());
    operations = new OperationFold(start.operations());
    reachability = start.reachability();
    requests = start.trackedRequests() == null ? null : new RequestFold(start.requests());
    gossip = start.trackedRounds() == null ? null : new GossipFold(start.rounds());
    recent = start.trackedUpdates();
  }

  /// Returns a snapshot with the entry applied. Many entries are faster to apply at once.
  public static ClusterSnapshot apply(ClusterSnapshot start, JournalEntry entry) {
    return apply(start, List.of(entry));
  }

  /// Returns a snapshot whose position and time are just after `entry`, without applying its event.
  public static ClusterSnapshot skip(ClusterSnapshot start, JournalEntry entry) {
    var fold = new ClusterFold(start);
    fold.atNanos = entry.atNanos();
    fold.position = entry.position() + 1;
    return fold.snapshot();
  }

  public static ClusterSnapshot apply(ClusterSnapshot start, Iterable<JournalEntry> entries) {
    var fold = new ClusterFold(start);
    entries.forEach(fold::accept);
    return fold.snapshot();
  }

  private ClusterSnapshot snapshot() {
    return new ClusterSnapshot(
        position,
        atNanos,
        rule,
        topology,
        hopNanos,
        clockRate,
        isPaused,
        nodes.nodes(),
        links.links(),
        flights.flights(),
        environment.environment(),
        operations.ledger(),
        reachability,
        requests == null ? null : requests.requests(),
        gossip == null ? null : gossip.rounds(),
        recent);
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  private void accept(JournalEntry entry) {
    long beforeNanos = atNanos;
    atNanos = entry.atNanos();
    var groups = reachability.groups();
    if (rule.isOperationBased()) {
      operations.updateBroadcasts(entry.event(), snapshot());
    }
    dispatch(entry);
    if (requests != null) {
      requests.accept(entry.event(), nodes);
    }
    if (gossip != null) {
      gossip.accept(entry, nodes);
    }
    position = entry.position() + 1;
    if (flights.sweep(beforeNanos, atNanos)
        || (!rule.type().hasHistory() && groups != reachability.groups())) {
      updateLosses();
    }
  }

  private void dispatch(JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.ClusterStarted event -> clusterStarted(event);
      case JournalEvent.NodeStarted event -> nodeStarted(event);
      case JournalEvent.NodeCrashed event -> {
        nodes.crashed(event.node(), atNanos);
        nodeDown(event.node());
      }
      case JournalEvent.NodeFailed event -> {
        nodes.failed(event, atNanos);
        nodeDown(event.node());
      }
      case JournalEvent.DiskErased event -> {
        nodes.erased(event.node());
        updateLosses();
      }
      case JournalEvent.ClockChanged event -> nodes.clockChanged(event);
      case JournalEvent.NodeRemoved event -> nodeRemoved(event.node());
      case JournalEvent.OperationClicked event -> operationClicked(entry.position(), event);
      case JournalEvent.OperationsApplied event -> operationsApplied(event);
      case JournalEvent.OperationsRefused event -> operationsRefused(event);
      case JournalEvent.FrameSent event -> frameSent(event);
      case JournalEvent.FrameUnsent event -> links.unsent(event.link(), event.reason());
      case JournalEvent.FrameHeld event -> frameHeld(event);
      case JournalEvent.FrameDelivered event -> frameDelivered(event);
      case JournalEvent.FrameLost event -> frameLost(event);
      case JournalEvent.PeerChanged event -> peerChanged(event);
      case JournalEvent.RoundStarted event ->
          nodes.roundStarted(event.node(), atNanos, event.nextRoundAtNanos());
      case JournalEvent.RoundRescheduled event ->
          nodes.roundRescheduled(event.node(), event.nextRoundAtNanos());
      case JournalEvent.TreeChanged event -> links.treeChanged(event);
      case JournalEvent.StateFilled event ->
          nodes.setActivity(event.node(), Detail.of("card.full"), atNanos);
      case JournalEvent.ActorRenewed event -> actorRenewed(event);
      case JournalEvent.TopologyChanged event -> topologyChanged(event);
      case JournalEvent.LinkFaultsChanged event -> linkFaultsChanged(event);
      case JournalEvent.SocketOpened event -> links.opened(event, atNanos);
      case JournalEvent.SocketClosed event -> links.closed(event.link(), event.connection());
      case JournalEvent.Paused _ -> isPaused = true;
      case JournalEvent.Resumed _ -> isPaused = false;
      case JournalEvent.PaceChanged event -> paceChanged(event);
      case JournalEvent.BytesRejected event ->
          nodes.setActivity(
              event.node(),
              Detail.of(event.isTlsFailure() ? "card.refused.connection" : "card.refused.bytes"),
              atNanos);
      case JournalEvent.LogRecovered event -> nodes.recovered(event, atNanos);
      case JournalEvent.LogAppended event -> nodes.logged(event, atNanos);
      case JournalEvent.Continued event -> continued(event);
      case JournalEvent.Forked event -> forked(event);
      case JournalEvent.ConsistencyChanged _, JournalEvent.RequestEvent _ -> trackRequests();
      case JournalEvent.RoundEvent _ ->
          gossip = gossip == null ? new GossipFold(GossipRounds.NONE) : gossip;
      case JournalEvent.AmnesiaChanged event -> environment.amnesiaChanged(event.isOn());
      case JournalEvent.DeliveryChanged event -> deliveryChanged(event.isManual());
      case JournalEvent.Stepped event -> stepped(event.step());
      case JournalEvent.Moved _, JournalEvent.EventNamed _ -> {}
      case JournalEvent.SidesNamed event -> environment.sidesNamed(event, nodes.nodes().keySet());
      case JournalEvent.DiscoveryStarted event -> environment.discoveryStarted(event);
      case JournalEvent.DiscoveryStopped _ -> environment.discoveryStopped();
      case JournalEvent.DiscoveryContacted event ->
          environment.contacted(event, nodes.get(event.node()), atNanos);
      case JournalEvent.DiscoveryListed event -> environment.listed(event, nodes.listed(event));
      case JournalEvent.OperationsInDoubt event -> operationsInDoubt(event);
      case JournalEvent.Warned event -> nodes.setActivity(event.node(), event.text(), atNanos);
      case JournalEvent.RuleFailed event -> environment.ruleFailed(event);
    }
  }

  /// A split that has got its names from a rename has no [JournalEvent.SidesNamed] before it.
  private void stepped(Step step) {
    reachability = reachability.after(step);
    if (step instanceof Step.Split split && split.names() != null) {
      environment.sidesNamed(JournalEvent.SidesNamed.of(split), nodes.nodes().keySet());
    }
  }

  private void clusterStarted(JournalEvent.ClusterStarted event) {
    rule = event.rule();
    topology = event.topology();
    hopNanos = event.hopNanos();
    clockRate = hopNanos <= LONGEST_HOP_NANOS ? 1 : (double) LONGEST_HOP_NANOS / hopNanos;
    isPaused = false;
    nodes = new NodeFold(HashTreePMap.empty());
    links = new LinkFold(HashTreePMap.empty());
    flights = new InFlightFold(HashTreePMap.empty());
    environment = new EnvironmentFold(Environment.of(event));
    operations =
        new OperationFold(
            switch (rule.type()) {
              case PN, VERSIONED ->
                  rule.isOperationBased()
                      ? OperationLedger.EMPTY.withBroadcasts(BroadcastLedger.EMPTY)
                      : OperationLedger.EMPTY;
              case CART, CUSTOM_COUNTER -> OperationLedger.EMPTY.withCart(CartLedger.EMPTY);
            });
    reachability = Reachability.EMPTY;
    requests = null;
    gossip = null;
    recent = null;
  }

  private void continued(JournalEvent.Continued event) {
    event.addresses().forEach(nodes::moved);
    event.addresses().keySet().forEach(operations::dropPending);
    links.disconnected();
    environment.continued(event.gossip());
  }

  private void forked(JournalEvent.Forked event) {
    operations = new OperationFold(event.operations().forked());
    operations.updateCart(cart -> cart.forked(event.fromNanos() / ClusterSnapshot.NANOS_PER_MILLI));
    requests = event.requests() == null ? null : new RequestFold(event.requests());
  }

  /// Records that a correct node clock has reached `millis`.
  private void advanceClock(long millis) {
    long epochMillis = millis - atNanos / ClusterSnapshot.NANOS_PER_MILLI;
    operations.updateCart(cart -> cart.withEpochAtLeast(epochMillis));
  }

  /// Starts tracking on first use, so that a run without reads or quorums does not pay for it.
  private void trackRequests() {
    if (requests == null) {
      requests = new RequestFold(Requests.startingFrom(snapshot().confirmedState()));
    }
  }

  private void nodeStarted(JournalEvent.NodeStarted event) {
    var lost = operations.ledger().lineages().lostOf(event.node());
    if (event.isLocal() && nodes.nodes().isEmpty()) {
      operations.acknowledgeInitialState(event.state());
    } else if (bug() == InjectedBug.AMNESIA) {
      operations.restartedWithAmnesia(event, snapshot());
    }
    if (requests != null && nodes.isDown(event.node())) {
      requests.stoppedOrRestarted(event.node());
    }
    if (event.isLocal() && nodes.get(event.node()) == null) {
      environment.added(event.node());
    }
    nodes.started(event, environment.environment(), lost, atNanos);
    if (!event.isLocal()) {
      return;
    }
    operations.started(event, bug());
    if (reachability.contains(event.node())) {
      reachability = reachability.withRunning(event.node(), true);
    } else if (!links.links().isEmpty() || nodes.nodes().size() == 1) {
      regroup(); // the initial nodes are grouped once, when the topology arrives
    }
    updateLosses();
  }

  private void nodeDown(String node) {
    environment.crashed(node, atNanos);
    links.clearTrees(node);
    reachability = reachability.withRunning(node, false);
    updateLosses();
  }

  private void nodeRemoved(String node) {
    environment.removed(node, ClusterSnapshot.displayName(nodes.nodes(), node), position);
    nodes.removed(node);
    links.removed(node);
    flights.removed(node);
    operations.removed(node);
    if (reachability.contains(node)) {
      regroup();
    }
    updateLosses();
  }

  private void peerChanged(JournalEvent.PeerChanged event) {
    operations.markSettled();
    nodes.peerChanged(event.node(), event.peer(), event.state());
  }

  private void operationClicked(long clickPosition, JournalEvent.OperationClicked event) {
    operations.markSettled();
    operations.requested(
        new OperationRequest(clickPosition, event.node(), event.operation(), event.batch(), null));
    nodes.setActivity(event.node(), NodeActivityText.clicked(event.operation()), atNanos);
  }

  private void operationsApplied(JournalEvent.OperationsApplied event) {
    var node = nodes.get(event.node());
    if (node == null || nodes.applyTraced(event, atNanos)) {
      return;
    }
    operations.markSettled();
    addRecent(node.actor(), event.after().history());
    boolean wasClicked = operations.hasPendingRequest(event.node());
    operations.applied(event, node.actor(), atNanos);
    nodes.changed(event.node(), event.after());
    environment.stateChanged(event.node());
    var update = event.update();
    if (update != null) {
      operations.updateCart(cart ->
          cart.with(new CartLedger.Entry(update, event.before().history()), this::histories));
      advanceClock(update.timeMillis() - node.clockOffsetMillis());
    } else if (!wasClicked) {
      var counted = new Tally(event.increments(), event.decrements());
      nodes.setActivity(event.node(), NodeActivityText.counted(counted), atNanos);
    }
    if (bug() == InjectedBug.CLOCK) {
      nodes.wrote(node, atNanos);
    }
    if (!rule.type().hasHistory()
        || bug() != InjectedBug.NONE
        || operations.isHidden(node.actor(), event.after(), nodes)) {
      updateLosses();
    }
  }

  /// Notes an update, before any node's state has it.
  private void addRecent(ActorId author, PnCounter after) {
    var all = nodes.nodes();
    // Taking a snapshot is slow, and while the states differ, the answer is known.
    if (recent == null || NodeSnapshot.areAgreed(all.values())) {
      var now = snapshot();
      recent = now.recentUpdates().endedIfAgreed(now);
    }
    recent = recent.with(author.name(), PnCounter.of(author, after.tally(author)), all.keySet());
  }

  /// The updates of an external node become known when they arrive.
  private void addRecent(JournalEvent.FrameDelivered arrival) {
    var after = arrival.after().history();
    var known = arrival.before().history().merge(snapshot().recentUpdates().all());
    after.deltaSince(known).forEach((author, _) -> addRecent(author, after));
  }

  private Stream<PnCounter> histories() {
    return Stream.concat(
        nodes.nodes().values().stream().map(node -> node.state().history()),
        flights.flights().values().stream().map(flight -> PnOperations.carried(flight.message())));
  }

  private void operationsRefused(JournalEvent.OperationsRefused event) {
    operations.failed(event.node(), event.increments(), event.decrements());
    nodes.setActivity(event.node(), NodeActivityText.refused(event.reason()), atNanos);
  }

  private void operationsInDoubt(JournalEvent.OperationsInDoubt event) {
    operations.failed(event.node(), event.increments(), event.decrements());
    var asked = new Tally(event.increments(), event.decrements());
    nodes.setActivity(event.node(), NodeActivityText.inDoubt(asked, event.reason()), atNanos);
  }

  private void frameSent(JournalEvent.FrameSent event) {
    operations.markSettled();
    links.update(event.link(), old -> old.sent(event.frame().connection(), event.bytes()));
    if (event.message() instanceof Message.Delta(var delta)) {
      links.pushed(event.link(), delta);
    }
    var from = event.link().from();
    if (nodes.isUnobserved(from)) {
      nodes.inferState(from, event.message());
      if (nodes.isAnyLost()) {
        updateLosses();
      }
    } else if (bug() == InjectedBug.CLOCK) {
      nodes.updateTimestamp(from, event.message(), true);
    }
    var lineage = operations.sent(event.link(), event.message(), nodes);
    long due = atNanos + Math.min(hopNanos, LONGEST_HOP_NANOS);
    flights.sent(
        new InFlightMessage(
            event.frame(),
            event.link(),
            event.message(),
            position,
            atNanos,
            due,
            nodes.isUnobserved(event.link().to()) || event.isOutcomeUnknown(),
            lineage,
            operations.causalPast(from, rule),
            null));
  }

  private void frameHeld(JournalEvent.FrameHeld event) {
    if (flights.held(event)) {
      links.update(event.link(), LinkSnapshot::duplicated);
    }
  }

  private InjectedBug bug() {
    return environment.environment().bug();
  }

  private void frameDelivered(JournalEvent.FrameDelivered event) {
    var flight = flights.ended(event.frame());
    var to = event.link().to();
    boolean changedState = event.reception() == Reception.CHANGED;
    var isUseful = changedState || event.reception() == Reception.BUFFERED;
    links.delivered(event.link(), isUseful, flight, atNanos, clockRate);
    switch (event.after()) {
      case VersionedCounter after ->
          operations.delivered(
              event.link(), nodes.isUnobserved(event.link().from()), flight, changedState, after);
      case PnCounter _, WholeState _ -> {} // the state itself tells what the node has seen
    }
    if (changedState) {
      if (nodes.isExternal(event.link().from())) {
        addRecent(event);
      }
      nodes.changed(to, event.after(), NodeActivityText.received(event.link().from()), atNanos);
      environment.stateChanged(to);
    } else if (event.reception() == Reception.BUFFERED) {
      nodes.setActivity(to, Detail.of("card.buffered", event.link().from()), atNanos);
    } else if (event.reception() == Reception.REFUSED && !event.reason().hasKey("version.old")) {
      // An older version is routine, and reporting it would hide a tie.
      var refused = flight == null ? null : flight.message();
      nodes.setActivity(to, NodeActivityText.frameRefused(event.link().from(), refused), atNanos);
      if (rule.isCustom() && refused != null) {
        mergeRefused(event, PnOperations.carried(refused));
      }
    }
    if (bug() == InjectedBug.CLOCK && flight != null) {
      nodes.updateTimestamp(to, flight.message(), false);
    }
    if (mayChangeLosses(event, changedState)) {
      updateLosses();
    }
  }

  private void mergeRefused(JournalEvent.FrameDelivered event, PnCounter offered) {
    if (!event.after().history().covers(offered)) {
      environment.mergeRefused(event.link().to(), new RuleFaults.Refusal(offered, event.reason()));
    }
  }

  private boolean mayChangeLosses(JournalEvent.FrameDelivered event, boolean changedState) {
    if (!rule.type().hasHistory()) {
      return changedState
          || operations.isAnyOnlyInFlight()
          || environment.environment().manualSince() != null;
    }
    return bug() == InjectedBug.NONE
        ? changedState && nodes.mayChangeLosses(event)
        : changedState || flights.flights().isEmpty();
  }

  private void frameLost(JournalEvent.FrameLost event) {
    links.update(event.link(), old -> old.lost(event.reason(), /* wasSent= */ true));
    var flight = flights.ended(event.frame());
    if (gossip != null && flight != null) {
      gossip.lost(flight);
    }
    var sender = nodes.get(event.link().from());
    var mayBeLastCopy =
        sender == null
            || sender.isDown()
            || rule.isOperationBased()
            || (flight != null && flight.hasUpdatesFor(sender));
    if (operations.isAnyOnlyInFlight() || (rule.type().hasHistory() && mayBeLastCopy)) {
      updateLosses();
    }
  }

  private void actorRenewed(JournalEvent.ActorRenewed event) {
    operations.renamed(event);
    nodes.renewed(event, atNanos);
  }

  private void topologyChanged(JournalEvent.TopologyChanged event) {
    topology = event.topology();
    links.rewired(event.links(), nodes::isExternalLink);
    regroup();
    if (environment.rewired(event.links())) {
      updateLosses(); // equal states will meet
    }
  }

  private void linkFaultsChanged(JournalEvent.LinkFaultsChanged event) {
    if (nodes.isExternalLink(event.link())) {
      links.attached(event.link());
    }
    links.update(event.link(), old -> old.withFaults(event.faults()));
    var link = links.get(event.link());
    if (link != null) {
      reachability = reachability.withLink(event.link(), link.isPassable());
      if (bug() != InjectedBug.NONE || nodes.isDown(event.link().from())) {
        updateLosses(); // a message on this link may have the only copy of an update
      }
    }
  }

  private void paceChanged(JournalEvent.PaceChanged event) {
    hopNanos = event.hopNanos();
    clockRate = event.clockRate();
  }

  private void regroup() {
    var running =
        nodes.localNodes().stream().collect(toMap(NodeSnapshot::name, NodeSnapshot::isRunning));
    reachability = reachability.rebuilt(running, links.links(), LinkSnapshot::isPassable);
  }

  private void deliveryChanged(boolean isManual) {
    environment.setManualSince(isManual ? position + 1 : null);
    if (!isManual) {
      updateLosses(); // equal states will meet
    }
  }

  private void updateLosses() {
    switch (rule.type()) {
      case PN, CART, CUSTOM_COUNTER ->
          nodes.lost(PnOperations.byNode(PnOperations.lost(snapshot())));
      case VERSIONED ->
          operations.updateLosses(
              nodes, flights.flights().values(), environment.environment(), reachability.groups());
    }
  }
}
