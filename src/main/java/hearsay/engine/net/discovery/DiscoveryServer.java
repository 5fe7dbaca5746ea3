package hearsay.engine.net.discovery;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.net.http.HttpService;
import hearsay.engine.net.http.HttpSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/// HTTP registry through which nodes find their peers. Registrations are not persisted, so nodes
/// register again after a server restart. The server never connects to a node. Thread-safe.
public final class DiscoveryServer implements DiscoveryService {
  public static final Duration DEFAULT_TTL = Duration.ofSeconds(5);

  /// The minimum TTL. With a shorter TTL, a live node could expire during a brief thread stall.
  public static final Duration MIN_TTL = Duration.ofMillis(100);

  public static final Duration MAX_TTL = Duration.ofDays(1);

  private final HttpService http;
  private final ExecutorService requests;
  private final Registry registry;
  private final LongSupplier nanoClock;

  private DiscoveryServer(
      HttpService http, ExecutorService requests, Registry registry, LongSupplier nanoClock) {
    this.http = http;
    this.requests = requests;
    this.registry = registry;
    this.nanoClock = nanoClock;
  }

  /// Starts a server with no registrations.
  ///
  /// @param listen the address to bind; port 0 selects a free port
  /// @param ttl how long a registration lasts without a heartbeat, [#MIN_TTL] to [#MAX_TTL]
  /// @throws IOException if the address cannot be bound
  public static DiscoveryServer start(InetSocketAddress listen, Duration ttl, HttpSettings settings)
      throws IOException {
    var registry = new Registry(ttl, Registry.CAPACITY);
    return start(listen, registry, settings, System::nanoTime);
  }

  static DiscoveryServer start(
      InetSocketAddress listen, Registry registry, HttpSettings settings, LongSupplier nanoClock)
      throws IOException {
    var ttl = registry.ttl();
    require(ttl.compareTo(MIN_TTL) >= 0, "the TTL must be long enough for a heartbeat");
    require(ttl.compareTo(MAX_TTL) <= 0, "the TTL must not exceed one day");
    var routes = new DiscoveryRoutes(registry, nanoClock, newInstanceId());
    var requests =
        Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("hearsay-discovery-request-", 0).factory());
    try {
      var http = HttpService.start(listen, routes.all(), settings, requests);
      return new DiscoveryServer(http, requests, registry, nanoClock);
    } catch (IOException e) {
      requests.shutdownNow();
      throw e;
    }
  }

  private static String newInstanceId() {
    return HexFormat.of().toHexDigits(new SecureRandom().nextLong());
  }

  /// Returns the server's URL, with a loopback host if the server listens on all interfaces.
  @Override
  public URI url() {
    return http.url();
  }

  public int registrations() {
    return registry.size(nanoClock.getAsLong());
  }

  /// Stops the server, giving running requests at most one second to finish. Idempotent.
  @Override
  public void close() {
    http.close();
    requests.shutdownNow();
  }
}
