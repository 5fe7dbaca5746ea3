package hearsay.engines;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.CartRules;
import hearsay.engine.rule.MergeRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.LWWRegister;
import org.apache.pekko.cluster.ddata.ORSet;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.junit.jupiter.api.Test;

/// Compares the cart rules with Pekko's data types on random histories, in which states arrive late
/// or repeatedly and nodes restart empty. Pekko's types are plain values here, so nothing listens.
/// Only items are compared, because Pekko numbers its dots from one counter per JVM.
class PekkoCartOracleTest {
  private static final int HISTORIES = 1_000;
  private static final int STEPS = 60;
  private static final int NODES = 4;

  private record Pair<P>(String ours, P theirs) {}

  /// Pekko's lowest address wins a tie, and Hearsay's highest replica ID, so the order is reversed.
  private static SelfUniqueAddress address(ActorId replica) {
    long rank = Integer.parseInt(replica.name().substring(1)) * 1_000L + replica.incarnation();
    return new SelfUniqueAddress(new UniqueAddress(new Address("pekko", "cart"), -rank));
  }

  private static Set<Item> edited(Set<Item> items, Update update) {
    var next = new HashSet<>(items);
    switch ((Operation.OnCart) update.operation()) {
      case Operation.Add(var item) -> next.add(item);
      case Operation.Remove(var item) -> next.remove(item);
    }
    return next;
  }

  private abstract static class OnOrSet<E> implements MergeRule<ORSet<E>, Set<Item>> {
    @Override
    public ORSet<E> empty() {
      return ORSet.create();
    }

    @Override
    public ORSet<E> merge(ORSet<E> own, ORSet<E> other) {
      return own.merge(other);
    }
  }

  @Test
  void orSetAgreesWithPekko() {
    compare(
        Rule.OR_SET,
        new OnOrSet<Item>() {
          @Override
          public ORSet<Item> apply(ORSet<Item> state, Update update) {
            return switch ((Operation.OnCart) update.operation()) {
              case Operation.Add(var item) -> state.add(address(update.replica()), item);
              case Operation.Remove(var item) -> state.remove(address(update.replica()), item);
            };
          }

          @Override
          public Set<Item> value(ORSet<Item> state) {
            return state.getElements();
          }
        });
  }

  /// Clearing an `ORSet` before each add makes it a multi-value register.
  @Test
  void siblingsAgreeWithPekko() {
    compare(
        Rule.SIBLINGS,
        new OnOrSet<Set<Item>>() {
          @Override
          public ORSet<Set<Item>> apply(ORSet<Set<Item>> state, Update update) {
            var node = address(update.replica());
            return state.clear(node).add(node, edited(value(state), update));
          }

          @Override
          public Set<Item> value(ORSet<Set<Item>> state) {
            return Item.setOf(state.getElements().stream().flatMap(Set::stream).toList());
          }
        });
  }

  @Test
  void lastWriterWinsAgreesWithPekko() {
    compare(
        Rule.LWW,
        new MergeRule<LWWRegister<Set<Item>>, Set<Item>>() {
          @Override
          public LWWRegister<Set<Item>> empty() {
            return write(new ActorId("n0", 0), Set.of(), Long.MIN_VALUE);
          }

          /// Pekko's replicator also merges a node's own write into the stored value.
          @Override
          public LWWRegister<Set<Item>> apply(LWWRegister<Set<Item>> state, Update update) {
            var items = edited(state.getValue(), update);
            return state.merge(write(update.replica(), items, update.timeMillis()));
          }

          @Override
          public LWWRegister<Set<Item>> merge(
              LWWRegister<Set<Item>> own, LWWRegister<Set<Item>> other) {
            return own.merge(other);
          }

          @Override
          public Set<Item> value(LWWRegister<Set<Item>> state) {
            return state.getValue();
          }
        });
  }

  /// Pekko's default clock never goes back, which would hide the writes that a slow clock loses.
  private static LWWRegister<Set<Item>> write(ActorId writer, Set<Item> items, long timeMillis) {
    return LWWRegister.create(address(writer), items, (_, _) -> timeMillis);
  }

  private static <P> void compare(Rule name, MergeRule<P, Set<Item>> pekko) {
    for (int seed = 1; seed <= HISTORIES; seed++) {
      compare(name, pekko, seed);
    }
  }

  private static <P> void compare(Rule name, MergeRule<P, Set<Item>> pekko, int seed) {
    var rule = CartRules.of(name);
    var random = new Random(seed);
    var empty = new Pair<>(rule.empty(), pekko.empty());
    var nodes = new ArrayList<>(Collections.nCopies(NODES, empty));
    var sent = new ArrayList<>(List.of(empty));
    var clockOffsets = random.ints(NODES, -8, 8).toArray();
    var incarnations = new int[NODES];
    var updates = new int[NODES];
    for (int step = 0; step < STEPS; step++) {
      int node = random.nextInt(NODES);
      var state = nodes.get(node);
      if (random.nextInt(STEPS) == 0) {
        incarnations[node]++;
        updates[node] = 0;
        state = empty;
      } else if (random.nextBoolean()) {
        var other = sent.get(random.nextInt(sent.size()));
        state =
            new Pair<>(
                rule.merge(state.ours(), other.ours()),
                pekko.merge(state.theirs(), other.theirs()));
      } else {
        var item = Item.values()[random.nextInt(Item.values().length)];
        boolean isRemove = pekko.value(state.theirs()).contains(item) && random.nextInt(3) > 0;
        var update =
            new Update(
                isRemove ? new Operation.Remove(item) : new Operation.Add(item),
                new ActorId("n" + (node + 1), incarnations[node]),
                ++updates[node],
                step + clockOffsets[node]);
        state = new Pair<>(rule.apply(state.ours(), update), pekko.apply(state.theirs(), update));
      }
      nodes.set(node, state);
      sent.add(state);
      assertThat(rule.value(state.ours()).items())
          .as("seed %d, step %d", seed, step)
          .isEqualTo(Set.copyOf(pekko.value(state.theirs())));
    }
  }
}
