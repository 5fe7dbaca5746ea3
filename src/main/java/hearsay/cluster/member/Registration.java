package hearsay.cluster.member;

import hearsay.base.text.Detail;
import hearsay.cluster.observe.ExternalNodes;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.discovery.Lease;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Keeps a running node registered with the discovery server, journals the requests and forwards
/// the peer list. Callbacks run on the discovery client's thread.
///
/// To avoid flooding the journal, a large cluster records only one in [#SAMPLE_INTERVAL] discovery
/// requests. A request is always recorded if its outcome differs from the previous outcome.
final class Registration {
  static final int SAMPLE_INTERVAL = 10;

  private final String node;
  private final Journal journal;
  private final ExternalNodes externalNodes;
  private final BooleanSupplier isLargeCluster;
  private final Map<JournalEvent.DiscoveryRequest, Streak> streaks =
      new EnumMap<>(JournalEvent.DiscoveryRequest.class);
  private final Lease client;
  private volatile List<PeerAddress> listed = List.of();
  private volatile boolean hasList;
  private volatile boolean hasFailed;
  private volatile boolean isClosed;

  private record Streak(boolean isOk, int length) {}

  Registration(
      Function<DiscoveryClient.Listener, Lease> connect,
      String node,
      Journal journal,
      ExternalNodes externalNodes,
      BooleanSupplier isLargeCluster) {
    this.node = node;
    this.journal = journal;
    this.externalNodes = externalNodes;
    this.isLargeCluster = isLargeCluster;
    this.client = connect.apply(new DiscoveryListener());
  }

  /// Whether the node has received a peer list, and the journal says so.
  boolean hasList() {
    return hasList;
  }

  boolean lists(PeerAddress peer) {
    return listed.contains(peer);
  }

  /// Whether a request has failed, and the journal says so.
  boolean hasFailed() {
    return hasFailed;
  }

  /// Stops the heartbeats after a crash and lets the registration expire.
  void abandon() {
    isClosed = true;
    client.abandon();
  }

  /// Deregisters the node from the discovery server. The call may block for a second.
  void close() {
    client.close();
    isClosed = true;
  }

  private boolean shouldJournal(JournalEvent.DiscoveryRequest request, boolean isOk) {
    var before = streaks.get(request);
    var streak =
        before == null || before.isOk() != isOk
            ? new Streak(isOk, 0)
            : new Streak(isOk, before.length() + 1);
    streaks.put(request, streak);
    return streak.length() % SAMPLE_INTERVAL == 0 || !isLargeCluster.getAsBoolean();
  }

  private final class DiscoveryListener implements DiscoveryClient.Listener {
    @Override
    public void peers(List<PeerAddress> peers) {
      listed = peers;
      if (!isClosed) {
        externalNodes.listed(peers, System.nanoTime());
      }
    }

    @Override
    public void contacted(DiscoveryClient.RequestType asked, boolean isOk, Detail detail) {
      var request = JournalEvent.DiscoveryRequest.valueOf(asked.name());
      if (!isClosed && shouldJournal(request, isOk)) {
        journal.append(new JournalEvent.DiscoveryContacted(node, request, isOk, detail));
      }
      if (!isOk) {
        hasFailed = true;
      } else if (asked == DiscoveryClient.RequestType.PEERS) {
        hasList = true;
      }
    }
  }
}
