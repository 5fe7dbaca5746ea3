package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Lineage;
import hearsay.journal.event.Lineages;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationRequest;
import hearsay.journal.event.OperationSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Tells which updates a node, a state or a message has, under every rule.
///
/// An update is what a node applies in one step: `+10` counts once, and so do several clicks that a
/// node applied together. Only a versioned counter applies `+10` as ten updates. Where the snapshot
/// no longer has the facts for an answer, the answer is empty.
public record Knowledge(ClusterSnapshot snapshot) {
  /// Returns the updates that a node's state includes, each of them once.
  public UpdateSet applied(NodeSnapshot node) {
    return snapshot
        .broadcasts()
        .map(it -> it.applied(List.of(node)))
        .orElseGet(() -> new UpdateSet(node.state().history(), lineages().heldBy(node.name())));
  }

  /// Returns the updates that at least one of the nodes has applied.
  public UpdateSet applied(List<NodeSnapshot> nodes) {
    return snapshot
        .broadcasts()
        .map(it -> it.applied(nodes))
        .orElseGet(() -> new UpdateSet(PnOperations.join(nodes), snapshot.lineageOf(nodes)));
  }

  public UpdateSet carried(InFlightMessage flight) {
    return snapshot
        .broadcasts()
        .map(it -> UpdateSet.of(it.ledger().numbers(flight.message().operations().stream())))
        .orElseGet(() ->
            new UpdateSet(
                PnOperations.carried(flight.message()),
                lineages().resolve(flight.lineage()).operations()));
  }

  /// Returns the author of an update that a message brings to the state `held`, a recent one if
  /// there is any. For a versioned counter, that is the author of the state's last update.
  public Optional<String> author(InFlightMessage flight, ReplicaState held) {
    if (!snapshot.rule().type().hasHistory()) {
      return lastAuthor(sentIn(flight));
    }
    var news = PnOperations.carried(flight.message()).deltaSince(held.history());
    var recent = news.deltaSince(snapshot.recentUpdates().agreed());
    return Stream.of(recent, news)
        .filter(it -> !it.isEmpty())
        .map(it -> it.actorAt(0).name())
        .findFirst()
        .or(() -> flight.message().operations().stream().map(it -> it.author().name()).findFirst());
  }

  /// Returns the author of the last update that a versioned counter gives up for a message's state.
  public Optional<String> replacedAuthor(InFlightMessage flight, ReplicaState held) {
    return switch (held) {
      case VersionedCounter own ->
          lastAuthor(lineages().firstHeldBy(flight.link().to(), own).minus(sentIn(flight)));
      case PnCounter _, WholeState _ -> Optional.empty();
    };
  }

  /// Unlike a flight's lineage, this still tells tied states apart after they have met.
  private OperationSet sentIn(InFlightMessage flight) {
    var state = LostUpdates.carried(flight.message());
    return state == null ? OperationSet.EMPTY : lineages().firstHeldBy(flight.link().from(), state);
  }

  private Optional<String> lastAuthor(OperationSet updates) {
    return lineages().byOrigin().entrySet().stream()
        .filter(it -> !updates.isEmpty() && it.getValue().contains(updates.last()))
        .map(Map.Entry::getKey)
        .findAny();
  }

  public UpdateSet acknowledged() {
    return snapshot.rule().type().hasHistory()
        ? UpdateSet.of(PnOperations.of(snapshot.operations().acknowledged()))
        : UpdateSet.of(lineages().acknowledged());
  }

  /// Sums the updates in `wanted` that are not in `known`, by the node that made them.
  public Map<String, Tally> missing(UpdateSet known, UpdateSet wanted) {
    return snapshot.rule().type().hasHistory()
        ? PnOperations.byNode(PnOperations.missing(known.totals(), wanted.totals()))
        : lineages().countByOrigin(wanted.numbers().minus(known.numbers()));
  }

  /// Counts the updates in `wanted` that are not in `known`, if the snapshot has them all.
  public OptionalInt countMissing(UpdateSet known, UpdateSet wanted) {
    var numbers = wanted.numbers().minus(known.numbers());
    if (!numbers.isEmpty()) {
      return OptionalInt.of(numbers.size());
    }
    int count = 0;
    var reached = known.totals();
    for (var update : snapshot.operations().recent()) {
      if (update.isFirstBeyond(reached.tally(update.actor()))
          && wanted.totals().tally(update.actor()).covers(update.after())) {
        reached = reached.merge(PnCounter.of(update.actor(), update.after()));
        count++;
      }
    }
    return count > 0 && reached.covers(wanted.totals())
        ? OptionalInt.of(count)
        : OptionalInt.empty();
  }

  /// Returns the updates with what their authors had seen, oldest first. Of a versioned counter's,
  /// only the [recent requests][OperationLedger#recentRequests] are known.
  ///
  /// @param history the events before the snapshot, oldest first. States with a history need them,
  ///   because no ledger keeps every earlier state.
  public Stream<KnownUpdate> updates(List<JournalEvent> history) {
    var broadcasts = snapshot.broadcasts();
    if (broadcasts.isPresent()) {
      return KnownUpdate.allOf(broadcasts.get().ledger());
    } else if (!snapshot.rule().type().hasHistory()) {
      return snapshot.operations().recentRequests().stream().flatMap(Knowledge::numbered);
    }
    return history.stream()
        .filter(JournalEvent.OperationsApplied.class::isInstance)
        .map(event -> KnownUpdate.of((JournalEvent.OperationsApplied) event));
  }

  private static Stream<KnownUpdate> numbered(OperationRequest request) {
    return Stream.ofNullable(request.applied())
        .map(it ->
            new KnownUpdate(
                request.node(),
                request.operation().tally(),
                UpdateSet.of(it.numbers()),
                UpdateSet.of(it.causalPast())));
  }

  /// Counts the updates that a node has applied. An operation that it applied twice counts twice,
  /// as in the vector on its card.
  ///
  /// For an event, pass the node of the snapshot just after the event. A call takes at most one
  /// pass over the snapshot's recent acknowledgements.
  public Optional<UpdateCounts> version(NodeSnapshot node) {
    if (node.isExternal() || node.isTraced()) {
      return Optional.empty();
    }
    return snapshot
        .broadcasts()
        .map(it -> UpdateCounts.of(it.buffer(node).vector()))
        .or(() -> version(node.name(), node.state()));
  }

  /// Counts the updates in a message, or returns an operation's own vector. The result is empty for
  /// a message that carries no state, such as a digest, or several operations.
  ///
  /// The snapshot must be the one just before or just after the message was sent.
  public Optional<UpdateCounts> version(String sender, Message message) {
    if (snapshot.node(sender).filter(NodeSnapshot::isTraced).isPresent()) {
      return Optional.empty();
    }
    return switch (message) {
      case Message.Pull(var state) -> version(sender, state);
      case Message.Push(var state) -> version(sender, state);
      case Message.Whole whole -> version(sender, whole.state());
      case Message.Delta _, Message.State _, Message.Request _ ->
          count(PnOperations.carried(message));
      case Message.Quorum quorum ->
          quorum.entries().isEmpty() ? Optional.empty() : count(quorum.entries());
      case Message.OfOperations operations ->
          operations.vectors().size() == 1
              ? Optional.of(UpdateCounts.of(operations.vectors().getFirst()))
              : Optional.empty();
      case Message.Digest _,
          Message.DigestAck _,
          Message.Prune _,
          Message.Graft _,
          Message.OfRounds _ ->
          Optional.empty();
    };
  }

  private Optional<UpdateCounts> version(String node, ReplicaState state) {
    return switch (state) {
      case WholeState whole -> Optional.of(UpdateCounts.of(whole.updates()));
      case PnCounter totals -> count(totals);
      case VersionedCounter counter -> count(lineages().sent(node, counter));
    };
  }

  /// Counts the acknowledgements that lead from zero to the totals, if they do so without a gap.
  private Optional<UpdateCounts> count(PnCounter totals) {
    if (snapshot.environment().bug() == InjectedBug.ADDITION) {
      return Optional.empty(); // inflated totals would pass for later updates
    }
    var reached = new HashMap<ActorId, Tally>();
    var counts = new HashMap<String, Long>();
    for (var update : snapshot.operations().recent()) {
      if (totals.tally(update.actor()).covers(update.after())) {
        if (!update.before().equals(reached.getOrDefault(update.actor(), Tally.ZERO))) {
          return Optional.empty();
        }
        reached.put(update.actor(), update.after());
        counts.merge(update.actor().name(), 1L, Long::sum);
      }
    }
    return PnOperations.of(reached).equals(totals)
        ? Optional.of(new UpdateCounts(counts))
        : Optional.empty();
  }

  /// Counts the acknowledgements that make up a versioned counter's lineage, if they are all known.
  private Optional<UpdateCounts> count(Lineage lineage) {
    if (lineage.origin() != null || lineages().hasExternal() || lineages().untracked() > 0) {
      return Optional.empty();
    }
    int numbers = 0;
    var counts = new HashMap<String, Long>();
    for (var update : snapshot.operations().recent()) {
      if (lineage.operations().contains(update.firstNumber())) {
        numbers += update.endNumber() - update.firstNumber();
        counts.merge(update.actor().name(), 1L, Long::sum);
      }
    }
    return numbers == lineage.operations().size()
        ? Optional.of(new UpdateCounts(counts))
        : Optional.empty();
  }

  private Lineages lineages() {
    return snapshot.operations().lineages();
  }
}
