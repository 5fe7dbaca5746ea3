package hearsay.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OperationReplicationTest {
  private static final int NODES = 4;
  private static final long SEEDS = 100;
  private static final List<PeerAddress> ADDRESSES =
      IntStream.range(0, NODES).mapToObj(it -> new PeerAddress("127.0.0.1", 20_000 + it)).toList();

  private record Flight(int from, int to, Message message) {}

  /// Nodes on a simulated network. It tracks causality with sets, independently of the vectors.
  private static final class World {
    final DeliveryOrder order;
    final Random random;
    final NodeCore[] nodes = new NodeCore[NODES];
    final List<Flight> network = new ArrayList<>();
    final List<Effect> effects = new ArrayList<>();
    final Map<ActorId, Set<StampedOperation>> delivered = new HashMap<>();
    final Map<StampedOperation, Set<StampedOperation>> seenByAuthor = new HashMap<>();
    int beforeCause;
    int beforeOwnPredecessor;
    int repeated;
    long nowNanos;

    World(DeliveryOrder order, long seed) {
      this.order = order;
      this.random = new Random(seed);
      IntStream.range(0, NODES).forEach(this::restart);
    }

    static PeerAddress address(int node) {
      return ADDRESSES.get(node);
    }

    void restart(int node) {
      var actor = new ActorId("n" + node, random.nextLong());
      var settings = NodeSettings.of(actor, address(node), order.rule());
      nodes[node] = new NodeCore(settings, new Random(random.nextLong()), nowNanos);
      delivered.put(actor, new HashSet<>());
      var others = IntStream.range(0, NODES).filter(it -> it != node).mapToObj(World::address);
      step(node, new Event.PeersLearned(others.toList()));
    }

    void update(int node) {
      step(
          node,
          new Event.Apply(Operation.of(random.nextBoolean() ? 1 + random.nextInt(9) : -1), 0));
    }

    void step(int node, Event event) {
      var own = delivered.get(nodes[node].actor());
      effects.clear();
      effects.addAll(nodes[node].step(event, nowNanos));
      for (var effect : effects) {
        if (effect instanceof Effect.Send(var to, var message)) {
          network.add(new Flight(node, to.port() - 20_000, message));
        } else if (effect instanceof Effect.Publish(NodeObservation.OperationsApplied applied)) {
          seenByAuthor.put(applied.broadcast(), Set.copyOf(own));
          own.add(applied.broadcast());
        } else if (effect instanceof Effect.Publish(NodeObservation.FrameHandled frame)
            && frame.handled() != null) {
          frame.handled().stream()
              .filter(Handling::isApplied)
              .forEach(it -> note(own, it.operation()));
        }
      }
    }

    private void note(Set<StampedOperation> own, StampedOperation operation) {
      var lacking = seenByAuthor.get(operation).stream().filter(it -> !own.contains(it)).toList();
      beforeCause += lacking.size();
      beforeOwnPredecessor +=
          lacking.stream().anyMatch(it -> it.author().equals(operation.author())) ? 1 : 0;
      repeated += own.add(operation) ? 0 : 1;
    }

    void arrive(Flight flight) {
      step(flight.to(), new Event.FrameReceived(address(flight.from()), flight.message()));
    }

    void tick() {
      nowNanos += NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS;
      for (int node = 0; node < NODES; node++) {
        if (nodes[node].nextWakeNanos() <= nowNanos) {
          step(node, new Event.Tick());
        }
      }
    }

    World runWithFaults() {
      for (int i = 0; i < 300; i++) {
        int choice = random.nextInt(100);
        if (choice < 2) {
          restart(random.nextInt(NODES));
        } else if (choice < 6) {
          tick();
        } else if (choice < 25 || network.isEmpty()) {
          update(random.nextInt(NODES));
        } else if (choice < 35) {
          network.remove(random.nextInt(network.size()));
        } else if (choice < 45) {
          arrive(network.get(random.nextInt(network.size())));
        } else {
          arrive(network.remove(random.nextInt(network.size())));
        }
      }
      return this;
    }

    void runWithoutFaults() {
      for (int round = 0; round < 100; round++) {
        tick();
        while (!network.isEmpty()) {
          arrive(network.remove(random.nextInt(network.size())));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"FIFO", "CAUSAL"})
  @Tag("long")
  void orderedNodesApplyEachOperationOnceAndConverge(DeliveryOrder order) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      var world = new World(order, seed).runWithFaults();
      var survivors = new HashSet<StampedOperation>();
      List.of(world.nodes).forEach(node -> survivors.addAll(world.delivered.get(node.actor())));

      world.runWithoutFaults();

      var all = world.delivered.get(world.nodes[0].actor());
      long total = all.stream().mapToLong(StampedOperation::amount).sum();
      assertThat(all).as("seed %d", seed).containsAll(survivors);
      assertThat(world.repeated + world.beforeOwnPredecessor).as("seed %d", seed).isZero();
      for (var node : world.nodes) {
        assertThat(world.delivered.get(node.actor())).as("seed %d", seed).isEqualTo(all);
        assertThat(node.state().asCounter().value()).as("seed %d", seed).isEqualTo(total);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void onlyCausalOrderNeverDeliversAnEffectBeforeItsCause(DeliveryOrder order) {
    var violating =
        LongStream.rangeClosed(1, SEEDS)
            .filter(seed -> {
              var world = new World(order, seed).runWithFaults();
              world.runWithoutFaults();
              return world.beforeCause > 0;
            })
            .boxed()
            .toList();

    assertThat(violating.isEmpty())
        .as("seeds %s", violating)
        .isEqualTo(order == DeliveryOrder.CAUSAL);
  }

  @Test
  void arrivalOrderSendsNothingButEachOperationOnce() {
    var world = new World(DeliveryOrder.ARRIVAL, 1);

    world.update(0);
    world.arrive(world.network.getFirst());
    world.step(1, new Event.RoundRequested());
    world.step(1, new Event.LinkOpened(World.address(0)));
    IntStream.range(0, 50).forEach(_ -> world.tick());

    assertThat(world.network)
        .hasSize(NODES - 1)
        .allMatch(it -> it.from() == 0 && it.message().kind() == MessageKind.OPERATION);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void updateAtTheLimitIsRefusedWithTheReason(DeliveryOrder order) {
    var world = new World(order, 1);
    IntStream.range(0, StampedOperation.MAX_OPERATIONS).forEach(_ -> world.update(0));
    var full = world.nodes[0].state();

    world.update(0);

    assertThat(world.seenByAuthor).hasSize(StampedOperation.MAX_OPERATIONS);
    assertThat(world.nodes[0].state()).isEqualTo(full);
    assertThat(world.effects)
        .anyMatch(
            it -> it instanceof Effect.Refuse(var reason) && reason.hasKey("operations.limit"));
  }

  @ParameterizedTest
  @EnumSource
  void operationInTheReceiversOwnNameIsRefused(DeliveryOrder order) {
    var world = new World(order, 1);
    var own = world.nodes[0].actor();
    var forged = new StampedOperation(own, 5, PnCounter.empty().plus(own, 1, 0));

    world.arrive(new Flight(1, 0, new Message.Broadcast(forged)));

    assertThat(receptions(world)).containsExactly(Reception.REFUSED);
  }

  @Test
  void stateOfAPnCounterIsIgnored() {
    var world = new World(DeliveryOrder.CAUSAL, 1);

    world.arrive(
        new Flight(1, 0, new Message.Delta(PnCounter.empty().plus(world.nodes[1].actor(), 1, 0))));

    assertThat(receptions(world)).containsExactly(Reception.IGNORED);
  }

  private static List<Reception> receptions(World world) {
    return world.effects.stream()
        .<Reception>mapMulti((effect, out) -> {
          if (effect instanceof Effect.Publish(NodeObservation.FrameHandled frame)) {
            out.accept(frame.reception());
          }
        })
        .toList();
  }
}
