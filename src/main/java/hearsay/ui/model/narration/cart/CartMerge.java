package hearsay.ui.model.narration.cart;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.JournalEvent.OperationsApplied;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Explains one merge by comparing three views: the receiver's, the message's and the result.
public final class CartMerge {
  /// One input of a merge, and the replica that it came from.
  private record Side(ActorId replica, CartView view) {}

  private CartMerge() {}

  /// Explains what a delivered cart did to its receiver; empty if there was nothing to decide.
  public static String explain(ClusterSnapshot now, FrameDelivered delivery, CartState carried) {
    return reasons(now, delivery, carried).stream()
        .map(new CartSentences(now)::sentence)
        .collect(Collectors.joining(" "));
  }

  /// Explains why an update changed nothing at its own node; empty if it took effect.
  public static String explain(ClusterSnapshot now, OperationsApplied applied) {
    return ignored(applied).map(new CartSentences(now)::sentence).orElse("");
  }

  static Optional<CartReason.Ignored> ignored(OperationsApplied applied) {
    var write = applied.update();
    var basis = ExpectedCart.cartOf(applied.after()).map(cart -> cart.view().basis()).orElse(null);
    return write != null
            && basis instanceof Basis.Timestamp held
            && !held.equals(new Basis.Timestamp(write.timeMillis(), write.replica()))
        ? Optional.of(new CartReason.Ignored(write, held))
        : Optional.empty();
  }

  /// Returns the reasons, most important first. There are none if the views do not differ, or if
  /// the receiver refused the message.
  static List<CartReason> reasons(ClusterSnapshot now, FrameDelivered delivery, CartState carried) {
    var before = ExpectedCart.cartOf(delivery.before());
    var after =
        ExpectedCart.cartOf(delivery.after()).filter(it -> it.history().covers(carried.history()));
    if (before.isEmpty() || after.isEmpty()) {
      return List.of();
    }
    return reasons(
        new Side(replica(delivery.link().to(), now), before.get().view()),
        new Side(replica(delivery.link().from(), now), carried.view()),
        after.get().view());
  }

  /// A node that has been removed is known by its name alone.
  private static ActorId replica(String node, ClusterSnapshot now) {
    return now.node(node).map(NodeSnapshot::actor).orElseGet(() -> new ActorId(node, 0));
  }

  private static List<CartReason> reasons(Side own, Side received, CartView result) {
    if (own.view().equals(received.view())) {
      return List.of();
    }
    return switch (result.basis()) {
      case Basis.None _, Basis.Printed _ -> List.of();
      case Basis.Timestamp winner -> ofTimestamps(own.view(), received.view(), winner);
      case Basis.Siblings(var kept) -> ofSiblings(own.view(), received.view(), kept);
      case Basis.Dots _ -> ofDots(own, received, result);
    };
  }

  private static List<CartReason> ofTimestamps(
      CartView own, CartView received, Basis.Timestamp winner) {
    var isKept = own.basis().equals(winner);
    if (!((isKept ? received : own).basis() instanceof Basis.Timestamp loser)) {
      return List.of(new CartReason.Latest(winner));
    }
    return List.of(
        isKept ? new CartReason.Outdated(winner, loser) : new CartReason.Replaced(winner, loser));
  }

  private static List<CartReason> ofSiblings(
      CartView own, CartView received, List<Basis.Sibling> kept) {
    var reasons = new ArrayList<CartReason>();
    var inputs = Stream.concat(siblings(own).stream(), siblings(received).stream()).distinct();
    for (var old : inputs.filter(sibling -> !kept.contains(sibling)).toList()) {
      kept.stream()
          .filter(sibling -> sibling.vector().covers(old.vector()))
          .findFirst()
          .ifPresent(newer -> reasons.add(new CartReason.Dominates(newer.vector(), old.vector())));
    }
    if (kept.size() > 1) {
      reasons.addFirst(new CartReason.Concurrent(kept));
    } else if (reasons.isEmpty() && !kept.isEmpty()) {
      reasons.add(new CartReason.Sole(kept.getFirst().vector()));
    }
    return reasons;
  }

  private static List<CartReason> ofDots(Side own, Side received, CartView result) {
    var reasons = new ArrayList<CartReason>();
    for (var item : Item.values()) {
      addDropped(item, own, received, result, reasons);
      addDropped(item, received, own, result, reasons);
    }
    addUnseen(own, result, reasons);
    if (reasons.isEmpty()) {
      addUnseen(received, result, reasons);
    }
    return reasons;
  }

  private static void addUnseen(Side side, CartView result, List<CartReason> reasons) {
    for (var dot : dots(result).dots()) {
      if (!dots(side.view()).dots().contains(dot)) {
        reasons.add(new CartReason.Unseen(dot));
      }
    }
  }

  private static void addDropped(
      Item item, Side holder, Side other, CartView result, List<CartReason> reasons) {
    var dropped =
        dots(holder.view()).dots().stream()
            .filter(dot -> dot.item() == item && !dots(result).dots().contains(dot))
            .toList();
    if (!dropped.isEmpty()) {
      reasons.add(new CartReason.Dropped(dropped, other.replica(), !result.items().contains(item)));
    }
  }

  private static List<Basis.Sibling> siblings(CartView view) {
    return view.basis() instanceof Basis.Siblings(var siblings) ? siblings : List.of();
  }

  private static Basis.Dots dots(CartView view) {
    return view.basis() instanceof Basis.Dots dots
        ? dots
        : new Basis.Dots(List.of(), PnCounter.empty());
  }
}
