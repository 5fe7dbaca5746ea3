package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.Lineage;
import java.util.HashMap;
import java.util.Optional;

/// Tells which updates a node, a state or a message has, under every rule.
///
/// An update is what a node applies in one step, and what the diagram draws as one event: `+10`
/// counts once, and so do several clicks that a node applied together. Where the snapshot no longer
/// has the facts for an answer, the answer is empty.
public record Knowledge(ClusterSnapshot snapshot) {
  /// Counts the updates that a node has applied. An operation that it applied twice counts twice,
  /// as in the vector on its card.
  ///
  /// For an event, pass the node of the snapshot just after the event. An arrival that releases
  /// buffered operations is one journal entry; step back through it with [UpdateCounts#without]. A
  /// call takes at most one pass over the snapshot's recent acknowledgements.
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
      case Message.Digest _, Message.DigestAck _, Message.Prune _, Message.Graft _ ->
          Optional.empty();
    };
  }

  private Optional<UpdateCounts> version(String node, ReplicaState state) {
    return switch (state) {
      case WholeState whole -> Optional.of(UpdateCounts.of(whole.updates()));
      case PnCounter totals -> count(totals);
      case VersionedCounter counter -> count(snapshot.operations().lineages().sent(node, counter));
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
    var lineages = snapshot.operations().lineages();
    if (lineage.origin() != null || lineages.hasExternal() || lineages.untracked() > 0) {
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
}
