package hearsay.cluster.settings;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.discovery.DiscoveryService;
import hearsay.engine.net.discovery.Lease;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// What a cluster runs on: threads, time, chance and sockets. Hearsay always uses [#SYSTEM], and
/// tests may pass in another. Several clusters can share a host.
public interface Host {
  Host SYSTEM = new SystemHost(Scheduler.SYSTEM);

  Scheduler scheduler();

  /// Whether [#listen] opens a TCP socket of the operating system.
  boolean hasSockets();

  /// Returns a generator of replica IDs, which must differ even between runs with the same seed.
  RandomGenerator newRandom();

  /// Opens the transport of one of a cluster's nodes.
  ///
  /// @param port 0 selects a free port
  /// @throws IOException if the port cannot be opened
  Transport listen(ClusterSettings settings, int port, TransportObserver observer)
      throws IOException;

  /// Starts a discovery server with an empty list.
  ///
  /// @param port 0 selects a free port
  /// @param ttl how long an entry lasts without a heartbeat
  /// @throws IOException if the port cannot be opened
  DiscoveryService serveDiscovery(ListenConfig config, int port, Duration ttl) throws IOException;

  /// Keeps a node registered with a discovery server, in the background.
  Lease register(
      ListenConfig config, URI server, PeerAddress node, DiscoveryClient.Listener listener);

  /// Makes the next `count` free ports ascend, so that nodes sort alike by address and by number.
  void keepPortsAscending(int count);

  /// Keeps the port of a crashed node or server from others until the returned action is run.
  Runnable reservePort(int port);

  /// Keeps new connections from getting the numbers that an earlier run has used.
  void skipConnectionNumbers(long lowest, long highest);

  /// Runs a task, on any thread, once all pending network input has been read.
  void afterBacklog(Runnable task);
}
