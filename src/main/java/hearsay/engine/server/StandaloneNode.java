package hearsay.engine.server;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.discovery.DnsClient;
import hearsay.engine.net.discovery.DnsName;
import hearsay.engine.net.http.AccessPolicy;
import hearsay.engine.net.http.HttpSettings;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.net.transport.SystemClock;
import hearsay.engine.net.transport.TcpTransport;
import hearsay.engine.node.Event;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.ReplicaSet;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeRunner;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node that runs in real time with its own log, transport, event loop, HTTP API and discovery
/// client. The discovery client starts last, so the node is advertised only once it is ready.
public final class StandaloneNode implements AutoCloseable {
  private static final Clock CLOCK = SystemClock.shared();

  private final NodeRunner runner;
  private final @Nullable NodeApi api;
  private final @Nullable DiscoveryClient discovery;
  private final @Nullable DnsClient dns;
  private final @Nullable MeteredLog meter;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final AtomicBoolean isClosed = new AtomicBoolean();

  /// Starts a node that takes no part in quorums.
  public static StandaloneNode start(StandaloneSettings settings, Consumer<String> output)
      throws IOException {
    return start(settings, ReplicaSet.NONE, output);
  }

  /// Starts a node and returns once it has recovered and is serving requests.
  ///
  /// @param replicas the replicas for quorums, including this node; the others also become peers
  /// @param output receives status lines from any thread and must not block
  /// @throws IOException if an address cannot be bound
  /// @throws hearsay.engine.wal.WalException if the log cannot be used
  public static StandaloneNode start(
      StandaloneSettings settings, ReplicaSet replicas, Consumer<String> output)
      throws IOException {
    var log = RecoveredLog.open(settings, output);
    try {
      var metrics = new NodeMetrics();
      var transport = listen(settings, metrics);
      try {
        return new StandaloneNode(settings, replicas, log, transport, metrics, output);
      } catch (RuntimeException | IOException e) {
        transport.abort();
        throw e;
      }
    } catch (RuntimeException | IOException e) {
      if (log != null) {
        log.abandon();
      }
      throw e;
    }
  }

  private static TcpTransport listen(StandaloneSettings settings, NodeMetrics metrics)
      throws IOException {
    return TcpTransport.listen(
        settings.listenHost(),
        settings.listenPort(),
        settings.advertisedHost(),
        settings.advertisedPort(),
        settings.cluster(),
        settings.identity(),
        metrics);
  }

  private StandaloneNode(
      StandaloneSettings settings,
      ReplicaSet replicas,
      @Nullable RecoveredLog log,
      TcpTransport transport,
      NodeMetrics metrics,
      Consumer<String> output)
      throws IOException {
    var random = new SecureRandom();
    var node = nodeSettings(settings, transport.address(), log, random.nextLong());
    if (log != null) {
      log.begin(node);
    }
    output.accept(listening(settings, transport.port(), node));
    if (settings.isExposed()) {
      output.accept(
          "without TLS, anyone who can reach this port can read and change the counter; see hearsay"
              + " tls new, --tls-cert, --tls-key and --tls-ca");
    }
    var identity = settings.identity();
    if (identity != null && !identity.names().covers(node.address().host(), true)) {
      output.accept(
          "peers will reject this node: its certificate is valid for %s, not for %s"
              .formatted(identity.names().name(), node.address().host()));
    }
    if (settings.bug() != InjectedBug.NONE) {
      output.accept("injected bug: " + settings.bug().keyword());
    }
    var reporter = new NodeReporter(metrics, output, ended);
    meter = log == null ? null : log.meter();
    var others = replicas.addresses().stream().filter(replica -> node.refusal(replica).isEmpty());
    var peers = Stream.concat(settings.peers().stream(), others).distinct().toList();
    runner = new NodeRunner(node, transport, CLOCK, reporter, random.nextLong(), meter);
    try {
      if (replicas.size() > 0) {
        runner.setReplicas(replicas.addresses());
        output.accept(describe(replicas, log != null));
      }
      // Connecting to peers reveals their aliases, so the replicas must be set first.
      runner.offer(new Event.PeersLearned(peers));
      runner.start();
      var discovered = new DiscoveredPeers(runner, output);
      discovered.reportUnusable(settings.peers());
      api = serve(settings, runner, metrics, meter, output);
      discovery = register(settings, node, discovered, output, metrics);
      dns = startDns(settings.dns(), node.address(), discovered, output);
    } catch (RuntimeException | IOException e) {
      runner.close();
      throw e;
    }
  }

  private static NodeSettings nodeSettings(
      StandaloneSettings settings,
      PeerAddress address,
      @Nullable RecoveredLog log,
      long freshIncarnation) {
    boolean isAmnesiac = settings.bug() == InjectedBug.AMNESIA;
    var fresh = new ActorId(settings.nameAt(address.port()), isAmnesiac ? 0 : freshIncarnation);
    var nothing =
        isAmnesiac
            ? new RecoveredState(RecoveredState.empty(settings.rule()), RecoveredState.Kind.AMNESIA)
            : RecoveredState.none(settings.rule());
    return new NodeSettings(
        log == null ? fresh : log.actor().orElse(fresh),
        address,
        settings.rule(),
        settings.syncIntervalNanos(),
        settings.fanout(),
        settings.maxSyncPeers(),
        log == null ? nothing : log.recovered(),
        settings.bug(),
        null);
  }

  private static String listening(StandaloneSettings settings, int port, NodeSettings node) {
    var bound = new PeerAddress(settings.listenHost(), port);
    var line = "node %s listens on %s".formatted(node.actor().name(), bound);
    return bound.equals(node.address()) ? line : line + ", advertised as " + node.address();
  }

  private static String describe(ReplicaSet replicas, boolean hasLog) {
    return "replicas: %d, majority: %d%s"
        .formatted(
            replicas.size(),
            ConsistencyLevel.MAJORITY.required(replicas.size()),
            hasLog ? "" : "; without --data-dir, a restart can lose confirmed writes");
  }

  private static @Nullable NodeApi serve(
      StandaloneSettings settings,
      NodeRunner runner,
      NodeMetrics metrics,
      @Nullable MeteredLog log,
      Consumer<String> output)
      throws IOException {
    var listen = settings.http();
    if (listen == null) {
      return null;
    }
    var names = new HashSet<>(settings.httpAlsoKnownAs());
    names.add(settings.advertisedHost());
    var limits =
        HttpSettings.DEFAULT
            .withAlsoKnownAs(names)
            .withAccess(new AccessPolicy(settings.identity(), settings.token()));
    var api = new NodeApi(runner, metrics, log, CLOCK, listen, limits);
    output.accept("http on " + api.url());
    return api;
  }

  private static @Nullable DiscoveryClient register(
      StandaloneSettings settings,
      NodeSettings node,
      DiscoveredPeers discovered,
      Consumer<String> output,
      NodeMetrics metrics) {
    var server = settings.discovery();
    return server == null
        ? null
        : DiscoveryClient.start(
            server,
            settings.identity(),
            node.address(),
            new DiscoveryReporter(server, discovered.newSource(), output, metrics));
  }

  private static @Nullable DnsClient startDns(
      @Nullable DnsName name,
      PeerAddress self,
      DiscoveredPeers discovered,
      Consumer<String> output) {
    return name == null
        ? null
        : DnsClient.start(name, self, new DnsReporter(name, discovered.newSource(), output));
  }

  public Optional<URI> url() {
    return Optional.ofNullable(api).map(NodeApi::url);
  }

  public NodeRunner runner() {
    return runner;
  }

  /// Waits until the node stops. Throws [IllegalStateException] if the node had an internal error.
  public void awaitEnd() {
    try {
      ended.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IllegalStateException bug ? bug : e;
    }
  }

  /// Returns false if the node has a log and [#close] could not write the final snapshot to it.
  public boolean hasStoppedCleanly() {
    return meter == null || meter.hasFinalSnapshot();
  }

  /// Rejects new updates, deregisters from discovery, writes a final snapshot and closes the
  /// sockets. Takes at most a few seconds. Idempotent.
  @Override
  public void close() {
    if (!isClosed.compareAndSet(false, true)) {
      return;
    }
    if (api != null) {
      api.beginStop();
    }
    if (discovery != null) {
      discovery.close();
    }
    if (dns != null) {
      dns.close();
    }
    runner.close();
    if (api != null) {
      api.close();
    }
    ended.complete(null);
  }

  private static final class DnsReporter implements DnsClient.Listener {
    private final DnsName name;
    private final Consumer<List<PeerAddress>> onPeers;
    private final Consumer<String> output;
    private boolean isHealthy;

    DnsReporter(DnsName name, Consumer<List<PeerAddress>> onPeers, Consumer<String> output) {
      this.name = name;
      this.onPeers = onPeers;
      this.output = output;
    }

    @Override
    public void peers(List<PeerAddress> peers) {
      onPeers.accept(peers);
      if (!isHealthy) {
        isHealthy = true;
        output.accept("dns %s: found %d peers".formatted(name, peers.size()));
      }
    }

    @Override
    public void failed(String reason) {
      isHealthy = false;
      output.accept("dns %s: lookup failed: %s".formatted(name, reason));
    }
  }
}
