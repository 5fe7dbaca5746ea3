package hearsay.engine.server;

import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.net.http.HttpService;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.PeerStatus;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeRunner;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Renderer for a node's `GET /metrics` response. `log` is null if the node has no write-ahead log.
record MetricsPage(
    NodeRunner node,
    NodeMetrics metrics,
    @Nullable MeteredLog log,
    Clock clock,
    long startedAtNanos) {
  /// The maximum number of peers reported individually. Each one adds a Prometheus time series.
  private static final int MAX_PEERS_NAMED = 50;

  private static final double NANOS_PER_SECOND = 1e9;

  String text(HttpService http) {
    var text = new PrometheusText();
    var peers = node.peers();
    addNode(text, peers);
    addGossip(text, peers);
    addOperations(text);
    addQuorums(text);
    addFrames(text);
    addHttp(text, http);
    if (log != null) {
      addLog(text, log);
    }
    return text.toString();
  }

  private void addNode(PrometheusText text, List<PeerStatus> peers) {
    var state = node.state();
    var settings = node.settings();
    text.info(
            "hearsay_node_info",
            "Identity of this node.",
            new TreeMap<>(
                Map.of(
                    "node", settings.actor().name(),
                    "address", settings.address().toString(),
                    "rule", settings.rule().keyword())))
        .secondsGauge(
            "hearsay_uptime_seconds",
            "Seconds since the node started.",
            clock.nowNanos() - startedAtNanos)
        .gauge(
            "hearsay_counter_value",
            "Current counter value on this replica.",
            state.asCounter().value())
        .gauge(
            "hearsay_counter_version", "Current counter version on this replica.", state.version())
        .gauge("hearsay_actors", "Number of replica IDs in the state.", actors(state.asCounter()))
        .gauge(
            "hearsay_state_full",
            "1 if the node rejected an entry at the replica ID limit and may never converge.",
            metrics.isStateFull ? 1 : 0)
        .gauges("hearsay_peers", "Number of peers, by status.", "state", byState(peers));
  }

  private void addGossip(PrometheusText text, List<PeerStatus> peers) {
    text.secondsGauge(
            "hearsay_lag_seconds",
            "Seconds since this node was last up to date with any peer.",
            peers.stream()
                .mapToLong(this::lagNanos)
                .min()
                .orElse(clock.nowNanos() - startedAtNanos))
        .gauges(
            "hearsay_peer_lag_seconds",
            "Upper bound on the replication lag behind each peer, for up to 50 peers.",
            "peer",
            lags(peers))
        .counter("hearsay_rounds_total", "Anti-entropy rounds started.", metrics.rounds)
        .counter(
            "hearsay_repairs_total",
            "Messages that brought missing updates through anti-entropy.",
            metrics.repairs);
  }

  private long lagNanos(PeerStatus peer) {
    return clock.nowNanos() - Math.max(startedAtNanos, peer.caughtUpNanos());
  }

  /// Returns the lag of up to `MAX_PEERS_NAMED` peers. Peers that have sent a message are
  /// preferred, because the addresses of the other peers may be fake.
  private Map<PeerAddress, Double> lags(List<PeerStatus> peers) {
    var lags = new TreeMap<PeerAddress, Double>();
    peers.stream()
        .sorted(
            Comparator.<PeerStatus, Boolean>comparing(
                    peer -> peer.lastHeardNanos() == Long.MIN_VALUE)
                .thenComparing(PeerStatus::provenance))
        .limit(MAX_PEERS_NAMED)
        .forEach(peer -> lags.put(peer.address(), lagNanos(peer) / NANOS_PER_SECOND));
    return lags;
  }

  private static int actors(CounterState state) {
    return switch (state) {
      case PnCounter counter -> counter.size();
      case VersionedCounter _ -> 0;
      case CustomCounterState _ -> throw Feature.STANDALONE_NODES.refused();
    };
  }

  private void addOperations(PrometheusText text) {
    text.counter(
            "hearsay_increments_total",
            "Local increments applied and acknowledged.",
            metrics.increments)
        .counter(
            "hearsay_decrements_total",
            "Local decrements applied and acknowledged.",
            metrics.decrements)
        .counter(
            "hearsay_refusals_total",
            "Batches of local updates that were rejected.",
            metrics.refusals)
        .counter(
            "hearsay_doubts_total",
            "Batches of local updates whose outcome on disk is unknown.",
            metrics.unknownOutcomes);
  }

  private void addQuorums(PrometheusText text) {
    text.gauge("hearsay_quorum_replicas", "N, the number of listed replicas.", node.replicaCount())
        .gauge(
            "hearsay_quorum_pending", "Quorum writes and reads in progress.", node.pendingQuorums())
        .counters(
            "hearsay_quorum_writes_total",
            "Completed quorum writes, by outcome.",
            "outcome",
            metrics.quorumWrites)
        .counters(
            "hearsay_quorum_reads_total",
            "Completed quorum reads, by outcome.",
            "outcome",
            metrics.quorumReads);
  }

  private void addFrames(PrometheusText text) {
    text.counters("hearsay_frames_sent_total", "Messages sent.", "kind", metrics.sent)
        .counters("hearsay_frames_received_total", "Messages received.", "kind", metrics.received)
        .counters(
            "hearsay_frames_handled_total",
            "Messages handled, by outcome.",
            "reception",
            metrics.handled)
        .counters(
            "hearsay_frames_lost_total",
            "Messages known to be lost before arrival.",
            "reason",
            metrics.lost)
        .gauge(
            "hearsay_waiting_bytes",
            "Approximate memory used by queued outgoing messages; at most 16 MiB plus one message"
                + " per open connection.",
            node.waitingBytes())
        .counter("hearsay_sent_bytes_total", "Message bytes sent.", metrics.bytesSent)
        .counter("hearsay_received_bytes_total", "Message bytes received.", metrics.bytesReceived)
        .counters(
            "hearsay_frames_rejected_total",
            "Connections closed for a protocol violation, by validation rule.",
            "rule",
            metrics.rejections)
        .counter("hearsay_failed_dials_total", "Failed connection attempts.", metrics.failedDials)
        .counters(
            "hearsay_tls_refusals_total",
            "Peer connections rejected because of TLS errors, by reason.",
            "reason",
            metrics.refused);
  }

  private void addHttp(PrometheusText text, HttpService http) {
    text.gauge("hearsay_http_connections", "Open HTTP API connections.", http.connections())
        .counter(
            "hearsay_http_displaced_total",
            "Idle HTTP connections closed to admit new clients.",
            http.evictedConnections());
    var discovery = metrics.discovery;
    if (discovery != null) {
      text.gauge(
          "hearsay_discovery_listed",
          "1 if this node is registered with the discovery server; see /health for errors.",
          discovery.equals("ok") ? 1 : 0);
    }
  }

  private static void addLog(PrometheusText text, MeteredLog log) {
    text.histogram(
            "hearsay_log_commit_duration_seconds",
            "Time to write one group commit and sync it to disk.",
            log.commits)
        .counter(
            "hearsay_log_commits_total",
            "Records written and synced to disk.",
            log.commits.cumulativeCounts().getLast())
        .counter(
            "hearsay_log_commit_seconds_total",
            "Total time spent writing and syncing records.",
            log.commits.totalSeconds())
        .counter(
            "hearsay_log_refused_commits_total",
            "Commits rejected because the disk was full or read-only.",
            log.notWritten)
        .counter(
            "hearsay_log_unknown_commits_total",
            "Commits that failed with an unknown outcome.",
            log.unknown);
  }

  private static Map<PeerState, Integer> byState(List<PeerStatus> peers) {
    var counts = new EnumMap<PeerState, Integer>(PeerState.class);
    for (var state : PeerState.values()) {
      counts.put(state, 0);
    }
    peers.forEach(peer -> counts.merge(peer.state(), 1, Integer::sum));
    return counts;
  }
}
