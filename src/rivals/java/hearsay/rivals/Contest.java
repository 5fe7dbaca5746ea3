package hearsay.rivals;

import com.hazelcast.core.Hazelcast;
import hearsay.bench.Machine;
import hearsay.rivals.Selection.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.jgroups.JChannel;

/// `mvn -Privals verify -Drivals="…"`: every contestant does the same, on clusters of each size.
final class Contest {
  private static final int SMALL = 3;
  private static final int LARGE = 10;
  private static final int AT_ONCE = 10_000;
  private static final int STEADY_OPERATIONS = 500;
  private static final long STEADY_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long KILL_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
  private static final int ACKNOWLEDGED = 1_000;
  private static final int IDLE_SECONDS = 10;

  private final Selection selection;
  private final Table table;
  private final Path directory;
  private boolean hasFailed;

  private Contest(Selection selection, Path directory) {
    this.selection = selection;
    this.table = new Table(selection.contestants());
    this.directory = directory;
  }

  /// Exits with status 1 if a measurement failed, or 2 if the arguments are no valid [Selection].
  static void main(String[] args) throws IOException, InterruptedException {
    Selection selection;
    try {
      selection = Selection.parse(List.of(args));
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
      return;
    }
    var contest = new Contest(selection, Files.createTempDirectory(Path.of("target"), "rivals-"));
    System.out.println(Machine.here().line());
    for (var engine : List.of(Hazelcast.class, ActorSystem.class, JChannel.class)) {
      var about = engine.getPackage();
      System.out.println(about.getName() + " " + about.getImplementationVersion());
    }
    for (var size : selection.sizes()) {
      for (var contestant : selection.contestants()) {
        contest.measure(contestant, size);
      }
      contest.table.lines().forEach(System.out::println);
    }
    System.exit(contest.hasFailed ? 1 : 0);
  }

  /// Measures latency on a cluster of its own, so that the other measurements cannot affect it.
  private void measure(Contestant contestant, int size) throws InterruptedException {
    System.out.println(size + " nodes: " + contestant.engine() + ", " + contestant.settings());
    var folder = directory.resolve(Selection.key(contestant) + "-" + size);
    try {
      latency(contestant, size, folder.resolve("latency"));
      if (size == SMALL && (selection.has(Measurement.COST) || selection.has(Measurement.LOSS))) {
        costAndLoss(contestant, folder.resolve("cost"));
      }
    } catch (IOException e) {
      hasFailed = true;
      System.out.println("  FAILED: " + e.getMessage());
    }
  }

  private void latency(Contestant contestant, int size, Path folder)
      throws IOException, InterruptedException {
    var hasMajority =
        selection.has(Measurement.MAJORITY) && size < LARGE && contestant.hasMajorityWrites();
    if (!hasMajority && !selection.has(Measurement.VISIBLE)) {
      return;
    }
    var warmUp = selection.warmUpPerNode().multipliedBy(size);
    try (var cluster = Cluster.start(contestant, size, folder)) {
      cluster.many(1, 0);
      if (selection.has(Measurement.VISIBLE)) {
        var updates = cluster.warmUp("warm-visible", warmUp);
        put(contestant, "update visible on " + size, updates, Latencies.sample(cluster::one, size));
      }
      if (hasMajority) {
        var updates = cluster.warmUp("warm-majority", warmUp);
        put(
            contestant,
            "majority write on " + size,
            updates,
            Latencies.sample(cluster::majority, size));
        cluster.many(0, 0); // fails unless all nodes reach the exact total
      }
    }
  }

  private void put(Contestant contestant, String row, long warmUpUpdates, Latencies latencies) {
    System.out.printf(
        "  %d samples after %d warm-up updates%n", latencies.nanos().size(), warmUpUpdates);
    table.put(contestant, row + " nodes, median", "ms", latencies.medianMillis());
    table.put(contestant, row + " nodes, 99th percentile", "ms", latencies.p99Millis());
  }

  private void costAndLoss(Contestant contestant, Path folder)
      throws IOException, InterruptedException {
    var started = System.nanoTime();
    try (var cluster = Cluster.start(contestant, SMALL, folder)) {
      cluster.many(1, 0);
      var start = System.nanoTime() - started;
      var atOnce = cluster.many(AT_ONCE, 0);
      if (selection.has(Measurement.COST)) {
        table.put(contestant, "10,000 at once, until the exact total", "ms", atOnce / 1e6);
        table.put(contestant, "from start to the first operation seen by all", "ms", start / 1e6);
        usage(contestant, cluster);
      }
      if (selection.has(Measurement.LOSS)) {
        loss(contestant, cluster);
      }
    }
  }

  private void usage(Contestant contestant, Cluster cluster)
      throws IOException, InterruptedException {
    var nodes = cluster.nodes();
    var bytes = Usage.bytesSent(nodes);
    cluster.many(STEADY_OPERATIONS, STEADY_GAP_NANOS);
    var perOperation = (Usage.bytesSent(nodes) - bytes) / STEADY_OPERATIONS;
    table.put(contestant, "bytes per operation, at 100 a second", "B", perOperation);
    table.put(contestant, "memory of a node", "MiB", Usage.residentMebibytes(nodes));
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    var cpu = Usage.cpuMillis(nodes);
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    var perSecond = (Usage.cpuMillis(nodes) - cpu) / IDLE_SECONDS / nodes.size();
    table.put(contestant, "CPU of a node at rest, a second", "ms", perSecond);
  }

  /// The first node is killed, which is more than the others where there is a coordinator.
  private void loss(Contestant contestant, Cluster cluster)
      throws IOException, InterruptedException {
    var loss = cluster.kill(0, ACKNOWLEDGED, KILL_GAP_NANOS);
    var thousands = loss.acknowledged() / 1e3;
    table.put(contestant, "lost of 1,000 acknowledged, node killed", "", loss.lost() / thousands);
    table.put(contestant, "the same, once the node is back", "", loss.lostForGood() / thousands);
  }
}
