package hearsay.journal.landing;

import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Lineage;
import hearsay.journal.event.OperationSet;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.PnOperations;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Follows the messages to the running nodes, and decides which of them land: those that are first
/// to bring their receiver something, their duplicates, ties, and those of quorum requests. It
/// keeps only the nodes' states, which costs far less than a snapshot for each entry.
final class Traffic {
  /// How many of the latest messages to one node are compared with each other. Beyond that, a
  /// message may land although another one forestalls it.
  private static final int MAX_COMPARED = 16;

  /// A running node, and the messages in flight that were news to it when they were sent.
  private static final class Receiver {
    final SequencedSet<Transit> landing = new LinkedHashSet<>();
    final SequencedSet<Transit> forestalled = new LinkedHashSet<>();
    final Set<StampedOperation> operations = new HashSet<>();
    final boolean isTraced;
    ReplicaState state;

    Receiver(ReplicaState state, boolean isTraced) {
      this.state = state;
      this.isTraced = isTraced;
    }
  }

  private final Map<String, Receiver> receivers = new HashMap<>();

  /// Holds those that have ended too, because a duplicate may follow.
  private final Map<FrameKey, Transit> transits = new HashMap<>();

  private final Set<Transit> inFlight = new LinkedHashSet<>();
  private final Ties ties = new Ties();
  private boolean hasCorrectMerge;

  /// Messages that are already in flight are judged as if they were sent at `start`.
  Traffic(ClusterSnapshot start) {
    hasCorrectMerge = !start.environment().bug().affectsMerge();
    var lineages = start.operations().lineages();
    for (var node : start.nodes().values()) {
      ties.holds(node.name(), node.state(), lineages.heldBy(node.name()));
      if (!node.isDown() && !node.isExternal()) {
        receivers.put(node.name(), new Receiver(node.state(), node.isTraced()));
      }
    }
    start.flights().values().stream()
        .filter(it -> !it.isExternal())
        .sorted(Transit.BY_ARRIVAL)
        .forEach(it -> {
          var lineage = lineages.resolve(it.lineage());
          add(it, lineage.origin() == null ? lineage.operations() : null);
        });
  }

  @Nullable Transit find(FrameKey frame) {
    return transits.get(frame);
  }

  /// Returns the message that the entry is about, if it is followed.
  @Nullable Transit accept(JournalEntry entry) {
    var event = entry.event();
    if (event instanceof JournalEvent.FrameSent sent) {
      return sent.isOutcomeUnknown() ? null : sent(sent, entry);
    } else if (event instanceof JournalEvent.FrameHeld held) {
      return held(held);
    } else if (event instanceof JournalEvent.FrameDelivered delivery) {
      return delivered(delivery, entry);
    } else if (event instanceof JournalEvent.FrameLost lost) {
      return lost(lost, entry);
    } else if (event instanceof JournalEvent.OperationsApplied update) {
      ties.holds(update.node(), update.after(), entry.position());
      changed(update.node(), update.after());
    } else if (event instanceof JournalEvent.NodeStarted start && !start.isExternal()) {
      receivers.put(start.node(), new Receiver(start.state(), start.address() == null));
    } else if (event instanceof JournalEvent.ClusterStarted start) {
      hasCorrectMerge = start.bug() == null || !start.bug().affectsMerge();
    } else if (event instanceof JournalEvent.NodeEvent it && isStop(it)) {
      receivers.remove(it.node());
    }
    return null;
  }

  /// Whether the node has crashed, failed or been removed.
  static boolean isStop(JournalEvent.NodeEvent event) {
    return event instanceof JournalEvent.NodeCrashed
        || event instanceof JournalEvent.NodeFailed
        || event instanceof JournalEvent.NodeRemoved;
  }

  /// Returns the messages in flight that land.
  Stream<Transit> landing() {
    return inFlight.stream().filter(it -> it.lands && isRunning(it.to()));
  }

  boolean isRunning(String node) {
    return receivers.containsKey(node);
  }

  int runningCount() {
    return receivers.size();
  }

  private Transit sent(JournalEvent.FrameSent sent, JournalEntry entry) {
    var flight =
        new InFlightMessage(
            sent.frame(),
            sent.link(),
            sent.message(),
            entry.position(),
            entry.atNanos(),
            /* dueNanos= */ Long.MAX_VALUE,
            /* isExternal= */ false,
            Lineage.EMPTY,
            OperationSet.EMPTY,
            null);
    return add(flight, ties.updatesOf(sent.link().from(), LostUpdates.carried(sent.message())));
  }

  private Transit add(InFlightMessage flight, @Nullable Object updates) {
    var receiver = receivers.get(flight.link().to());
    var transit = new Transit(flight, receiver == null ? VersionedCounter.ZERO : receiver.state);
    transit.updates = updates;
    transits.put(flight.frame(), transit);
    inFlight.add(transit);
    if (receiver != null) {
      var original = transit.isDuplicate() ? transits.get(flight.frame().original()) : null;
      transit.lands = flight.message().kind().isQuorum() || (original != null && original.lands);
      ties.offer(transit, receiver.state);
      if (isNews(transit, receiver)) {
        receiver.forestalled.add(transit);
        review(transit, receiver);
      }
    }
    return transit;
  }

  /// A duplicate has no send of its own.
  private @Nullable Transit findOrCopy(FrameKey frame) {
    var known = transits.get(frame);
    var original = known == null ? transits.get(frame.original()) : null;
    return original == null
        ? known
        : add(original.flight.timed(frame, Long.MAX_VALUE, null), original.updates);
  }

  /// Only now is it known when the message will arrive, and so whether it overtakes another one.
  private @Nullable Transit held(JournalEvent.FrameHeld held) {
    var transit = findOrCopy(held.frame());
    if (transit != null) {
      transit.flight = transit.flight.held(held);
      review(transit.to(), it -> transit.lands ? it.isAheadOf(transit) : it.equals(transit));
    }
    return transit;
  }

  private @Nullable Transit delivered(JournalEvent.FrameDelivered delivery, JournalEntry entry) {
    var transit = findOrCopy(delivery.frame());
    var to = delivery.link().to();
    if (transit != null) {
      var isTaken = StateChange.isMadeBy(delivery) || delivery.reception() == Reception.BUFFERED;
      var waits = transit.flight.waits();
      var isTied = (transit.showsTie || waits) && ties.isTied(transit, delivery.before());
      transit.lands |=
          isTaken || delivery.reception() == Reception.CHANGED || waits || delivery.isRemarkable();
      transit.held = delivery.before();
      end(
          transit,
          entry,
          isTaken ? Outcome.TAKEN : isTied ? Outcome.TIED : Forecast.untaken(transit.message()));
    }
    var receiver = receivers.get(to);
    if (receiver != null) {
      delivery.handlings().stream()
          .filter(it -> it.outcome() != Handling.Outcome.OVERFLOWED)
          .forEach(it -> receiver.operations.add(it.operation()));
    }
    if (delivery.reception() == Reception.CHANGED) {
      ties.holds(to, delivery.after(), transit == null ? null : transit.updates);
      changed(to, delivery.after());
    }
    return transit;
  }

  private @Nullable Transit lost(JournalEvent.FrameLost lost, JournalEntry entry) {
    var transit = findOrCopy(lost.frame());
    if (transit != null) {
      transit.lands |= transit.flight.waits() || lost.reason().hasKey("dropped");
      var receiver = receivers.get(transit.to());
      transit.held = receiver == null ? transit.held : receiver.state;
      end(transit, entry, Outcome.LOST);
      review(transit.to(), _ -> transit.lands);
    }
    return transit;
  }

  private void end(Transit transit, JournalEntry entry, Outcome outcome) {
    inFlight.remove(transit);
    transit.end = entry;
    transit.outcome = outcome;
    if (transit.flight.dueNanos() == Long.MAX_VALUE) {
      transit.flight = transit.flight.timed(transit.flight.frame(), entry.atNanos(), null);
    }
    var receiver = receivers.get(transit.to());
    if (receiver != null) {
      receiver.landing.remove(transit);
      receiver.forestalled.remove(transit);
    }
  }

  private void changed(String node, ReplicaState state) {
    var receiver = receivers.get(node);
    if (receiver != null) {
      receiver.state = state;
      if (Ties.canTie(state)) {
        latest(receiver.landing).reversed().forEach(it -> ties.offer(it, state));
      }
      review(node, _ -> true);
    }
  }

  /// Lets those messages land that nothing forestalls any longer.
  private void review(String node, Predicate<Transit> isAffected) {
    var receiver = receivers.get(node);
    if (receiver != null && !receiver.forestalled.isEmpty()) {
      receiver.forestalled.reversed().stream()
          .limit(MAX_COMPARED)
          .filter(isAffected)
          .sorted(Comparator.comparing(it -> it.flight, Transit.BY_ARRIVAL))
          .forEach(it -> review(it, receiver));
    }
  }

  private void review(Transit transit, Receiver receiver) {
    if (!isNews(transit, receiver)) {
      receiver.forestalled.remove(transit);
    } else if (transit.lands || !isForestalled(transit, receiver)) {
      transit.lands = true;
      receiver.forestalled.remove(transit);
      receiver.landing.add(transit);
    }
  }

  private static List<Transit> latest(SequencedSet<Transit> transits) {
    return transits.isEmpty()
        ? List.of()
        : transits.reversed().stream().limit(MAX_COMPARED).toList();
  }

  private boolean isNews(Transit transit, Receiver receiver) {
    var message = transit.message();
    if (!message.operations().isEmpty()) {
      return !receiver.operations.containsAll(message.operations());
    }
    return switch (receiver.state) {
      case VersionedCounter own -> LostUpdates.isAbove(message, own);
      case PnCounter _, WholeState _ -> {
        var carried = PnOperations.carried(message);
        yield receiver.isTraced
            || (hasCorrectMerge ? !receiver.state.history().covers(carried) : !carried.isEmpty());
      }
    };
  }

  /// Whether the receiver and the messages that land before this one have all that it brings.
  private boolean isForestalled(Transit transit, Receiver receiver) {
    var message = transit.message();
    if (receiver.isTraced || !hasCorrectMerge) {
      return false;
    }
    var ahead = latest(receiver.landing).stream().filter(it -> it.isAheadOf(transit)).toList();
    var offered = LostUpdates.carried(message);
    if (ahead.isEmpty()) {
      return false;
    } else if (offered != null) {
      return ahead.stream().anyMatch(it -> replaces(it, transit, offered));
    } else if (!message.operations().isEmpty()) {
      return message.operations().stream()
          .filter(it -> !receiver.operations.contains(it))
          .allMatch(it -> ahead.stream().anyMatch(one -> one.message().operations().contains(it)));
    }
    var news = PnOperations.carried(message).deltaSince(receiver.state.history());
    for (var other : ahead) {
      news = news.isEmpty() ? news : news.deltaSince(PnOperations.carried(other.message()));
    }
    return news.isEmpty();
  }

  /// A rival of the same version does not forestall a message: one must see why it is not taken.
  private static boolean replaces(Transit earlier, Transit later, VersionedCounter offered) {
    var other = LostUpdates.carried(earlier.message());
    return other != null
        && (offered.adopts(other)
            || (other.equals(offered) && Objects.equals(earlier.updates, later.updates)));
  }
}
