package hearsay.engine.net.discovery;

import java.net.URI;

/// A running discovery server, such as a [DiscoveryServer].
public interface DiscoveryService extends AutoCloseable {
  URI url();

  /// Stops the server, which forgets its list. Idempotent.
  @Override
  void close();
}
