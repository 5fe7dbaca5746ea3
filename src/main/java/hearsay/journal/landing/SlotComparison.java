package hearsay.journal.landing;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.crdt.WholeState;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Entry;
import hearsay.journal.description.NumberText;
import hearsay.journal.description.Replicas;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.LostUpdates;
import hearsay.journal.snapshot.PnOperations;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Two numbers that a counter compares when a message lands, in the current language.
///
/// @param offered the message's number. Its replica names the slot, and is null for a version.
/// @param held the receiver's number
/// @param order above 0 if the message's number is the larger, 0 if they are equal, else below 0
/// @param isDecrements whether the numbers count an entry's decrements
public record SlotComparison(Cell offered, Cell held, int order, boolean isDecrements) {
  private static final Texts TEXTS = Texts.of(SlotComparison.class);

  /// Returns the comparisons of a landing, in the order of their slots. If a message that moves by
  /// itself has news, its other entries are left out. Only the built-in counters compare numbers.
  public static List<SlotComparison> of(Landing landing, Replicas replicas) {
    return switch (landing.held()) {
      case VersionedCounter own -> versions(landing, own, replicas);
      case PnCounter own ->
          replicas.hasCorrectMerge() ? entries(landing, own, replicas) : List.of();
      case WholeState _ -> List.of();
    };
  }

  private static List<SlotComparison> versions(
      Landing landing, VersionedCounter own, Replicas replicas) {
    var offered = LostUpdates.carried(landing.message());
    return offered == null
        ? List.of()
        : List.of(
            new SlotComparison(
                cell(offered).coloured(replicas.colour(landing.flight(), own)),
                cell(own),
                offered.version().compareTo(own.version()),
                false));
  }

  private static List<SlotComparison> entries(Landing landing, PnCounter own, Replicas replicas) {
    var all = new ArrayList<SlotComparison>();
    for (var entry : replicas.entries(PnOperations.carried(landing.message()))) {
      var tally = own.tally(entry.actor());
      if (entry.increments() > 0) {
        all.add(of(entry, entry.increments(), tally.increments(), false));
      }
      if (entry.decrements() > 0) {
        all.add(of(entry, entry.decrements(), tally.decrements(), true));
      }
    }
    var news = all.stream().filter(it -> it.order > 0).toList();
    return news.isEmpty() || (landing.flight().waits() && landing.outcome() != Outcome.LOST)
        ? List.copyOf(all)
        : news;
  }

  private static SlotComparison of(Entry entry, long offered, long held, boolean isDecrements) {
    return new SlotComparison(
        cell(entry, offered, isDecrements),
        cell(entry, held, isDecrements),
        Long.compare(offered, held),
        isDecrements);
  }

  private static Cell cell(Entry entry, long count, boolean isDecrements) {
    return new Cell(
        entry.label() + (isDecrements ? " −" : ""),
        NumberText.of(BigInteger.valueOf(count)),
        entry.colour(),
        (double) count,
        entry.actor(),
        Set.of());
  }

  /// Returns a versioned counter as a message shows it.
  public static Cell cell(VersionedCounter state) {
    return new Cell(
        TEXTS.get("value", NumberText.of(state.value())),
        "v" + NumberText.of(state.version()),
        Cell.NEUTRAL,
        1);
  }

  public String sign() {
    return order > 0 ? ">" : order == 0 ? "=" : "<";
  }

  /// Returns "3 > 1", "v2 = v2" or "decrements 1 > 0".
  public String text() {
    var numbers = offered.figure() + " " + sign() + " " + held.figure();
    return isDecrements ? TEXTS.get("decrements", numbers) : numbers;
  }
}
