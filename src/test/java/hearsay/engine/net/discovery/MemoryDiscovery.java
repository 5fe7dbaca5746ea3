package hearsay.engine.net.discovery;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;
import hearsay.engine.net.http.MemoryCalls;
import hearsay.engine.net.http.Route;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Runs the discovery server's routes and the client's protocol in virtual time, without sockets.
public final class MemoryDiscovery implements Connections {
  private final Scheduler scheduler;
  private final RandomGenerator random;
  private final Map<Integer, List<Route>> servers = new HashMap<>();
  private final ListingCache listings = new ListingCache();
  private int started;

  public MemoryDiscovery(Scheduler scheduler, RandomGenerator random) {
    this.scheduler = scheduler;
    this.random = random;
  }

  /// Starts a server. Port 0 selects one that no server has had.
  public DiscoveryService serve(String host, int wanted, Duration ttl) throws IOException {
    started++;
    int port = wanted == 0 ? 60_000 + started : wanted;
    var registry = new Registry(ttl, Registry.CAPACITY);
    var routes = new DiscoveryRoutes(registry, scheduler::nanoTime, "" + started).all();
    if (servers.putIfAbsent(port, routes) != null) {
      throw new BindException("port " + port + " is in use");
    }
    return new DiscoveryService() {
      @Override
      public URI url() {
        return URI.create("http://" + host + ":" + port);
      }

      @Override
      public void close() {
        servers.remove(port, routes);
      }
    };
  }

  public Lease register(URI server, PeerAddress node, DiscoveryClient.Listener listener) {
    var protocol = new DiscoveryProtocol(server, this, node, listener);
    var worker = scheduler.worker("discovery", () -> beat(protocol));
    worker.wake();
    return new Lease() {
      @Override
      public void close() {
        worker.stop();
        try {
          protocol.leave(Call.DEFAULT_TIMEOUT);
        } catch (InterruptedException impossible) {
          throw new AssertionError(impossible);
        }
      }

      @Override
      public void abandon() {
        worker.stop();
      }
    };
  }

  private long beat(DiscoveryProtocol protocol) {
    try {
      return protocol.beat(random).toNanos();
    } catch (InterruptedException impossible) {
      throw new AssertionError(impossible);
    }
  }

  @Override
  public CallResult send(Call call) throws InterruptedException {
    var routes = servers.get(call.target().getPort());
    return routes == null
        ? new CallResult.Failed("cannot connect to " + call.target())
        : MemoryCalls.send(call, routes);
  }

  @Override
  public CallResult sendForList(Call call) throws InterruptedException {
    return send(call);
  }

  @Override
  public ListingCache listings() {
    return listings;
  }
}
