package hearsay.journal.landing;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.ReplicaState;
import hearsay.journal.description.Description;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.landing.Landing.Outcome;
import hearsay.journal.snapshot.ExpectedCart;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;

/// Says in a few words what came of a landing that has no [SlotComparison].
public final class LandingWords {
  private static final Texts TEXTS = Texts.of(LandingWords.class);

  /// More do not fit under a card.
  private static final int MAX_ITEMS = 2;

  private LandingWords() {}

  /// Returns an empty string for a message in flight, and for one that had nothing to compare.
  public static String of(Landing landing) {
    if (landing.outcome() == Outcome.LOST) {
      return TEXTS.get("lost");
    }
    var delivery = landing.delivery().orElse(null);
    if (delivery == null || landing.outcome() == Outcome.HANDLED) {
      return "";
    } else if (!delivery.handlings().isEmpty()) {
      return handled(delivery);
    }
    return landing.outcome() == Outcome.TAKEN
        ? change(delivery.before(), delivery.after())
        : TEXTS.get("unchanged");
  }

  private static String handled(FrameDelivered delivery) {
    var released = delivery.operations(Handling.Outcome.RELEASED).size();
    if (released > 0) {
      return TEXTS.get("released", released);
    } else if (delivery.handlings().stream().anyMatch(Handling::isApplied)) {
      return TEXTS.get("delivered");
    }
    return switch (delivery.handlings().getFirst().outcome()) {
      case DELIVERED, RELEASED -> TEXTS.get("delivered");
      case BUFFERED -> TEXTS.get("buffered");
      case DISCARDED -> TEXTS.get("discarded");
      case OVERFLOWED -> TEXTS.get("overflowed");
    };
  }

  private static String change(ReplicaState before, ReplicaState after) {
    return switch (after) {
      case CartState next ->
          change(ExpectedCart.cartOf(before).map(CartState::items).orElse(Set.of()), next);
      case CounterState _ ->
          TEXTS.get(
              "change",
              Description.value(before, NumberText::of),
              Description.value(after, NumberText::of));
    };
  }

  private static String change(Collection<Item> old, CartState next) {
    if (next.view().basis() instanceof Basis.Siblings(var siblings) && siblings.size() > 1) {
      return TEXTS.get("siblings", siblings.size());
    }
    var items =
        Stream.concat(only(next.items(), old, "+ "), only(old, next.items(), "− ")).toList();
    if (items.size() > MAX_ITEMS) {
      return String.join(", ", items.subList(0, MAX_ITEMS)) + ", …";
    }
    return items.isEmpty() ? TEXTS.get("same.items") : String.join(", ", items);
  }

  private static Stream<String> only(Collection<Item> one, Collection<Item> other, String sign) {
    return one.stream().filter(it -> !other.contains(it)).map(it -> sign + CartNames.item(it));
  }
}
