package hearsay.journal.event;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.node.NodeSettings;

/// The adjustable gossip parameters of [NodeSettings]. `syncIntervalMillis` is in cluster time.
public record GossipSettings(int fanout, int syncIntervalMillis, int maxSyncPeers) {
  public static final int MAX_PEERS = 16;
  public static final int MIN_INTERVAL_MILLIS = 20;
  public static final int MAX_INTERVAL_MILLIS = 10_000;

  public static final GossipSettings DEFAULT =
      withInterval(NodeSettings.DEFAULT_SYNC_INTERVAL_NANOS);

  public GossipSettings {
    require(fanout >= 1 && fanout <= MAX_PEERS, "the fanout must be 1 to 16");
    require(
        syncIntervalMillis >= MIN_INTERVAL_MILLIS && syncIntervalMillis <= MAX_INTERVAL_MILLIS,
        "the sync interval must be 20 ms to 10 s");
    require(maxSyncPeers >= 1 && maxSyncPeers <= MAX_PEERS, "a round must contact 1 to 16 peers");
  }

  public static GossipSettings withInterval(long syncIntervalNanos) {
    return new GossipSettings(
        NodeSettings.DEFAULT_FANOUT,
        (int) (syncIntervalNanos / 1_000_000),
        NodeSettings.DEFAULT_MAX_SYNC_PEERS);
  }
}
