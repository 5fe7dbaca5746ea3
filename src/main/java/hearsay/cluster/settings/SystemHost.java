package hearsay.cluster.settings;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.discovery.DiscoveryServer;
import hearsay.engine.net.discovery.DiscoveryService;
import hearsay.engine.net.discovery.Lease;
import hearsay.engine.net.http.AccessPolicy;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.net.transport.Transport;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.net.transport.socket.PortPicker;
import hearsay.engine.net.transport.socket.PortReservation;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// The host whose nodes use real TCP. Thread-safe.
public record SystemHost(Scheduler scheduler) implements Host {
  /// The ports that a discovery server tries before it takes an ephemeral one, which another socket
  /// could take while the server is stopped.
  private static final int MAX_PORT_TRIES = 20;

  @Override
  public boolean hasSockets() {
    return true;
  }

  @Override
  public RandomGenerator newRandom() {
    return new SecureRandom();
  }

  @Override
  public Transport listen(ClusterSettings settings, int port, TransportObserver observer)
      throws IOException {
    var config = settings.listenConfig();
    return TcpTransport.listen(
        config.host(), port, config.host(), 0, "", config.identity(), observer);
  }

  @Override
  public DiscoveryService serveDiscovery(ListenConfig config, int port, Duration ttl)
      throws IOException {
    var http = HttpSettings.DEFAULT.withAccess(new AccessPolicy(config.identity(), null));
    for (int tries = 0; port == 0 && tries < MAX_PORT_TRIES; tries++) {
      try {
        var address = new InetSocketAddress(config.host(), PortPicker.SHARED.next());
        return DiscoveryServer.start(address, ttl, http);
      } catch (IOException taken) {
        // Try another port. If the host is invalid, the final attempt reports it.
      }
    }
    return DiscoveryServer.start(new InetSocketAddress(config.host(), port), ttl, http);
  }

  @Override
  public Lease register(
      ListenConfig config, URI server, PeerAddress node, DiscoveryClient.Listener listener) {
    return DiscoveryClient.start(server, config.identity(), node, listener);
  }

  @Override
  public void keepPortsAscending(int count) {
    PortPicker.SHARED.keepAscending(count);
  }

  @Override
  public Runnable reservePort(int port) {
    var reservation = new PortReservation();
    reservation.hold(port);
    return reservation::release;
  }

  @Override
  public void skipConnectionNumbers(long lowest, long highest) {
    TcpTransport.skipConnectionNumbers(lowest, highest);
  }

  @Override
  public void afterBacklog(Runnable task) {
    TcpTransport.afterBacklog(task);
  }
}
