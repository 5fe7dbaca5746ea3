package hearsay.ui.model;

import static org.awaitility.Awaitility.await;

import hearsay.base.concurrent.Scheduler;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.settings.LabSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;

/// A lab without any toolkit: the test pulses it. It waits on the host of its settings, so it works
/// on real threads and in memory.
public final class PulsedLab implements AutoCloseable {
  private static final long PULSE_NANOS = 1_000_000;

  private final Scheduler scheduler;
  private final LabViewModel model;
  private long nowNanos;

  /// Of three nodes.
  public PulsedLab() throws IOException {
    this(new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1));
  }

  public PulsedLab(ClusterSettings settings) throws IOException {
    this(settings, LabSettings.DEFAULT);
  }

  PulsedLab(ClusterSettings settings, LabSettings remembered) throws IOException {
    this(Cluster.start(settings), remembered);
  }

  public PulsedLab(Cluster cluster) {
    this(cluster, LabSettings.DEFAULT);
  }

  private PulsedLab(Cluster cluster, LabSettings remembered) {
    scheduler = cluster.settings().host().scheduler();
    model = new LabViewModel(cluster, remembered);
    pulse();
  }

  public LabViewModel model() {
    return model;
  }

  /// Pulses until all that was asked for is done and shown; at least once.
  public void pulse() {
    poll(() -> {
      var wasBusy = model.isBusy();
      model.pulse(nowNanos += PULSE_NANOS);
      if (wasBusy) {
        scheduler.sleep(Duration.ofMillis(1));
      }
      return !wasBusy;
    });
  }

  /// Lets time pass until the next pulse.
  public void sleep(long nanos) {
    nowNanos += nanos;
  }

  /// Pulses until something is so.
  public void until(Callable<Boolean> condition) {
    poll(() -> {
      scheduler.sleep(Duration.ofMillis(5));
      pulse();
      return condition.call();
    });
  }

  /// The limit is in real time on any host, because files are always read on real threads.
  private static void poll(Callable<Boolean> attempt) {
    await().pollInSameThread().pollInterval(Duration.ZERO).until(attempt);
  }

  public ClusterSnapshot now() {
    return model.snapshotProperty().get();
  }

  public Caption caption() {
    return model.captions().currentProperty().get();
  }

  public NodeSnapshot.Lifecycle lifecycle(String node) {
    return now().node(node).orElseThrow().lifecycle();
  }

  /// What a node holds, or -1 if there is no such node.
  public long value(String node) {
    return now().node(node).map(at -> at.state().asCounter().value().longValueExact()).orElse(-1L);
  }

  @Override
  public void close() {
    model.close();
  }
}
