package hearsay.engine.net.discovery;

/// A node's entry on a discovery server's list, which a [DiscoveryClient] keeps renewing.
public interface Lease extends AutoCloseable {
  /// Stops the heartbeats and deregisters the node. It may block for a second. Idempotent.
  @Override
  void close();

  /// Stops the heartbeats without deregistering the node. The entry later expires. Idempotent.
  void abandon();
}
