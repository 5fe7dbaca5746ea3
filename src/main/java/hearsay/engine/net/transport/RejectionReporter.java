package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import java.util.LinkedHashMap;
import java.util.Map;

/// A reporter of protocol violations. Every violation is counted, but at most one per second is
/// reported for each host.
final class RejectionReporter {
  static final long INTERVAL_NANOS = 1_000_000_000L;

  /// The maximum number of hosts to track. An attacker who uses more hosts than this can evade the
  /// rate limit.
  static final int MAX_HOSTS = 256;

  private final TransportObserver observer;
  private final Map<String, Host> hosts =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Host> eldest) {
          return size() > MAX_HOSTS;
        }
      };

  private static final class Host {
    private long reportedAtNanos;
    private long unreported;
  }

  RejectionReporter(TransportObserver observer) {
    this.observer = observer;
  }

  synchronized void rejected(String host, String remote, String rule, Detail text, long nowNanos) {
    observer.protocolViolated(rule);
    var known = hosts.computeIfAbsent(host, unknown -> newHost(nowNanos));
    known.unreported++;
    if (nowNanos - known.reportedAtNanos >= INTERVAL_NANOS) {
      observer.rejected(remote, rule, text, known.unreported);
      known.reportedAtNanos = nowNanos;
      known.unreported = 0;
    }
  }

  private static Host newHost(long nowNanos) {
    var host = new Host();
    host.reportedAtNanos = nowNanos - INTERVAL_NANOS;
    return host;
  }
}
