package hearsay.verify.maelstrom;

import static hearsay.base.contract.Contract.require;

/// The gossip timing of a Maelstrom node.
///
/// @param syncIntervalNanos the anti-entropy interval without any back-off; at least 1 ms
/// @param batchDelayNanos how long to collect frames for a peer before sending them as one message
public record MaelstromSettings(long syncIntervalNanos, long batchDelayNanos) {
  public MaelstromSettings {
    require(batchDelayNanos >= 0, "the batching delay must not be negative");
  }
}
