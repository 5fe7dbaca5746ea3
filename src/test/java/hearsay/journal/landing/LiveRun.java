package hearsay.journal.landing;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.Step;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A cluster in memory whose nodes gossip by themselves, and the landings after each of its
/// entries.
final class LiveRun implements AutoCloseable {
  static final Duration HOP = Duration.ofNanos(Pace.LECTURE_HOP_NANOS);

  /// @param entry the last entry that `now` includes
  record Moment(JournalEntry entry, ClusterSnapshot now, Landings landings) {}

  final Cluster cluster;
  private final MemoryHost host;

  LiveRun(ClusterSettings settings) throws IOException {
    host = new MemoryHost(settings.seed());
    cluster = Cluster.start(settings.withHost(host));
  }

  static ClusterSettings settings(Rule rule, int nodes) {
    return ClusterSettings.of(nodes).withRule(rule).withSeed(1).withHopNanos(HOP.toNanos());
  }

  LiveRun take(Step step) throws IOException {
    StepRunner.perform(cluster, step);
    return this;
  }

  LiveRun click(String node, int amount) throws IOException {
    return take(new Step.Operate(node, Operation.of(amount), null));
  }

  LiveRun hops(double count) {
    host.scheduler().sleep(Duration.ofNanos((long) (count * HOP.toNanos())));
    return this;
  }

  Journal journal() {
    return cluster.journal();
  }

  Landings landings(boolean tellsRoutine) {
    return new LandingFinder().at(journal(), journal().latest(), cluster.nowNanos(), tellsRoutine);
  }

  List<Moment> moments(boolean tellsRoutine) {
    var finder = new LandingFinder();
    var moments = new ArrayList<Moment>();
    var now = ClusterSnapshot.EMPTY;
    for (var entry : JournalPages.forward(journal(), 0, journal().end()).toList()) {
      now = ClusterFold.apply(now, entry);
      moments.add(new Moment(entry, now, finder.at(journal(), now, now.atNanos(), tellsRoutine)));
    }
    return moments;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
