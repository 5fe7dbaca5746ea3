package hearsay.cluster.member;

import hearsay.base.concurrent.Scheduler;
import hearsay.base.text.Detail;
import hearsay.cluster.observe.ExternalNodes;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.net.discovery.DiscoveryServer;
import hearsay.engine.net.http.AccessPolicy;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.transport.socket.PortPicker;
import hearsay.engine.net.transport.socket.PortReservation;
import hearsay.engine.node.peer.Loopback;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.DiscoverySnapshot;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Manages a cluster's discovery server, embedded or remote, and registers the nodes with it. Local
/// nodes do not wait for discovery, which is needed only to find external nodes. Discovery runs in
/// real time, regardless of the message delay. Callers must hold the `CommandLock`.
public final class Discovery {
  /// Number of ports to try before falling back to an ephemeral port. An ephemeral port is the last
  /// resort, because another socket may take it while the server is stopped.
  private static final int MAX_PORT_TRIES = 20;

  private final DiscoveryChoice choice;
  private final Duration ttl;
  private final ListenConfig listenConfig;
  private final Journal journal;
  private final ExternalNodes externalNodes;
  private final BooleanSupplier isLargeCluster;
  private final Map<String, Registration> registrations = new HashMap<>();
  private final PortReservation stoppedPort = new PortReservation();
  private @Nullable URI url;
  private @Nullable DiscoveryServer server;
  private boolean wasServing;

  public Discovery(
      ClusterSettings settings,
      Journal journal,
      ExternalNodes externalNodes,
      BooleanSupplier isLargeCluster) {
    this.choice = settings.discovery();
    this.ttl = DiscoverySnapshot.lifetime(settings.nodes());
    this.listenConfig = settings.listenConfig();
    this.journal = journal;
    this.externalNodes = externalNodes;
    this.isLargeCluster = isLargeCluster;
  }

  /// A discovery server that is ready but not yet in use.
  ///
  /// @param url null if there is no server
  /// @param server null unless the server is embedded
  public record Endpoint(@Nullable URI url, @Nullable DiscoveryServer server, Detail note) {
    private static final Endpoint NOTHING = new Endpoint(null, null, Detail.NONE);

    public void close() {
      if (server != null) {
        server.close();
      }
    }
  }

  /// Locates or starts the discovery server, which may be slow. Call this method once; the
  /// `CommandLock` is not needed. If the server cannot start, the cluster runs without discovery.
  public Endpoint find() {
    return switch (choice) {
      case DiscoveryChoice.None _ -> Endpoint.NOTHING;
      case DiscoveryChoice.External(var elsewhere) -> new Endpoint(elsewhere, null, Detail.NONE);
      case DiscoveryChoice.Embedded(int port) -> embedded(port);
    };
  }

  private Endpoint embedded(int port) {
    try {
      var started = listen(port);
      return new Endpoint(started.url(), started, note(port, started.url().getPort()));
    } catch (IOException noPort) {
      journal.append(
          new JournalEvent.Warned("", Detail.of("discovery.none", Detail.messageOf(noPort))));
      return Endpoint.NOTHING;
    }
  }

  public void open(Endpoint found) {
    server = found.server();
    if (found.url() != null) {
      started(found.url(), found.server() != null, found.note());
      warnOfLoopback(found.url());
    }
  }

  /// Warns if a remote server would advertise loopback addresses that other machines cannot reach.
  private void warnOfLoopback(URI where) {
    if (Loopback.isLoopback(listenConfig.host())
        && !Loopback.isLoopback(stripBrackets(where.getHost()))) {
      journal.append(new JournalEvent.Warned("", Detail.of("loopback.only")));
    }
  }

  private static String stripBrackets(String urlHost) {
    return urlHost.replaceAll("[\\[\\]]", "");
  }

  private Detail note(int wanted, int port) {
    return wanted == 0 || wanted == port
        ? Detail.NONE
        : Detail.of(
            "discovery.taken",
            new PeerAddress(listenConfig.host(), wanted),
            new PeerAddress(listenConfig.host(), port));
  }

  private DiscoveryServer listen(int port) throws IOException {
    for (int next = port, tries = 0; tries < MAX_PORT_TRIES; tries++) {
      try {
        if (next != 0) {
          return listenAt(next);
        }
      } catch (IOException taken) {
        // Try another port. If the host is invalid, the final attempt reports it.
      }
      next = PortPicker.SHARED.next();
    }
    return listenAt(0);
  }

  private DiscoveryServer listenAt(int port) throws IOException {
    return DiscoveryServer.start(
        new InetSocketAddress(listenConfig.host(), port),
        ttl,
        HttpSettings.DEFAULT.withAccess(new AccessPolicy(listenConfig.identity(), null)));
  }

  private void started(URI where, boolean isEmbedded, Detail note) {
    url = where;
    externalNodes.forgetList();
    journal.append(new JournalEvent.DiscoveryStarted(where.toString(), isEmbedded, note));
  }

  public void stop() {
    if (server != null && url != null) {
      stoppedPort.hold(url.getPort());
      server.close();
      server = null;
      journal.append(new JournalEvent.DiscoveryStopped(String.valueOf(url)));
    }
  }

  /// Restarts the embedded server on its previous port with an empty peer list.
  public void start() throws IOException {
    if (choice instanceof DiscoveryChoice.Embedded && server == null && url != null) {
      server = listenAt(url.getPort());
      stoppedPort.release();
      started(url, true, Detail.NONE);
    }
  }

  /// Registers a started node with the server, replacing any earlier registration of that node.
  public void join(Member member) {
    crash(member.name());
    if (url != null) {
      registrations.put(
          member.name(),
          new Registration(
              url,
              listenConfig.identity(),
              member.name(),
              member.address(),
              journal,
              externalNodes,
              isLargeCluster));
    }
  }

  /// Stops a node's heartbeats without deregistering it.
  public void crash(String node) {
    var registration = registrations.remove(node);
    if (registration != null) {
      registration.abandon();
    }
  }

  /// Deregisters a node in the background.
  public void leave(String node) {
    var registration = registrations.remove(node);
    if (registration != null) {
      Thread.ofVirtual().name("hearsay-deregister-" + node).start(registration::close);
    }
  }

  /// Deregisters all nodes and stops the embedded server until [#reactivate] is called.
  public void retire() {
    wasServing = server != null;
    close(); // not journalled, or a resumed run would start with its server stopped
  }

  /// Registers the nodes. Also restarts the embedded server if it was running before [#retire].
  ///
  /// @throws IOException if the server's port is in use; the nodes keep trying to register
  public void reactivate(Collection<Member> running) throws IOException {
    try {
      if (wasServing) {
        start();
      }
    } finally {
      running.forEach(this::join);
    }
  }

  public void close() {
    unregisterAll();
    stoppedPort.release();
    if (server != null) {
      server.close();
      server = null;
    }
  }

  /// Ends all registrations. An embedded server is not notified, because it stops with the nodes.
  private void unregisterAll() {
    if (choice instanceof DiscoveryChoice.Embedded) {
      registrations.values().forEach(Registration::abandon);
    } else {
      // Each client limits its own wait, and logs a timeout.
      Members.forEachInParallel(
          Scheduler.SYSTEM, List.copyOf(registrations.values()), Registration::close);
    }
    registrations.clear();
  }
}
