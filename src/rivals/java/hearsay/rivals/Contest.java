package hearsay.rivals;

import com.hazelcast.core.Hazelcast;
import hearsay.bench.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.jgroups.JChannel;

/// `mvn -Privals verify -Drivals="…"`: every contestant does the same, on clusters of each size.
/// The contestants alternate over several rounds, each time with new processes.
final class Contest {
  private static final int SMALL = 3;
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
    this.table = new Table(selection.contestants(), selection.rounds());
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
      for (var round = 0; round < selection.rounds(); round++) {
        for (var contestant : selection.order(round)) {
          contest.measure(contestant, size, round);
        }
      }
      contest.table.lines().forEach(System.out::println);
    }
    System.exit(contest.hasFailed ? 1 : 0);
  }

  /// Measures latency on a cluster of its own, so that the other measurements cannot affect it.
  private void measure(Contestant contestant, int size, int round) throws InterruptedException {
    var measurements = selection.measurements(contestant, size);
    if (measurements.isEmpty()) {
      return;
    }
    System.out.printf(
        "Round %d, %d nodes: %s, %s%n",
        round + 1, size, contestant.engine(), contestant.settings());
    var folder =
        directory.resolve("%s-%d-%d".formatted(Selection.key(contestant), size, round + 1));
    var latencies = measurements.stream().filter(Measurement::isLatency).toList();
    var results = table.column(contestant, round);
    try {
      if (!latencies.isEmpty()) {
        var started = System.nanoTime();
        try (var cluster = Cluster.start(contestant, size, folder.resolve("latency"), true)) {
          cluster.many(1, 0);
          System.out.printf("  ready after %d ms%n", (System.nanoTime() - started) / 1_000_000);
          new LatencyRun(cluster, latencies, results)
              .run(selection.warmUpPerNode().multipliedBy(size));
        }
      }
      if (latencies.size() < measurements.size()) {
        costAndLoss(contestant, measurements, results, folder.resolve("cost"));
      }
    } catch (IOException e) {
      hasFailed = true;
      System.out.println("  FAILED: " + e.getMessage());
    }
  }

  private static void costAndLoss(
      Contestant contestant, List<Measurement> measurements, Table.Column results, Path folder)
      throws IOException, InterruptedException {
    var started = System.nanoTime();
    try (var cluster = Cluster.start(contestant, SMALL, folder, false)) {
      cluster.many(1, 0);
      var start = System.nanoTime() - started;
      var atOnce = cluster.many(AT_ONCE, 0);
      if (measurements.contains(Measurement.COST)) {
        results.put("Convergence after 10,000 updates", "ms", atOnce / 1e6);
        results.put("Start-up until the first update is visible", "ms", start / 1e6);
        usage(cluster, results);
      }
      if (measurements.contains(Measurement.LOSS)) {
        loss(cluster, results);
      }
    }
  }

  private static void usage(Cluster cluster, Table.Column results)
      throws IOException, InterruptedException {
    var nodes = cluster.nodes();
    var bytes = Usage.bytesSent(nodes);
    cluster.many(STEADY_OPERATIONS, STEADY_GAP_NANOS);
    var perOperation = (Usage.bytesSent(nodes) - bytes) / STEADY_OPERATIONS;
    results.put("Traffic per update, at 100 updates/s", "B", perOperation);
    results.put("Memory per node", "MiB", Usage.residentMebibytes(nodes));
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    var cpu = Usage.cpuMillis(nodes);
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    var perSecond = (Usage.cpuMillis(nodes) - cpu) / IDLE_SECONDS / nodes.size();
    results.put("Idle CPU per node", "ms/s", perSecond);
  }

  /// The first node is killed, which is more than the others where there is a coordinator.
  private static void loss(Cluster cluster, Table.Column results)
      throws IOException, InterruptedException {
    var loss = cluster.kill(0, ACKNOWLEDGED, KILL_GAP_NANOS);
    var thousands = loss.acknowledged() / 1e3;
    results.put(
        "Updates missing after a crash, of 1,000 acknowledged", "", loss.lost() / thousands);
    results.put("Updates still missing after the restart", "", loss.lostForGood() / thousands);
  }
}
