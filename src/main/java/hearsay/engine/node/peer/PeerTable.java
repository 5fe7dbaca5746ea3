package hearsay.engine.node.peer;

import hearsay.base.text.Detail;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A node's bounded membership table, with its admission and eviction rules. Sender addresses can
/// be spoofed, so [#refusal] restricts the addresses that the node will connect to.
public final class PeerTable {
  /// The maximum number of peers. The limit bounds memory use and the number of sockets that
  /// unknown senders can make this node open.
  public static final int MAX_PEERS = 4_096;

  /// The maximum number of discovered peers. Anyone can flood a discovery list with addresses, so
  /// half of the table is reserved for configured and self-announced peers.
  static final int MAX_LISTED = MAX_PEERS / 2;

  /// How long a failed self-announced peer stays visible to users, in sync intervals. With the
  /// default interval, this is one minute.
  static final int CLAIMED_INTERVALS = 300;

  /// The number of sync intervals (one day by default) for which a failed, unlisted peer is still
  /// probed. Probing lets nodes reconnect after a partition, even if discovery is unavailable.
  static final int UNLISTED_INTERVALS = 432_000;

  private final PeerAddress own;
  private final long syncIntervalNanos;
  private final RandomGenerator random;

  /// Configured and discovered peers, stored apart from self-announced peers so that a flood of
  /// unknown senders cannot slow lookups.
  private final TreeMap<PeerAddress, Peer> knownPeers = new TreeMap<>();

  private final TreeMap<PeerAddress, Peer> claimedPeers = new TreeMap<>();

  private final Set<PeerAddress> forgotten = new LinkedHashSet<>(0);

  public PeerTable(PeerAddress own, long syncIntervalNanos, RandomGenerator random) {
    this.own = own;
    this.syncIntervalNanos = syncIntervalNanos;
    this.random = random;
  }

  public @Nullable Peer find(PeerAddress address) {
    var peer = knownPeers.get(address);
    return peer != null ? peer : claimedPeers.get(address);
  }

  public boolean isEmpty() {
    return size() == 0;
  }

  public boolean isFull() {
    return size() >= MAX_PEERS;
  }

  int size() {
    return knownPeers.size() + claimedPeers.size();
  }

  public int size(boolean areKnown) {
    return group(areKnown).size();
  }

  public List<PeerStatus> statuses() {
    var all = new TreeMap<>(knownPeers);
    all.putAll(claimedPeers);
    return all.values().stream().map(Peer::status).toList();
  }

  /// Returns why this address cannot be a peer, or null if it can.
  public @Nullable Detail refusal(PeerAddress address) {
    return Loopback.refusal(own, address);
  }

  public boolean isForgotten(PeerAddress address) {
    return forgotten.contains(address);
  }

  /// Adds a peer that is not yet in the table and for which [#refusal] returned null.
  public void add(Peer peer) {
    forgotten.remove(peer.address());
    group(peer.isKnown()).put(peer.address(), peer);
  }

  public void setProvenance(Peer peer, Provenance provenance) {
    group(peer.isKnown()).remove(peer.address());
    peer.provenance = provenance;
    group(peer.isKnown()).put(peer.address(), peer);
  }

  /// Marks the discovered peers that are missing from `listed` as unlisted. Missing peers that
  /// never sent a message are removed and returned. They are all removed at once, so that the
  /// `PeerView` cannot replace a removed peer with one that is about to be removed.
  public List<Peer> unlist(List<PeerAddress> listed) {
    var present = Set.copyOf(listed);
    var missing =
        select(
            knownPeers,
            peer -> peer.provenance == Provenance.LISTED && !present.contains(peer.address()));
    var left = missing.stream().filter(Peer::isOnlyListed).toList();
    left.forEach(this::remove);
    missing.forEach(peer -> peer.provenance = Provenance.UNLISTED);
    return left;
  }

  /// Returns the discovery list without the new addresses that would raise the number of discovered
  /// peers above [#MAX_LISTED].
  public List<PeerAddress> admitted(List<PeerAddress> listed) {
    long known =
        knownPeers.values().stream()
            .filter(peer -> peer.provenance != Provenance.CONFIGURED)
            .count();
    var admitted = new ArrayList<PeerAddress>();
    for (var address : listed) {
      if (knownPeers.containsKey(address)) {
        admitted.add(address);
      } else if (known < MAX_LISTED) {
        admitted.add(address);
        known++;
      }
    }
    return admitted;
  }

  /// Removes the peer. It can rejoin by sending a message.
  public void remove(Peer peer) {
    group(peer.isKnown()).remove(peer.address());
  }

  /// Blocks the address from rejoining until it is configured or discovered again.
  public void forget(PeerAddress address) {
    if (forgotten.size() >= MAX_PEERS) {
      forgotten.remove(forgotten.iterator().next());
    }
    forgotten.add(address);
  }

  private Map<PeerAddress, Peer> group(boolean isKnown) {
    return isKnown ? knownPeers : claimedPeers;
  }

  /// Returns the peer to evict from a full table, or null if the new peer may not evict any peer.
  ///
  /// Discovered peers that never sent a message are evicted first, unless the new peer also comes
  /// from discovery. A new peer can evict a less trusted peer. It can also evict an equally trusted
  /// peer that is gone or self-announced. Among equal candidates, a peer that this node never
  /// connected to is chosen first, and then the peer that has been silent longest.
  public @Nullable Peer evictionCandidate(Provenance newcomer) {
    if (newcomer != Provenance.LISTED) {
      var onlyListed = knownPeers.values().stream().filter(Peer::isOnlyListed).findFirst();
      if (onlyListed.isPresent()) {
        return onlyListed.get();
      }
    }
    var others = claimedPeers.isEmpty() ? knownPeers : claimedPeers;
    var weakest =
        others.values().stream()
            .max(
                Comparator.<Peer, Provenance>comparing(peer -> peer.provenance)
                    .thenComparing(Peer::isGone)
                    .thenComparing(peer -> !peer.wasReached)
                    .thenComparing(peer -> peer.lastHeardNanos, Comparator.reverseOrder()))
            .orElseThrow();
    int reason = weakest.provenance.compareTo(newcomer);
    boolean isReplaceable = weakest.isGone() || !weakest.isKnown();
    return reason > 0 || (reason == 0 && isReplaceable) ? weakest : null;
  }

  /// Returns the peers that have been `GONE` for longer than their retention time. A self-announced
  /// peer that this node never connected to might never be probed, and so never become `GONE`. Such
  /// a peer expires once it has been silent for its retention time.
  public List<Peer> expired(long nowNanos) {
    return select(peer ->
        (peer.isGone() && nowNanos - peer.goneNanos >= retentionNanos(peer))
            || (!peer.isKnown()
                && !peer.wasReached
                && nowNanos - peer.lastHeardNanos >= retentionNanos(peer)));
  }

  private long retentionNanos(Peer peer) {
    return switch (peer.provenance) {
      case CONFIGURED, LISTED -> Long.MAX_VALUE;
      case UNLISTED -> UNLISTED_INTERVALS * syncIntervalNanos;
      case CLAIMED -> CLAIMED_INTERVALS * syncIntervalNanos;
    };
  }

  public void recordContact(Peer peer, long nowNanos) {
    peer.lastHeardNanos = nowNanos;
  }

  public void handled(Peer peer, MessageKind kind, ReceiveResult result, long nowNanos) {
    if (result.isCatchingUp(kind)) {
      peer.caughtUpNanos = nowNanos;
    }
  }

  public void reached(Peer peer) {
    peer.wasReached = true;
  }

  /// Marks the peer unreachable, and returns whether it was reachable before.
  public boolean markUnreachable(Peer peer) {
    boolean isNew = peer.isReachable;
    peer.isReachable = false;
    return isNew;
  }

  public List<Peer> reachable(boolean areKnown) {
    return select(group(areKnown), peer -> peer.isReachable);
  }

  public List<Peer> reachable() {
    return select(peer -> peer.isReachable);
  }

  public boolean hasMoreReachableThan(int count, boolean areKnown) {
    var some = group(areKnown);
    if (some.size() <= count) {
      return false;
    }
    int reachable = 0;
    for (var peer : some.values()) {
      if (peer.isReachable && ++reachable > count) {
        return true;
      }
    }
    return false;
  }

  public List<Peer> sample(int count, Predicate<Peer> matches) {
    var candidates = select(matches);
    int size = Math.min(count, candidates.size());
    for (int i = 0; i < size; i++) {
      Collections.swap(candidates, i, random.nextInt(i, candidates.size()));
    }
    return candidates.subList(0, size);
  }

  /// Returns the matching peers in a fixed order, which keeps runs deterministic.
  List<Peer> select(Predicate<Peer> matches) {
    var selected = select(knownPeers, matches);
    selected.addAll(select(claimedPeers, matches));
    return selected;
  }

  private static List<Peer> select(Map<PeerAddress, Peer> some, Predicate<Peer> matches) {
    var selected = new ArrayList<Peer>();
    for (var peer : some.values()) {
      if (matches.test(peer)) {
        selected.add(peer);
      }
    }
    return selected;
  }
}
