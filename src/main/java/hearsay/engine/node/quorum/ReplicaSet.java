package hearsay.engine.node.quorum;

import hearsay.engine.node.peer.Loopback;
import hearsay.engine.protocol.PeerAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The listen addresses of the N replicas that quorums are counted over. Immutable. Different
/// spellings of one address count once.
public final class ReplicaSet {
  public static final ReplicaSet NONE = of(List.of());

  private final Map<PeerAddress, PeerAddress> byEndpoint = new LinkedHashMap<>();

  /// Maps a listed address to the unlisted name under which that replica answers.
  private final Map<PeerAddress, PeerAddress> names;

  private ReplicaSet(List<PeerAddress> addresses, Map<PeerAddress, PeerAddress> names) {
    this.names = Map.copyOf(names);
    for (var address : addresses) {
      byEndpoint.putIfAbsent(Loopback.normalized(address), address);
    }
  }

  public static ReplicaSet of(List<PeerAddress> addresses) {
    return new ReplicaSet(addresses, Map.of());
  }

  public int size() {
    return byEndpoint.size();
  }

  public List<PeerAddress> addresses() {
    return List.copyOf(byEndpoint.values());
  }

  public boolean contains(PeerAddress address) {
    return find(address) != null;
  }

  /// Returns the address as this set spells it, or null if it is not a replica.
  @Nullable PeerAddress find(PeerAddress address) {
    var listed = byEndpoint.get(Loopback.normalized(address));
    if (listed != null) {
      return listed;
    }
    for (var entry : names.entrySet()) {
      if (Loopback.isSameEndpoint(entry.getValue(), address)) {
        return entry.getKey();
      }
    }
    return null;
  }

  /// Returns where to send the messages for an address.
  public PeerAddress destination(PeerAddress address) {
    return names.getOrDefault(address, address);
  }

  /// Lets `name` answer for the listed `alias`, unless `name` already has a place in the set. The
  /// size never changes, and no replica gets two places.
  public ReplicaSet withName(PeerAddress alias, PeerAddress name) {
    var listed = find(alias);
    if (listed == null || contains(name)) {
      return this;
    }
    var next = new HashMap<>(names);
    next.put(listed, name);
    return new ReplicaSet(addresses(), next);
  }

  /// Gives a listed address its place back, because a node has spoken under that address.
  public ReplicaSet heardFrom(PeerAddress sender) {
    if (!names.containsKey(sender)) {
      return this;
    }
    var next = new HashMap<>(names);
    next.remove(sender);
    return new ReplicaSet(addresses(), next);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ReplicaSet set && byEndpoint.keySet().equals(set.byEndpoint.keySet());
  }

  @Override
  public int hashCode() {
    return byEndpoint.keySet().hashCode();
  }

  @Override
  public String toString() {
    return byEndpoint.values().toString();
  }
}
