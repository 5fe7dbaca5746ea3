package hearsay.engine.wal;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import java.nio.file.Path;

/// The configuration of a log. A log written by another node or for another counter type is
/// refused.
///
/// @param directory the log directory, which is created if it does not exist
/// @param node the node's name, 1 to 255 bytes in UTF-8
/// @param segmentBytes the preallocated size of a segment. A large snapshot gets a larger segment.
public record WalSettings(Path directory, String node, Rule rule, int segmentBytes) {
  public static final int MIN_SEGMENT_BYTES = 4_096;

  /// The default segment size. About 60,000 records fit, so a new segment is rarely needed.
  public static final int DEFAULT_SEGMENT_BYTES = 4 << 20;

  /// The maximum segment size, which bounds the time to preallocate and to replay a segment.
  public static final int MAX_SEGMENT_BYTES = 1 << 30;

  public WalSettings {
    Feature.LOG.require(rule);
    require(
        segmentBytes >= MIN_SEGMENT_BYTES && segmentBytes <= MAX_SEGMENT_BYTES,
        "a segment takes 4,096 bytes to 1 GiB");
  }

  public static WalSettings of(Path directory, String node, Rule rule) {
    return new WalSettings(directory, node, rule, DEFAULT_SEGMENT_BYTES);
  }
}
