package hearsay.cluster;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.concurrent.VirtualScheduler;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.discovery.DiscoveryService;
import hearsay.engine.net.discovery.Lease;
import hearsay.engine.net.discovery.MemoryDiscovery;
import hearsay.engine.net.transport.MemoryNetwork;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Runs clusters on the thread that creates this host, in virtual time and without sockets. Pass it
/// to [ClusterSettings#withHost]. Time passes only while the test waits on [#scheduler].
public final class MemoryHost implements Host {
  private final VirtualScheduler scheduler = new VirtualScheduler();
  private final SplittableRandom random;
  private final MemoryNetwork network;
  private final MemoryDiscovery discovery;

  public MemoryHost() {
    this(1);
  }

  /// Creates a host whose seed determines the replica IDs and the delays before reconnecting.
  public MemoryHost(long seed) {
    random = new SplittableRandom(seed);
    network = new MemoryNetwork(scheduler, random.split());
    discovery = new MemoryDiscovery(scheduler, new SplittableRandom(seed));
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
    if (settings.listenConfig().identity() != null) {
      throw new UnsupportedOperationException("TLS needs Host.SYSTEM");
    }
    return network.listen(settings.listenConfig().host(), port, observer);
  }

  @Override
  public DiscoveryService serveDiscovery(ListenConfig config, int port, Duration ttl)
      throws IOException {
    return discovery.serve(config.host(), port, ttl);
  }

  @Override
  public Lease register(
      ListenConfig config, URI server, PeerAddress node, DiscoveryClient.Listener listener) {
    return discovery.register(server, node, listener);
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
