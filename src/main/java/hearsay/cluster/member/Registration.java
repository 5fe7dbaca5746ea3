package hearsay.cluster.member;

import hearsay.base.text.Detail;
import hearsay.cluster.observe.ExternalNodes;
import hearsay.engine.net.discovery.DiscoveryClient;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import java.net.URI;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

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
  private final DiscoveryClient client;
  private volatile boolean isClosed;

  private record Streak(boolean isOk, int length) {}

  Registration(
      URI server,
      @Nullable Identity identity,
      String node,
      PeerAddress address,
      Journal journal,
      ExternalNodes externalNodes,
      BooleanSupplier isLargeCluster) {
    this.node = node;
    this.journal = journal;
    this.externalNodes = externalNodes;
    this.isLargeCluster = isLargeCluster;
    this.client = DiscoveryClient.start(server, identity, address, new DiscoveryListener());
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
    }
  }
}
