package hearsay.verify.conformance;

import java.util.Locale;

/// A group of conformance cases. The topics are declared in the recommended order for implementing
/// and grading a node.
public enum CaseTopic {
  /// Frame boundaries and sender addresses.
  FRAMING,
  /// Several frames in one write.
  PACKING,
  /// One frame in several writes.
  TRICKLING,
  /// Merging counter states.
  COUNTING,
  DIGESTS,
  /// Range requests and states that span several frames.
  PAGING,
  /// Malformed input.
  HOSTILE,
  /// Slow, silent or unreachable peers.
  LIVENESS,
  DISCOVERY,
  RESTART,
  /// Protocol features that a node may omit.
  OPTIONAL;

  public String title() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns whether this topic's cases inspect the node's whole state. Such cases cannot run in
  /// parallel.
  boolean isExclusive() {
    return switch (this) {
      case DIGESTS, PAGING, RESTART -> true;
      case FRAMING, PACKING, TRICKLING, COUNTING, HOSTILE, LIVENESS, DISCOVERY, OPTIONAL -> false;
    };
  }
}
