package hearsay.engine.net.discovery;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.protocol.PeerAddress;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// The discovery server's table of nodes, whose entries expire unless renewed within the TTL.
///
/// One host may register at most half of the table's capacity. Only entries that were never renewed
/// are evicted to make room, so a flood of registrations cannot lock out or displace live nodes.
/// All time arguments must come from a monotonic clock. Thread-safe.
final class Registry {
  /// The maximum number of registered nodes. A peer list of this length takes about 600 KB.
  static final int CAPACITY = 10_000;

  /// One registered node.
  ///
  /// @param number the position in registration order
  /// @param source the host that sent the registration
  /// @param isConfirmed whether the entry has been renewed at least once
  record Registration(
      long number,
      PeerAddress address,
      InetAddress source,
      String token,
      boolean isConfirmed,
      long seenNanos) {
    private Registration seenAgain(long nowNanos) {
      return new Registration(number, address, source, token, true, nowNanos);
    }
  }

  /// A snapshot of the registry.
  ///
  /// @param version a number that changes when a node joins or leaves, but not on a heartbeat
  /// @param registrations the entries, oldest first, so that established nodes precede any fake
  ///   entries that are added later
  record Listing(long version, List<Registration> registrations) {
    Listing {
      registrations = List.copyOf(registrations);
    }
  }

  enum RegisterResult {
    NEW,
    KNOWN,
    FULL
  }

  enum DeregisterResult {
    REMOVED,
    UNKNOWN,
    /// The request's token differs from the token that the node registered with.
    REFUSED
  }

  private final Duration ttl;
  private final int capacity;

  // Ordered by last renewal, so expired entries are always at the front.
  private final SequencedMap<PeerAddress, Registration> registrations = new LinkedHashMap<>();
  private long version;

  Registry(Duration ttl, int capacity) {
    require(ttl.isPositive(), "the TTL must be positive");
    require(capacity >= 1, "the capacity must be positive");
    this.ttl = ttl;
    this.capacity = capacity;
  }

  Duration ttl() {
    return ttl;
  }

  int capacity() {
    return capacity;
  }

  int capacityPerHost() {
    return (capacity + 1) / 2;
  }

  /// Adds or renews a registration. A renewal keeps the original deregistration token.
  synchronized RegisterResult register(
      PeerAddress address, InetAddress source, String token, long nowNanos) {
    if (heartbeat(address, nowNanos)) {
      return RegisterResult.KNOWN;
    }
    if (!makeRoom(source)) {
      return RegisterResult.FULL;
    }
    version++;
    registrations.putLast(
        address, new Registration(version, address, source, token, false, nowNanos));
    return RegisterResult.NEW;
  }

  private boolean makeRoom(InetAddress source) {
    Predicate<Registration> isOfSource = registration -> registration.source().equals(source);
    if (registrations.size() >= capacityPerHost()
        && registrations.values().stream().filter(isOfSource).count() >= capacityPerHost()) {
      return evictUnconfirmed(isOfSource);
    }
    return registrations.size() < capacity || evictUnconfirmed(_ -> true);
  }

  private boolean evictUnconfirmed(Predicate<Registration> candidates) {
    var displaced =
        registrations.values().stream()
            .filter(registration -> !registration.isConfirmed())
            .filter(candidates)
            .findFirst();
    displaced.ifPresent(registration -> registrations.remove(registration.address()));
    return displaced.isPresent();
  }

  /// Renews a registration. Returns false if the node is unknown or has expired.
  synchronized boolean heartbeat(PeerAddress address, long nowNanos) {
    removeExpired(nowNanos);
    var known = registrations.get(address);
    if (known != null) {
      registrations.putLast(address, known.seenAgain(nowNanos));
    }
    return known != null;
  }

  /// Removes a node if the token matches. An empty token never matches.
  synchronized DeregisterResult deregister(PeerAddress address, String token, long nowNanos) {
    removeExpired(nowNanos);
    var known = registrations.get(address);
    if (known == null) {
      return DeregisterResult.UNKNOWN;
    }
    if (token.isEmpty() || !known.token().equals(token)) {
      return DeregisterResult.REFUSED;
    }
    registrations.remove(address);
    version++;
    return DeregisterResult.REMOVED;
  }

  synchronized int size(long nowNanos) {
    removeExpired(nowNanos);
    return registrations.size();
  }

  synchronized long version(long nowNanos) {
    removeExpired(nowNanos);
    return version;
  }

  synchronized Listing listing(long nowNanos) {
    removeExpired(nowNanos);
    var oldestFirst = Comparator.comparingLong(Registration::number);
    return new Listing(version, registrations.values().stream().sorted(oldestFirst).toList());
  }

  private void removeExpired(long nowNanos) {
    var ttlNanos = ttl.toNanos();
    while (!registrations.isEmpty()
        && nowNanos - registrations.firstEntry().getValue().seenNanos() > ttlNanos) {
      registrations.pollFirstEntry();
      version++;
    }
  }
}
