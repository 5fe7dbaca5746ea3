package hearsay.engine.node.peer;

import hearsay.engine.protocol.PeerAddress;

/// A mutable entry of the [PeerTable]. The [FailureDetector] maintains the entry's liveness fields.
/// Peers are compared by identity, so a peer that is removed and added again counts as a new peer.
public final class Peer {
  /// The placeholder timestamp for an event that has not occurred.
  public static final long NEVER = Long.MIN_VALUE;

  public static final int LAST_RANK = 2;

  private final PeerAddress address;

  public Provenance provenance;

  public PeerState state = PeerState.ACTIVE;

  /// When the peer was declared gone; valid only while `state` is `GONE`.
  long goneNanos = NEVER;

  long lastHeardNanos = NEVER;

  /// When this node was last known to have all of the peer's updates.
  long caughtUpNanos = NEVER;

  /// Whether the peer is considered reachable. A failed connection attempt clears this flag until a
  /// message arrives or the link opens. A peer that merely stops replying stays reachable and is
  /// still sent updates, because its link may have failed in only one direction.
  public boolean isReachable = true;

  /// Whether an outgoing connection ever succeeded, which proves that the address is real.
  public boolean wasReached;

  /// When the oldest unanswered probe was sent, or [#NEVER].
  long probedNanos = NEVER;

  /// The number of failed connection attempts and unanswered probes since the peer's last message.
  int failures;

  long lastFailureNanos = NEVER;

  public Peer(PeerAddress address, Provenance provenance) {
    this.address = address;
    this.provenance = provenance;
  }

  public PeerAddress address() {
    return address;
  }

  /// Whether the peer came from configuration or discovery, as opposed to announcing itself.
  public boolean isKnown() {
    return provenance != Provenance.CLAIMED;
  }

  /// Whether the peer is on the discovery list but has never sent a message, and so may not exist.
  public boolean isOnlyListed() {
    return provenance == Provenance.LISTED && lastHeardNanos == NEVER;
  }

  /// Returns the peer's priority for membership in the `PeerView`; lower is better.
  public int rank() {
    return provenance == Provenance.CONFIGURED ? 0 : isOnlyListed() ? LAST_RANK : 1;
  }

  public boolean isActive() {
    return state == PeerState.ACTIVE;
  }

  public boolean isSuspect() {
    return state == PeerState.SUSPECT;
  }

  public boolean isGone() {
    return state == PeerState.GONE;
  }

  PeerStatus status() {
    return new PeerStatus(address, provenance, state, lastHeardNanos, caughtUpNanos);
  }

  @Override
  public String toString() {
    return address + " " + state;
  }
}
