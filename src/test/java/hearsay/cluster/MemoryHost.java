package hearsay.cluster;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.concurrent.VirtualScheduler;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.Host;
import hearsay.engine.net.transport.MemoryNetwork;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.net.transport.TransportObserver;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Runs clusters on the thread that creates this host, in virtual time and without sockets. Pass it
/// to [ClusterSettings#withHost]. Time passes only while the test waits on [#scheduler].
public final class MemoryHost implements Host {
  private final VirtualScheduler scheduler = new VirtualScheduler();
  private final SplittableRandom random;
  private final MemoryNetwork network;

  public MemoryHost() {
    this(1);
  }

  /// Creates a host whose seed determines the replica IDs and the delays before reconnecting.
  public MemoryHost(long seed) {
    random = new SplittableRandom(seed);
    network = new MemoryNetwork(scheduler, random.split());
  }

  @Override
  public Scheduler scheduler() {
    return scheduler;
  }

  /// See [VirtualScheduler#deferSpawnedTasks].
  public void deferSpawnedTasks(boolean isDeferred) {
    scheduler.deferSpawnedTasks(isDeferred);
  }

  @Override
  public boolean hasSockets() {
    return false;
  }

  @Override
  public RandomGenerator newRandom() {
    return random.split();
  }

  @Override
  public Transport listen(ClusterSettings settings, int port, TransportObserver observer)
      throws IOException {
    if (!(settings.discovery() instanceof DiscoveryChoice.None)
        || settings.listenConfig().identity() != null) {
      throw new UnsupportedOperationException("discovery and TLS need Host.SYSTEM");
    }
    return network.listen(settings.listenConfig().host(), port, observer);
  }

  @Override
  public void keepPortsAscending(int count) {
    // They always ascend.
  }

  @Override
  public Runnable reservePort(int port) {
    return () -> {}; // no port is handed out twice
  }

  @Override
  public void skipConnectionNumbers(long lowest, long highest) {
    network.skipConnectionNumbers(highest);
  }

  @Override
  public void afterBacklog(Runnable task) {
    scheduler.execute(task);
  }
}
