package hearsay.journal.event;

import hearsay.engine.fault.LinkFaults;

/// A directed link between two named nodes.
public record Link(String from, String to) {
  /// The multiplier for Fibonacci hashing (Knuth, TAOCP 3, 6.4).
  private static final int HASH_MULTIPLIER = 0x9E3779B9;

  public Link reversed() {
    return new Link(to, from);
  }

  /// Returns the canonical form of this link, which is the same for both directions.
  public Link undirected() {
    return from.compareTo(to) <= 0 ? this : reversed();
  }

  /// Returns the faults in `wanted` that this link supports. A link to an external node can only be
  /// cut. All other faults are injected at the receiver, which must therefore be a local node.
  public LinkFaults supportedFaults(LinkFaults wanted) {
    return NodeNames.isAddress(to) ? LinkFaults.NONE.withSevered(wanted.isSevered()) : wanted;
  }

  /// Replaces the record's default hash code, which often collides for similar node names.
  @Override
  public int hashCode() {
    return from.hashCode() * HASH_MULTIPLIER + to.hashCode();
  }

  @Override
  public String toString() {
    return NodeNames.printable(from) + "→" + NodeNames.printable(to);
  }
}
