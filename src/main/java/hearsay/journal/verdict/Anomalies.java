package hearsay.journal.verdict;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.KnownUpdate;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.snapshot.UpdateSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The definition of each anomaly, for lessons, the message bar and the command line. A node that
/// merely has not received an update yet shows none of them.
///
/// A `history` is the events that led to the snapshot, oldest first.
public final class Anomalies {
  private Anomalies() {}

  /// A node has applied `effect`, but not the `causes`, which its author had seen.
  public record EffectBeforeCause(KnownUpdate effect, UpdateSet causes) {}

  /// The `later` read began after the `earlier` one had ended, but returned an older value.
  public record NewThenOld(ClientRequest earlier, ClientRequest later) {}

  /// Returns a node's effects before their causes, oldest first. A versioned counter has none: it
  /// is replaced whole, so a cause that it lacks is a lost update.
  public static Stream<EffectBeforeCause> effectsBeforeCauses(
      ClusterSnapshot snapshot, NodeSnapshot node, List<JournalEvent> history) {
    var knowledge = snapshot.knowledge();
    return snapshot.rule().type().hasHistory()
        ? effectsBeforeCauses(knowledge.applied(node), knowledge.updates(history))
        : Stream.empty();
  }

  public static Stream<EffectBeforeCause> effectsBeforeCauses(
      UpdateSet applied, Stream<KnownUpdate> updates) {
    return updates
        .filter(it -> applied.containsAll(it.itself()) && !applied.containsAll(it.seen()))
        .map(it -> new EffectBeforeCause(it, it.seen().beyond(applied)));
  }

  /// Returns each read that went back in time, with the last read before it that was newer.
  public static List<NewThenOld> newThenOld(List<JournalEvent> history) {
    var found = new ArrayList<NewThenOld>();
    var ended = new ArrayList<ClientRequest>();
    var endedAtStart = new HashMap<Long, Integer>();
    for (var event : history) {
      if (event instanceof JournalEvent.RequestStarted(var request)) {
        endedAtStart.put(request.id(), ended.size());
      } else if (event instanceof JournalEvent.RequestEnded(var read) && read.value().isPresent()) {
        ended.subList(0, endedAtStart.getOrDefault(read.id(), 0)).reversed().stream()
            .filter(earlier -> isOlder(read, earlier))
            .findFirst()
            .ifPresent(earlier -> found.add(new NewThenOld(earlier, read)));
        ended.add(read);
      }
    }
    return found;
  }

  /// Whether the read went back in time.
  public static boolean isNewThenOld(ClientRequest read, List<JournalEvent> history) {
    return read.value().isPresent()
        && newThenOld(history).stream().anyMatch(it -> it.later().equals(read));
  }

  /// Whether `read` lacks updates that `other` had seen, and a client can tell from the values: the
  /// value has moved in the direction of undoing them. A read without a result is never older.
  public static boolean isOlder(ClientRequest read, ClientRequest other) {
    var state = read.state();
    var newer = other.state();
    if (state == null || newer == null || state.value().equals(newer.value())) {
      return false;
    }
    return switch (state) {
      case VersionedCounter _ -> lacksUpdates(read, other);
      case PnCounter _, CustomCounterState _ -> {
        var missing = PnOperations.of(PnOperations.missing(state.history(), newer.history()));
        yield newer.value().subtract(state.value()).signum() == missing.value().signum();
      }
    };
  }

  /// Whether `read` lacks updates that `other` had seen, whatever the values are. A versioned
  /// counter has no history, so only its version can tell.
  public static boolean lacksUpdates(ClientRequest read, ClientRequest other) {
    var state = read.state();
    var newer = other.state();
    return state != null
        && newer != null
        && (!state.history().covers(newer.history())
            || state.version().compareTo(newer.version()) < 0);
  }

  /// Returns the acknowledged updates that no state, log or message has, by their node.
  public static Map<String, Tally> lostUpdates(ClusterSnapshot snapshot) {
    return snapshot.rule().type().hasHistory()
        ? PnOperations.byNode(PnOperations.lost(snapshot))
        : snapshot.operations().lineages().lostByNode();
  }

  /// Returns the lost updates by node, provided that none of them was confirmed.
  public static Map<String, Tally> unconfirmedLost(ClusterSnapshot now) {
    if (now.requests().unknown() + now.requests().pending() == 0
        || now.environment().bug() != InjectedBug.NONE) {
      return Map.of();
    }
    Map<ActorId, Tally> lost = PnOperations.lost(now);
    // A replica ID that is still in use has lost its updates to an old copy of its entry.
    var isMasked = now.running().stream().anyMatch(node -> lost.containsKey(node.actor()));
    return !lost.isEmpty()
            && !isMasked
            && PnOperations.stored(now)
                .merge(PnOperations.inFlight(now))
                .covers(now.confirmedState().history())
        ? PnOperations.byNode(lost)
        : Map.of();
  }

  /// Returns the items that a state lacks, although it has seen an add that no remove saw.
  public static Set<Item> lostItems(ClusterSnapshot snapshot, ReplicaState state) {
    return compare(snapshot, state).map(ExpectedCart::lost).orElse(Set.of());
  }

  /// Returns the items that a state shows, although it has seen each add of them being removed.
  public static Set<Item> returnedItems(ClusterSnapshot snapshot, ReplicaState state) {
    return compare(snapshot, state).map(ExpectedCart::cameBack).orElse(Set.of());
  }

  private static Optional<ExpectedCart> compare(ClusterSnapshot snapshot, ReplicaState state) {
    return ExpectedCart.cartOf(state).map(cart -> ExpectedCart.compare(snapshot, cart));
  }
}
