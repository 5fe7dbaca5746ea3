package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.OperationsApplied;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.VerdictText.Tone;
import hearsay.ui.model.narration.custom.CustomClaim;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Checks the claims about a custom rule against its own record of updates and faults.
final class CustomClaimChecker {
  private final Set<Class<?>> seen;
  private final List<OperationsApplied> updates = new ArrayList<>();
  private final Map<String, Detail> faults = new HashMap<>();

  /// @param seen receives the class of every claim that is checked
  CustomClaimChecker(Set<Class<?>> seen) {
    this.seen = seen;
  }

  void accept(JournalEvent event) {
    if (event instanceof OperationsApplied applied) {
      updates.add(applied);
      faults.remove(applied.node());
    } else if (event instanceof JournalEvent.FrameDelivered it
        && it.reception() == Reception.CHANGED) {
      faults.remove(it.link().to());
    } else if (event instanceof JournalEvent.NodeCrashed(var node)) {
      faults.remove(node);
    } else if (event instanceof JournalEvent.RuleFailed(var node, var reason)) {
      faults.put(node, reason);
    }
  }

  void check(Status status, ClusterSnapshot now) {
    HeadlineTest.assertFits(status);
    var states = now.running().stream().map(NodeSnapshot::state).distinct().toList();
    var isDefective =
        states.stream().anyMatch(it -> !RuleValue.shown(it).equals(expected(it)))
            || states.stream().map(this::seenBy).distinct().count() < states.size();
    if (faults.isEmpty()) {
      assertThat(status.headline() instanceof CustomClaim.Defect).isEqualTo(isDefective);
    } else {
      assertThat(status.headline()).isInstanceOf(CustomClaim.Fault.class);
      assertThat(status.line()).containsInstanceOf(CustomClaim.Evidence.class);
    }
    if (status.text().tone() == Tone.GOOD) {
      assertThat(now.groups()).hasSize(1);
      assertThat(states).map(RuleValue::shown).containsExactly(result(updates, states.getFirst()));
    }
    for (var claim : ClaimChecker.claims(status).toList()) {
      ClaimChecker.checkNodes(claim);
      seen.add(claim.getClass());
      if (claim instanceof CustomClaim it) {
        check(it, status, states, now);
      }
    }
  }

  private void check(
      CustomClaim claim, Status status, List<ReplicaState> states, ClusterSnapshot now) {
    switch (claim) {
      case CustomClaim.Fault(var nodes, var reason) ->
          assertThat(nodes).map(faults::get).containsOnly(reason);
      case CustomClaim.AllWrong(var shown, var expected) -> {
        assertThat(states).map(RuleValue::shown).containsOnly(shown);
        assertThat(expected).isEqualTo(result(updates, states.getFirst())).isNotEqualTo(shown);
      }
      case CustomClaim.SomeWrong(var nodes, var shown, var expected) -> {
        assertThat(nodes).map(it -> RuleValue.shown(state(it, now))).containsOnly(shown);
        assertThat(nodes).map(it -> expected(state(it, now))).containsOnly(expected);
        assertThat(shown).isNotEqualTo(expected);
      }
      case CustomClaim.Diverged(var one, var oneShows, var other, var otherShows) -> {
        assertThat(seenBy(state(one, now))).isEqualTo(seenBy(state(other, now)));
        assertThat(state(one, now)).isNotEqualTo(state(other, now));
        assertThat(List.of(one, other))
            .map(it -> RuleValue.shown(state(it, now)))
            .containsExactly(oneShows, otherShows);
      }
      case CustomClaim.Evidence(var defect, _) -> assertThat(defect).isEqualTo(status.headline());
      case CustomClaim.Merge(var delivery, _, var expected) -> {
        assertThat(delivery.reception()).isNotEqualTo(Reception.REFUSED);
        assertThat(state(delivery.link().to(), now)).isEqualTo(delivery.after());
        assertThat(expected).isEqualTo(expected(delivery.after()));
        if (!expected.equals(RuleValue.shown(delivery.after()))) {
          assertThat(RuleValue.shown(delivery.before())).isEqualTo(expected(delivery.before()));
        }
      }
      case CustomClaim.AllRight(var nodes, var value) -> {
        assertThat(now.running()).hasSize(nodes);
        assertThat(states).map(RuleValue::shown).containsExactly(value);
        assertThat(value).isEqualTo(result(updates, states.getFirst()));
      }
      case CustomClaim.Replicated(var name) -> assertThat(name).isEqualTo("mine.py");
    }
  }

  private static ReplicaState state(String node, ClusterSnapshot now) {
    return now.node(node).filter(NodeSnapshot::isRunning).orElseThrow().state();
  }

  private List<OperationsApplied> seenBy(ReplicaState state) {
    return updates.stream().filter(it -> state.history().covers(it.after().history())).toList();
  }

  private RuleValue expected(ReplicaState state) {
    return result(seenBy(state), state);
  }

  /// Returns the correct result of some updates, for states of the same type as `sample`.
  private RuleValue result(List<OperationsApplied> counted, ReplicaState sample) {
    if (!(sample instanceof CartState)) {
      long sum = counted.stream().mapToLong(it -> it.increments() - it.decrements()).sum();
      return new RuleValue.Count(BigInteger.valueOf(sum));
    }
    var items = new HashSet<Item>();
    for (var item : Item.values()) {
      var removed =
          of(new Operation.Remove(item), counted)
              .flatMap(remove -> seenBy(remove.before()).stream())
              .toList();
      if (of(new Operation.Add(item), counted).anyMatch(add -> !removed.contains(add))) {
        items.add(item);
      }
    }
    return new RuleValue.Cart(items);
  }

  private static Stream<OperationsApplied> of(Operation operation, List<OperationsApplied> all) {
    return all.stream()
        .filter(it -> it.update() != null && it.update().operation().equals(operation));
  }
}
