package hearsay.engine.net.discovery;

import hearsay.engine.net.http.Call;
import hearsay.engine.net.http.CallResult;

/// What carries a node's requests to the discovery server. Thread-safe.
interface Connections {
  CallResult send(Call call) throws InterruptedException;

  /// Sends a request for the peer list, which is expensive and must not delay heartbeats.
  CallResult sendForList(Call call) throws InterruptedException;

  ListingCache listings();
}
