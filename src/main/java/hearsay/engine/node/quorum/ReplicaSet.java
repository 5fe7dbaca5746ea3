package hearsay.engine.node.quorum;

import hearsay.engine.node.peer.Loopback;
import hearsay.engine.protocol.PeerAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The listen addresses of the N replicas that quorums are counted over. Immutable. Different
/// spellings of one address count once.
public final class ReplicaSet {
  public static final ReplicaSet NONE = of(List.of());

  private final Map<PeerAddress, PeerAddress> byEndpoint = new LinkedHashMap<>();

  private ReplicaSet(List<PeerAddress> addresses) {
    for (var address : addresses) {
      byEndpoint.putIfAbsent(Loopback.normalized(address), address);
    }
  }

  public static ReplicaSet of(List<PeerAddress> addresses) {
    return new ReplicaSet(addresses);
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
    return byEndpoint.get(Loopback.normalized(address));
  }

  /// Replaces an alias with the replica's own address. The set shrinks if it contained both.
  public ReplicaSet renamed(PeerAddress alias, PeerAddress name) {
    var listed = find(alias);
    return listed == null
        ? this
        : of(addresses().stream().map(each -> each.equals(listed) ? name : each).toList());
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
