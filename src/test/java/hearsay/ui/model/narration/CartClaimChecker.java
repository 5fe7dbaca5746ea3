package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.OperationsApplied;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.cart.CartReason;
import hearsay.ui.model.narration.claim.VerdictText.Tone;
import hearsay.ui.model.narration.counter.CounterClaim;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Checks the claims about a cart against the snapshot and its own record of the updates.
final class CartClaimChecker {
  private final Set<Class<?>> seen;

  /// Each update, with the state of its node just before it.
  private final Map<Update, CartState> updates = new LinkedHashMap<>();

  /// @param seen receives the class of every claim and reason that is checked
  CartClaimChecker(Set<Class<?>> seen) {
    this.seen = seen;
  }

  void accept(JournalEvent event) {
    if (event instanceof OperationsApplied applied) {
      updates.put(applied.update(), (CartState) applied.before());
    }
  }

  void check(Status status, ClusterSnapshot now) {
    HeadlineTest.assertFits(status);
    var states = now.running().stream().map(it -> (CartState) it.state()).distinct().toList();
    for (var claim : ClaimChecker.claims(status).toList()) {
      seen.add(claim.getClass());
      ClaimChecker.checkNodes(claim);
      assertThat(claim).isNotInstanceOf(CounterClaim.class);
      if (claim instanceof CartClaim it) {
        check(it, states, now);
      }
    }
    if (status.text().tone() == Tone.GOOD) {
      assertThat(now.groups()).hasSize(1);
      assertThat(states).map(CartState::items).containsExactly(expected(_ -> true));
    }
    var kept = PnOperations.join(now.running()).merge(PnOperations.inFlight(now));
    var lost = updates.keySet().stream().filter(it -> !it.isIn(kept)).toList();
    if (!lost.isEmpty()) {
      assertThat(status.text().spoken() + status.totalsText())
          .as("names the oldest update that was lost with its node")
          .contains(CartNames.operation(lost.getFirst().operation()));
    }
    var isSettled = states.size() == 1 && states.getFirst().history().covers(kept);
    assertThat(status.text().kind().isWrong())
        .as("marks the heading of a comparison")
        .isEqualTo(
            isSettled
                && (!lost.isEmpty() || !states.getFirst().items().equals(expected(_ -> true))));
    if (Verdict.of(now) instanceof Verdict.CartAnomaly
        && !(status.line().orElseThrow() instanceof CartClaim.Lost)) {
      var outcome = (CartClaim.Outcome) status.line().orElseThrow();
      assertThat(outcome.reasons().getFirst())
          .isNotInstanceOfAny(CartReason.Latest.class, CartReason.Sole.class);
    }
  }

  private void check(CartClaim claim, List<CartState> states, ClusterSnapshot now) {
    var kept = PnOperations.join(now.running()).merge(PnOperations.inFlight(now));
    switch (claim) {
      case CartClaim.Invitation _, CartClaim.Setup _ ->
          throw new AssertionError("a viewer is not told this");
      case CartClaim.Replicated() -> assertThat(updates).isEmpty();
      case CartClaim.Standing(var verdict, _, _) -> assertThat(verdict).isEqualTo(Verdict.of(now));
      case CartClaim.Explained(var wording, _) ->
          assertThat(wording.tone()).isNotEqualTo(Tone.GOOD);
      case CartClaim.Expected(var items) -> assertThat(items).isEqualTo(expected(_ -> true));
      case CartClaim.Outcome(var reasons, _) -> {
        assertThat(states).hasSize(1);
        reasons.forEach(reason -> check(reason, states.getFirst()));
      }
      case CartClaim.Merge(var delivery, var reasons, _) -> {
        assertThat(states).contains((CartState) delivery.after());
        reasons.forEach(reason -> check(reason, (CartState) delivery.after()));
      }
      case CartClaim.Ineffective(var reason, _) ->
          assertThat(updates.get(reason.write()).view().basis()).isEqualTo(reason.held());
      case CartClaim.Lost(var lost, _) ->
          assertThat(lost).isNotEmpty().noneMatch(it -> it.isIn(kept));
    }
  }

  private void check(CartReason reason, CartState cart) {
    seen.add(reason.getClass());
    var basis = cart.view().basis();
    switch (reason) {
      case CartReason.Latest(var stamp) -> assertThat(basis).isEqualTo(stamp);
      case CartReason.Replaced(var winner, var loser) -> checkOrder(winner, loser);
      case CartReason.Outdated(var winner, var loser) -> {
        checkOrder(winner, loser);
        assertThat(basis).isEqualTo(winner);
      }
      case CartReason.Ignored(var write, var held) -> {
        checkOrder(held, new Basis.Timestamp(write.timeMillis(), write.replica()));
        assertThat(updates.get(write).view().basis()).isEqualTo(held);
      }
      case CartReason.Sole(var vector) -> assertThat(vectors(basis)).containsExactly(vector);
      case CartReason.Dominates(var newer, var older) -> {
        assertThat(newer.covers(older)).isTrue();
        assertThat(vectors(basis)).contains(newer).doesNotContain(older);
      }
      case CartReason.Concurrent(var siblings) -> {
        assertThat(basis).isEqualTo(new Basis.Siblings(siblings));
        assertThat(siblings).hasSizeGreaterThan(1);
      }
      case CartReason.Inherited(var item, var remover) -> {
        assertThat(cart.items()).contains(item);
        assertThat(updates.keySet())
            .anyMatch(it ->
                it.replica().equals(remover) && it.operation().equals(new Operation.Remove(item)));
      }
      case CartReason.Dropped(var dots, _, var isItemGone) -> {
        assertThat(dots(basis)).doesNotContainAnyElementsOf(dots);
        assertThat(dots).allMatch(dot -> hasSeen(cart, dot));
        assertThat(cart.items().contains(dots.getFirst().item())).isNotEqualTo(isItemGone);
      }
      case CartReason.Unseen(var dot) -> assertThat(dots(basis)).contains(dot);
      case CartReason.AddWins(var dot, var remover) -> {
        assertThat(dots(basis)).contains(dot);
        assertThat(updates)
            .anySatisfy((update, before) -> {
              assertThat(update.operation()).isEqualTo(new Operation.Remove(dot.item()));
              assertThat(update.replica()).isEqualTo(remover);
              assertThat(hasSeen(before, dot)).isFalse();
            });
      }
    }
  }

  private void checkOrder(Basis.Timestamp winner, Basis.Timestamp loser) {
    assertThat(winner.timeMillis()).isGreaterThanOrEqualTo(loser.timeMillis());
    assertThat(updates.keySet())
        .map(it -> new Basis.Timestamp(it.timeMillis(), it.replica()))
        .contains(winner, loser);
  }

  private Set<Item> expected(Predicate<Update> counts) {
    var items = new HashSet<Item>();
    var counted = updates.keySet().stream().filter(counts).toList();
    for (var add : counted) {
      if (add.operation() instanceof Operation.Add(var item)
          && counted.stream()
              .filter(it -> it.operation().equals(new Operation.Remove(item)))
              .noneMatch(remove -> add.isIn(updates.get(remove).history()))) {
        items.add(item);
      }
    }
    return items;
  }

  private static boolean hasSeen(CartState cart, Basis.Dot dot) {
    return cart.history().tally(dot.replica()).increments() >= dot.number();
  }

  private static List<PnCounter> vectors(Basis basis) {
    return ((Basis.Siblings) basis).siblings().stream().map(Basis.Sibling::vector).toList();
  }

  private static List<Basis.Dot> dots(Basis basis) {
    return ((Basis.Dots) basis).dots();
  }
}
