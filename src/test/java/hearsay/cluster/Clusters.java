package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/// Clusters and questions about them, for tests.
public final class Clusters {
  public static final long SECOND = 1_000_000_000L;

  private Clusters() {}

  public static ClusterSettings settings(int nodes) {
    return new ClusterSettings(nodes, Rule.PN, Topology.MESH, 0, 1);
  }

  public static Cluster start(int nodes) throws IOException {
    return Cluster.start(settings(nodes));
  }

  /// Continues a run from the end of its journal.
  public static Cluster resume(Journal past, ClusterSettings base) throws IOException {
    return Cluster.resume(past, past.end(), base);
  }

  /// Continues a run of which only a snapshot is left.
  public static Cluster resume(ClusterSnapshot moment, ClusterSettings base) throws IOException {
    return resume(Journal.recorded(moment, List.of()), base);
  }

  public static ConditionFactory eventually() {
    return await().pollInterval(Duration.ofMillis(5));
  }

  public static void awaitValue(Cluster cluster, long value) {
    eventually()
        .untilAsserted(() ->
            assertThat(running(cluster))
                .allSatisfy(node -> assertThat(value(cluster, node)).isEqualTo(value)));
  }

  public static void awaitConverged(Cluster cluster, long value) {
    awaitValue(cluster, value);
    eventually()
        .untilAsserted(() ->
            assertThat(Verdict.of(cluster.journal().latest()))
                .isEqualTo(
                    new Verdict.Converged(running(cluster).size(), BigInteger.valueOf(value))));
  }

  /// Handles the timeout of a step that should not have one. The clock logs the error.
  static void unexpected(ClusterTimeout timeout) {
    throw new AssertionError(timeout);
  }

  public static List<String> running(Cluster cluster) {
    return cluster.nodes().stream().filter(cluster::isRunning).toList();
  }

  public static void join(Thread thread) {
    eventually().until(() -> !thread.isAlive());
  }

  public static long value(Cluster cluster, String node) {
    return cluster.state(node).asCounter().value().longValueExact();
  }

  public static Set<Link> both(String one, String other) {
    return Set.of(new Link(one, other), new Link(other, one));
  }

  /// Whether these links lead from each of these nodes to each other without leaving them.
  public static boolean areConnected(List<String> nodes, Set<Link> links) {
    var reached = new HashSet<>(nodes.subList(0, 1));
    var isGrowing = true;
    while (isGrowing) {
      isGrowing = false;
      for (var link : links) {
        isGrowing |=
            reached.contains(link.from()) && nodes.contains(link.to()) && reached.add(link.to());
      }
    }
    return reached.size() == nodes.size();
  }

  static List<JournalEntry> entries(Cluster cluster) {
    return cluster.journal().read(cluster.journal().begin(), Integer.MAX_VALUE);
  }

  public static <E extends JournalEvent> Stream<E> events(Cluster cluster, Class<E> kind) {
    return entries(cluster).stream()
        .map(JournalEntry::event)
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  /// Frames whose fate is open, going by the journal; fails if one met two.
  public static Set<Object> openFlights(Cluster cluster) {
    var open = new HashSet<Object>();
    for (var entry : entries(cluster)) {
      switch (entry.event()) {
        case JournalEvent.FrameSent sent -> assertThat(open.add(sent.frame())).isTrue();
        case JournalEvent.FrameHeld held -> {
          if (held.frame().copy() > 0) {
            // A copy of a frame that was lost on purpose is told to be sent, then held.
            open.add(held.frame());
          }
        }
        case JournalEvent.FrameDelivered delivered ->
            assertThat(open.remove(delivered.frame())).as("%s", entry).isTrue();
        case JournalEvent.FrameLost lost ->
            assertThat(open.remove(lost.frame())).as("%s", entry).isTrue();
        default -> {}
      }
    }
    return open;
  }
}
