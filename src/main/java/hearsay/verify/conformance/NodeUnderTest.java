package hearsay.verify.conformance;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.tls.Identity;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The node under test.
///
/// @param discovery the node's discovery server, or null if it has none
/// @param restart the action that restarts the node, or null if the node cannot be restarted
/// @param identity the fake peers' TLS credentials, or null for plain TCP
/// @param timeout how long the node may take to reply or to close a connection
public record NodeUnderTest(
    PeerAddress address,
    Rule rule,
    @Nullable URI discovery,
    @Nullable Restart restart,
    @Nullable Identity identity,
    Duration timeout) {
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);

  public NodeUnderTest {
    require(timeout.isPositive(), "the timeout must be positive");
    Feature.EXTERNAL_NODES.require(rule);
  }

  /// Whether the node runs the PN-counter rather than the versioned counter.
  boolean isPn() {
    return switch (rule.type()) {
      case PN -> true;
      case VERSIONED -> false;
      case CART, CUSTOM_COUNTER -> throw Feature.EXTERNAL_NODES.refused();
    };
  }

  @FunctionalInterface
  public interface Restart {
    /// Restarts the node at the same address. May return before the node is listening.
    void run() throws IOException, InterruptedException;
  }
}
