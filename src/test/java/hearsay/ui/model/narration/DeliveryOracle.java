package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.DeliveryOrder;
import hearsay.journal.event.Step;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.operations.OperationClaim;
import hearsay.ui.model.narration.operations.OperationClaim.Named;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Follows manual moves with lists of message names instead of vectors, and checks
/// [OperationClaim]s against them.
final class DeliveryOracle {
  private static final class Replica {
    final List<String> made = new ArrayList<>();
    final List<String> applied = new ArrayList<>();
    final List<String> buffer = new ArrayList<>();
  }

  private final DeliveryOrder order;
  private final Map<String, Replica> replicas = new HashMap<>();

  /// For each message, those that its author had applied, and those that it must wait for.
  private final Map<String, List<String>> seen = new HashMap<>();

  private final Map<String, List<String>> required = new HashMap<>();

  /// What the latest delivery applied, in order.
  private final List<String> latest = new ArrayList<>();

  private boolean isDiscarded;

  DeliveryOracle(DeliveryOrder order) {
    this.order = order;
  }

  /// @param name the name of the move's message, if the move is an update
  void accept(Step move, String name) {
    if (move instanceof Step.Restart(var node)) {
      replicas.remove(node);
    } else if (move instanceof Step.Update it) {
      var author = at(it.node());
      seen.put(name, List.copyOf(author.applied));
      required.put(
          name,
          switch (order) {
            case ARRIVAL -> List.of();
            case FIFO -> List.copyOf(author.made);
            case CAUSAL -> seen.get(name);
          });
      author.made.add(name);
      author.applied.add(name);
    } else if (move instanceof Step.Deliver(var message, var to)) {
      deliver(message, at(to));
    }
  }

  private void deliver(String message, Replica node) {
    latest.clear();
    isDiscarded =
        order != DeliveryOrder.ARRIVAL
            && (node.applied.contains(message) || node.buffer.contains(message));
    if (!isDiscarded) {
      node.buffer.add(message);
    }
    for (int i = 0; i < node.buffer.size(); i++) {
      if (node.applied.containsAll(required.get(node.buffer.get(i)))) {
        latest.add(node.buffer.remove(i));
        node.applied.add(latest.getLast());
        i = -1;
      }
    }
  }

  void check(OperationClaim claim) {
    var node = claim.nodes().stream().map(this::at).findFirst().orElseGet(Replica::new);
    switch (claim) {
      case OperationClaim.Holds it -> {
        assertThat(node.buffer).contains(name(it.held()));
        assertThat(required.get(name(it.held())))
            .filteredOn(cause -> !node.applied.contains(cause) && !node.buffer.contains(cause))
            .contains(name(it.cause()))
            .hasSize(it.more() + 1);
      }
      case OperationClaim.Released it -> {
        assertThat(name(it.arrived())).isEqualTo(latest.getFirst());
        assertThat(it.released())
            .map(DeliveryOracle::name)
            .isEqualTo(latest.subList(1, latest.size()));
      }
      case OperationClaim.Discarded _ -> assertThat(isDiscarded).isTrue();
      case OperationClaim.Repeated it ->
          assertThat(Collections.frequency(node.applied, name(it.duplicate())))
              .isEqualTo(it.times());
      case OperationClaim.Missed it -> assertThat(node.applied).doesNotContain(name(it.lost()));
      case OperationClaim.Premature it -> {
        assertThat(node.applied).contains(name(it.effect())).doesNotContain(name(it.cause()));
        assertThat(seen.get(name(it.effect()))).contains(name(it.cause()));
      }
      case OperationClaim.Reason(var of) -> check(of);
      case OperationClaim.Order it -> assertThat(it.order()).isEqualTo(order);
      case OperationClaim.Broadcast _, OperationClaim.Resent _, OperationClaim.Reconnected _ ->
          throw new AssertionError("not of a manual move: " + claim);
    }
  }

  /// Checks that the claims name the latest delivery's message, and what was special about it.
  void checkIsTold(Step.Deliver delivery, List<Claim> claims) {
    var message = delivery.message();
    assertThat(claims).anyMatch(it -> it.text().contains(message));
    if (isDiscarded) {
      assertThat(claims).hasAtLeastOneElementOfType(OperationClaim.Discarded.class);
    } else if (latest.isEmpty()) {
      assertThat(claims).hasAtLeastOneElementOfType(OperationClaim.Holds.class);
    } else if (latest.size() > 1) {
      assertThat(claims).hasAtLeastOneElementOfType(OperationClaim.Released.class);
    } else if (Collections.frequency(at(delivery.to()).applied, message) > 1) {
      assertThat(claims).hasAtLeastOneElementOfType(OperationClaim.Repeated.class);
    }
  }

  private Replica at(String node) {
    return replicas.computeIfAbsent(node, _ -> new Replica());
  }

  private static String name(Named operation) {
    return operation.name().orElseThrow();
  }
}
