package hearsay.journal.landing;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.PnOperations;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The landings that have ended and stay until the next step: the latest comparison at each slot of
/// a card, and the latest lost message on each link.
final class Marks {
  /// @param entry null for the card as a whole
  private record Slot(String node, @Nullable ActorId entry) {}

  private final Map<Slot, Transit> compared = new HashMap<>();
  private final Map<Link, Transit> lost = new HashMap<>();
  private long batch = Long.MIN_VALUE;

  /// Returns them oldest first.
  List<Transit> all() {
    return Stream.concat(compared.values().stream(), lost.values().stream())
        .distinct()
        .sorted(Comparator.comparingLong(Transit::endPosition))
        .toList();
  }

  /// A bounce leaves a change or a tie in place, unless it is a duplicate or the user's own move.
  void add(Transit ended) {
    if (ended.outcome == Outcome.LOST) {
      lost.put(ended.flight.link(), ended);
      return;
    }
    var isPoint = isDecisive(ended) || ended.isDuplicate() || ended.flight.waits();
    for (var slot : slots(ended)) {
      compared.merge(slot, ended, (old, _) -> isPoint || !isDecisive(old) ? ended : old);
    }
  }

  private static boolean isDecisive(Transit ended) {
    return ended.outcome == Outcome.TAKEN || ended.outcome == Outcome.TIED;
  }

  /// The entries that are news, or else all that the message has.
  private static List<Slot> slots(Transit ended) {
    var carried = PnOperations.carried(ended.message());
    var entries =
        switch (ended.held) {
          case PnCounter own -> own.covers(carried) ? carried : carried.deltaSince(own);
          case VersionedCounter _, WholeState _ -> PnCounter.empty();
        };
    if (entries.isEmpty()) {
      return List.of(new Slot(ended.to(), null));
    }
    return IntStream.range(0, entries.size())
        .mapToObj(i -> new Slot(ended.to(), entries.actorAt(i)))
        .toList();
  }

  void accept(JournalEvent event) {
    if (event instanceof JournalEvent.Stepped(var step, long begin)) {
      remove(it -> it.endPosition() < begin && !continues(step, it));
    } else if (event instanceof JournalEvent.OperationClicked click && click.batch() != batch) {
      batch = click.batch(); // an old recording has no steps
      remove(_ -> true);
    } else if (event instanceof JournalEvent.OperationsApplied update && update.note() != null) {
      remove(it -> it.to().equals(update.node())); // nor has a trace, which has no clicks either
    } else if (event instanceof JournalEvent.NodeEvent stop && Traffic.isStop(stop)) {
      var node = stop.node();
      remove(it -> it.to().equals(node));
      if (event instanceof JournalEvent.NodeRemoved) {
        remove(it -> it.from().equals(node));
      }
    }
  }

  /// Whether a step belongs with an earlier landing, as the steps of one press of a story often do:
  /// it moves the same send to another receiver, or it is the other half of a tie or of a merge.
  private static boolean continues(Step step, Transit earlier) {
    if (step instanceof Step.OnMessage move) {
      return move.message().equals(earlier.flight.name()) || earlier.outcome == Outcome.TIED;
    }
    return step instanceof Step.Merge merge
        && earlier.flight.link().equals(new Link(merge.to(), merge.from()));
  }

  private void remove(Predicate<Transit> isOver) {
    compared.values().removeIf(isOver);
    lost.values().removeIf(isOver);
  }
}
