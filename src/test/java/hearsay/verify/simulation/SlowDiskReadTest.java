package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.runtime.ClientCall;
import hearsay.engine.runtime.QuorumOutcome;
import hearsay.journal.event.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every node writes without a pause, and a log write takes up to `diskMillis` of virtual time.
@Tag("long")
class SlowDiskReadTest {
  private static final long HOP_NANOS = 200_000;

  @ParameterizedTest
  @CsvSource({
    "3, 1, 1, 1, 300",
    "3, 1, 2, 3, 300",
    "3, majority, 1, 3, 300",
    "3, majority, 4, 1, 300",
    "5, 1, 2, 5, 300",
    "5, majority, 2, 5, 300",
    "3, majority, 4, 3, 4",
    "5, majority, 2, 1, 4",
    "5, 1, 2, 1, 1",
    "3, majority, 4, 3, 1",
    "5, majority, 4, 1, 1"
  })
  @Sweep.Sample(every = 3)
  void readsTakeFewRoundsAndWritesKeepTheirRate(
      int nodes, String w, int writersPerNode, int readers, int diskMillis) {
    var level = ConsistencyLevel.parse(w).orElseThrow();
    var alone = new Load(nodes, diskMillis).run(level, writersPerNode, 0);

    var mixed = new Load(nodes, diskMillis).run(level, writersPerNode, readers);

    assertThat(mixed.failures).isZero();
    assertThat(mixed.reads).isGreaterThan(50 * readers);
    assertThat(mixed.maxRound).isBetween(1, 3 + (nodes - 1) / 2);
    assertThat(mixed.writes).isGreaterThan(alone.writes * 7 / 10);
  }

  private static final class Load implements ClientCall.Listener {
    private final VirtualWorld world;
    int writes;
    int reads;
    int failures;
    int maxRound;

    Load(int nodes, int diskMillis) {
      world =
          Simulation.open(
              new SimulationSettings(
                  1,
                  nodes,
                  Topology.MESH,
                  Rule.PN,
                  true,
                  HOP_NANOS,
                  NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS,
                  false,
                  0,
                  diskMillis * 1_000_000L,
                  0,
                  InjectedBug.NONE));
    }

    Load run(ConsistencyLevel level, int writersPerNode, int readers) {
      var machines = world.network().machines();
      for (int i = 0; i < writersPerNode * machines.size(); i++) {
        repeat(machines.get(i % machines.size()), ClientCall.Write.of(1), level);
      }
      for (int i = 0; i < readers; i++) {
        repeat(machines.get(i), new ClientCall.Read(), ConsistencyLevel.LINEARIZABLE);
      }
      world.eventQueue().runUntil(200 * world.settings().diskNanos());
      return this;
    }

    /// Acts as a client that makes its next call one network round trip after each outcome.
    private void repeat(Machine machine, ClientCall call, ConsistencyLevel level) {
      var _ =
          machine
              .requests()
              .submit(call, level, 15_000_000_000L, this)
              .thenAccept(outcome -> {
                count(call, outcome);
                world.eventQueue().after(2 * HOP_NANOS, () -> repeat(machine, call, level));
              });
    }

    private void count(ClientCall call, QuorumOutcome outcome) {
      if (!(outcome instanceof QuorumOutcome.Confirmed)) {
        failures++;
      } else if (call instanceof ClientCall.Write) {
        writes++;
      } else {
        reads++;
      }
    }

    @Override
    public void progressed(int answers, int round) {
      maxRound = Math.max(maxRound, round);
    }
  }
}
