package hearsay.cluster.member;

import hearsay.base.text.Detail;
import hearsay.cluster.observe.ExternalNodes;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.cluster.settings.Host;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.net.discovery.DiscoveryService;
import hearsay.engine.node.peer.Loopback;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.DiscoverySnapshot;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Manages a cluster's discovery server, embedded or remote, and registers the nodes with it.
/// Heartbeats run in real time, regardless of the message delay. Callers must hold the
/// `CommandLock`, unless a method says otherwise.
public final class Discovery {
  private final Host host;
  private final DiscoveryChoice choice;
  private final Duration ttl;
  private final ListenConfig listenConfig;
  private final Journal journal;
  private final ExternalNodes externalNodes;
  private final BooleanSupplier isLargeCluster;
  private final Map<String, Registration> registrations = new ConcurrentHashMap<>();
  private Runnable portRelease = () -> {};
  private @Nullable URI url;
  private volatile @Nullable DiscoveryService server;
  private boolean wasServing;
  private boolean isRetired;

  public Discovery(
      ClusterSettings settings,
      Journal journal,
      ExternalNodes externalNodes,
      BooleanSupplier isLargeCluster) {
    this.host = settings.host();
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
  public record Endpoint(@Nullable URI url, @Nullable DiscoveryService server, Detail note) {
    private static final Endpoint NOTHING = new Endpoint(null, null, Detail.NONE);

    public void close() {
      if (server != null) {
        server.close();
      }
    }
  }

  /// Locates or starts the discovery server, which may be slow. The `CommandLock` is not needed. If
  /// the server cannot start, the cluster runs without discovery.
  public Endpoint find(DiscoveryChoice wanted) {
    return switch (wanted) {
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

  private DiscoveryService listen(int wanted) throws IOException {
    try {
      return host.serveDiscovery(listenConfig, wanted, ttl);
    } catch (IOException taken) {
      return host.serveDiscovery(listenConfig, 0, ttl);
    }
  }

  private void started(URI where, boolean isEmbedded, Detail note) {
    url = where;
    externalNodes.forgetList();
    journal.append(new JournalEvent.DiscoveryStarted(where.toString(), isEmbedded, note));
  }

  /// Whether the cluster has a server, even a stopped or unreachable one.
  public boolean exists() {
    return url != null;
  }

  /// Whether the embedded server is running, so that every request will succeed in the end.
  /// Thread-safe.
  public boolean isServing() {
    return server != null;
  }

  public void stop() {
    if (server != null && url != null) {
      portRelease = host.reservePort(url.getPort());
      server.close();
      server = null;
      journal.append(new JournalEvent.DiscoveryStopped(String.valueOf(url)));
    }
  }

  /// Restarts the embedded server on its previous port with an empty list. The nodes must [#join]
  /// again, which spares them the rest of their backoff.
  ///
  /// @return whether the server was stopped
  public boolean start() throws IOException {
    if (choice instanceof DiscoveryChoice.External || server != null || url == null) {
      return false;
    }
    var restarted = host.serveDiscovery(listenConfig, url.getPort(), ttl);
    unregisterAll();
    server = restarted;
    releasePort();
    started(url, true, Detail.NONE);
    return true;
  }

  private void releasePort() {
    portRelease.run();
    portRelease = () -> {};
  }

  /// Registers a running node with the server, unless it is trying to already.
  public void join(Member member) {
    var where = url;
    if (where != null && !isRetired && !registrations.containsKey(member.name())) {
      registrations.put(
          member.name(),
          new Registration(
              listener -> host.register(listenConfig, where, member.address(), listener),
              member.name(),
              journal,
              externalNodes,
              isLargeCluster));
    }
  }

  /// Whether a running node has received a peer list. Thread-safe.
  public boolean hasList(String node) {
    var registration = registrations.get(node);
    return registration != null && registration.hasList();
  }

  /// Whether a node has received a peer list that lacks a peer. Thread-safe.
  public boolean omits(String node, Member peer) {
    var registration = registrations.get(node);
    return registration != null && registration.hasList() && !registration.lists(peer.address());
  }

  /// Whether a node can expect a peer list soon: it has asked, and no server that is stopped or
  /// external has failed to answer. Thread-safe.
  public boolean expectsList(String node) {
    var registration = registrations.get(node);
    return registration != null
        && !registration.hasList()
        && (isServing() || !registration.hasFailed());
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
      host.scheduler().spawn(registration::close);
    }
  }

  /// Deregisters all nodes and stops the embedded server until [#reactivate] is called.
  public void retire() {
    wasServing = server != null;
    isRetired = true;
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
      isRetired = false;
      running.forEach(this::join);
    }
  }

  public void close() {
    unregisterAll();
    releasePort();
    if (server != null) {
      server.close();
      server = null;
    }
  }

  /// Ends all registrations. An embedded server is not notified, because it stops with the nodes.
  private void unregisterAll() {
    if (!(choice instanceof DiscoveryChoice.External)) {
      registrations.values().forEach(Registration::abandon);
    } else {
      // Each client limits its own wait, and logs a timeout.
      Members.forEachInParallel(
          host.scheduler(), List.copyOf(registrations.values()), Registration::close);
    }
    registrations.clear();
  }
}
