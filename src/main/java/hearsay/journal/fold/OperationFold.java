package hearsay.journal.fold;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.Acknowledgement;
import hearsay.journal.event.CartLedger;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Lineage;
import hearsay.journal.event.Link;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationRequest;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Environment;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.PnOperations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The part of [ClusterFold] that updates the [OperationLedger].
final class OperationFold {
  /// The ledger as of the last [#ledger()] call, without the changes buffered since then.
  private OperationLedger ledger;

  /// A working copy of the ledger's recent requests, or null if nothing is buffered.
  private @Nullable List<OperationRequest> requests;

  private final Map<ActorId, Tally> counted = new HashMap<>();
  private final List<Acknowledgement> recent = new ArrayList<>();

  OperationFold(OperationLedger ledger) {
    this.ledger = ledger;
  }

  OperationLedger ledger() {
    if (requests != null) {
      ledger = ledger.with(requests, recent);
      counted.forEach((actor, more) -> ledger = ledger.acknowledging(actor, more));
      requests = null;
      counted.clear();
      recent.clear();
    }
    return ledger;
  }

  private List<OperationRequest> requests() {
    if (requests == null) {
      requests = new ArrayList<>(ledger.recentRequests());
    }
    return requests;
  }

  /// Marks a restarted node's own recovered operations as acknowledged. This step is skipped if the
  /// merge-by-addition bug is injected, because that bug can inflate the recovered totals.
  void started(JournalEvent.NodeStarted event, InjectedBug bug) {
    switch (event.state()) {
      case PnCounter state -> {
        var own = state.tally(event.actor());
        var known = ledger().acknowledged().getOrDefault(event.actor(), Tally.ZERO);
        if (!known.covers(own) && bug != InjectedBug.ADDITION) {
          ledger = ledger.acknowledging(event.actor(), PnOperations.minus(own, known));
        }
      }
      case WholeState _ -> {} // it starts empty or in a fork, and has no log
      case VersionedCounter state -> {
        var lineages = ledger.lineages();
        var unseen = lineages.unreported(event.node(), state);
        ledger = ledger().withLineages(lineages.started(event.node(), state));
        if (!unseen.equals(Tally.ZERO)) {
          ledger = ledger.acknowledging(event.actor(), unseen);
        }
      }
    }
    ledger = ledger().withoutPending(event.node());
  }

  /// Handles a restart while the amnesia bug is injected. Operations that were never replicated
  /// would have been lost even without the bug. They are moved to a dummy replica ID so that their
  /// loss is not attributed to amnesia.
  void restartedWithAmnesia(JournalEvent.NodeStarted event, ClusterSnapshot before) {
    var actor = event.actor();
    var down = before.nodes().get(event.node());
    if (down != null && down.actor().equals(actor)) {
      var known = PnOperations.stored(before).merge(PnOperations.inFlight(before));
      var died = PnOperations.minus(down.state().history().tally(actor), known.tally(actor));
      ledger = ledger().renamed(actor, new ActorId(actor.name(), ~actor.incarnation()), died);
    }
  }

  /// Treats the first node's initial state as acknowledged, unless the cluster is a fork.
  void acknowledgeInitialState(ReplicaState state) {
    if (!ledger.isSettling() && ledger().acknowledged().isEmpty()) {
      state.history().forEach((actor, tally) -> ledger = ledger.acknowledging(actor, tally));
    }
  }

  /// Changes the cart's ledger. Does nothing for a built-in counter.
  void updateCart(UnaryOperator<CartLedger> change) {
    var cart = ledger.cart();
    if (cart != null) {
      ledger = ledger.withCart(change.apply(cart));
    }
  }

  /// Applies an event to the ledger of an operation-based counter, before the other parts do.
  void updateBroadcasts(JournalEvent event, ClusterSnapshot before) {
    var broadcasts = ledger.broadcasts();
    if (broadcasts != null) {
      ledger = ledger.withBroadcasts(new BroadcastFold(broadcasts, before).after(event));
    }
  }

  void removed(String node) {
    ledger = ledger.withLineages(ledger.lineages().removed(node));
  }

  void requested(OperationRequest request) {
    var present = requests();
    present.add(request);
    if (present.size() > OperationLedger.MAX_REQUESTS) {
      present.removeFirst();
    }
  }

  /// Forgets the updates that a node was asked for and will never apply.
  void dropPending(String node) {
    ledger = ledger().withoutPending(node);
  }

  boolean hasPendingRequest(String node) {
    for (var request : requests()) {
      if (request.applied() == null && request.node().equals(node)) {
        return true;
      }
    }
    return false;
  }

  void applied(JournalEvent.OperationsApplied event, ActorId actor, long atNanos) {
    var node = event.node();
    var causalPast = OperationSet.EMPTY;
    var numbers = OperationSet.EMPTY;
    var before = Tally.ZERO;
    var total = Tally.ZERO;
    int firstNumber = ledger.lineages().next();
    switch (event.after()) {
      case PnCounter _, WholeState _ -> {
        before = event.before().history().tally(actor);
        total = event.after().history().tally(actor);
      }
      case VersionedCounter after -> {
        var lineages = ledger.lineages();
        causalPast = lineages.causalPastOf(node);
        var operated = lineages.applied(node, event.increments(), event.decrements(), after);
        numbers = OperationSet.range(firstNumber, operated.next());
        ledger = ledger.withLineages(operated);
      }
    }
    markApplied(
        event, new OperationRequest.Application(actor, event.before(), total, numbers, causalPast));
    counted.merge(actor, new Tally(event.increments(), event.decrements()), PnOperations::plus);
    recent.add(
        new Acknowledgement(actor, before, total, firstNumber, ledger.lineages().next(), atNanos));
  }

  /// Whether `state` lacks some of the replica's acknowledged operations and no peer can restore
  /// them. This happens when a node restarts from an outdated log, and its new operations produce
  /// totals that it had already reached before.
  boolean isHidden(ActorId actor, ReplicaState state, NodeFold nodes) {
    var own = state.history().tally(actor);
    var known = ledger.acknowledged().getOrDefault(actor, Tally.ZERO);
    return !own.covers(PnOperations.plus(known, counted.getOrDefault(actor, Tally.ZERO)))
        && own.covers(PnOperations.join(nodes.nodes().values()).tally(actor));
  }

  private void markApplied(
      JournalEvent.OperationsApplied event, OperationRequest.Application application) {
    long incrementsLeft = event.increments();
    long decrementsLeft = event.decrements();
    for (var each = requests().listIterator(); each.hasNext(); ) {
      var request = each.next();
      if (request.isPendingAmong(event.node(), incrementsLeft, decrementsLeft)) {
        each.set(request.withApplied(application));
        incrementsLeft -= request.operation().tally().increments();
        decrementsLeft -= request.operation().tally().decrements();
      }
    }
  }

  void markSettled() {
    ledger = ledger.settled();
  }

  /// Drops requests that were refused or whose outcome is unknown. If the node later recovers their
  /// operations in a restart, [#started] counts them.
  void failed(String node, long increments, long decrements) {
    ledger = ledger().withRefused(node, increments, decrements);
  }

  void renamed(JournalEvent.ActorRenewed event) {
    ledger = ledger().renamed(event.before(), event.after(), event.moved());
  }

  /// Returns the `Lineage` of the state that a sent message carries. A message to an external node
  /// is assumed to arrive.
  Lineage sent(Link link, Message message, NodeFold nodes) {
    var state = LostUpdates.carried(message);
    if (state == null) {
      return Lineage.EMPTY;
    }
    var lineages = ledger.lineages();
    if (nodes.isExternal(link.from())) {
      lineages = lineages.reportedByExternal(link.from(), state);
      ledger = ledger.withLineages(lineages);
      return lineages.estimateExternal(link.from(), state);
    }
    var lineage = lineages.sent(link.from(), state);
    if (nodes.isExternal(link.to())) {
      var causalPast = lineages.causalPastOf(link.from());
      ledger = ledger.withLineages(lineages.sentToExternal(link.to(), lineage, state, causalPast));
    }
    return lineage;
  }

  OperationSet causalPast(String node, Rule rule) {
    return rule.type().hasHistory() ? OperationSet.EMPTY : ledger.lineages().causalPastOf(node);
  }

  /// Updates the lineage and causal past of a versioned counter that received a message.
  void delivered(
      Link link,
      boolean isFromExternal,
      @Nullable InFlightMessage flight,
      boolean changedState,
      VersionedCounter after) {
    var node = link.to();
    var lineages = ledger.lineages();
    if (changedState) {
      var lineage = flight == null ? lineages.sent(link.from(), after) : flight.lineage();
      lineages = lineages.adopted(node, lineage, after);
      lineages = isFromExternal ? lineages.withExternal() : lineages;
    }
    if (flight != null) {
      var carried = lineages.resolve(flight.lineage()).operations();
      lineages = lineages.observed(node, flight.causalPast().union(carried));
    }
    ledger = ledger.withLineages(lineages);
  }

  boolean isAnyOnlyInFlight() {
    return !ledger.lineages().onlyInFlight().isEmpty();
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  void updateLosses(
      NodeFold nodes,
      Collection<InFlightMessage> flights,
      Environment environment,
      List<Group> groups) {
    if (ledger.isSettling()) {
      return;
    }
    var old = ledger.lineages();
    var reviewed = LostUpdates.recompute(old, nodes.nodes().values(), flights, environment, groups);
    if (reviewed == old) {
      return;
    }
    ledger = ledger.withLineages(reviewed);
    if (!reviewed.lost().equals(old.lost())) {
      reviewed.byOrigin().keySet().forEach(node -> nodes.lost(node, reviewed.lostOf(node)));
    }
  }
}
