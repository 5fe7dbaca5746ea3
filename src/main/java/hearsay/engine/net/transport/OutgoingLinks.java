package hearsay.engine.net.transport;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A node's outgoing [PeerLink]s and the bounded pool of connections that they share.
final class OutgoingLinks {
  /// The maximum number of open connections. The least recently used one is closed to make room.
  static final int MAX_OPEN = 32;

  /// Idle links are removed each time this many links have been added. The value is above a node's
  /// limit of 4,096 peers.
  static final int MAX_IDLE_LINKS = 8_192;

  /// The maximum number of concurrent connection attempts to unconfigured peers, per
  /// `DialPriority`. An attempt counts toward [#MAX_OPEN] only once it succeeds.
  static final int MAX_UNCONFIGURED_DIALS = 16;

  /// The interval between eviction attempts while waiting for room in the connection pool.
  private static final long SLOT_WAIT_MILLIS = 20;

  private final LocalEndpoint own;
  private final FrameEncoder encoder;
  private final TransportObserver observer;
  private final SendQueueBudget waiting = new SendQueueBudget();
  private final ConcurrentHashMap<PeerAddress, PeerLink> links = new ConcurrentHashMap<>();

  private final Set<PeerLink> open = ConcurrentHashMap.newKeySet();

  private final Semaphore slots = new Semaphore(MAX_OPEN);
  private final Map<DialPriority, DialLane> lanes = new EnumMap<>(DialPriority.class);
  private final Set<PeerAddress> configured = ConcurrentHashMap.newKeySet();
  private final AtomicLong uses = new AtomicLong();
  private final AtomicInteger sweepAt = new AtomicInteger(MAX_IDLE_LINKS);
  private volatile Set<PeerAddress> listed = Set.of();
  private volatile Transport.@Nullable Receiver receiver;
  private volatile boolean isClosed;

  OutgoingLinks(LocalEndpoint own, TransportObserver observer) {
    this.own = own;
    this.encoder = new FrameEncoder(own.address());
    this.observer = observer;
    for (var priority : DialPriority.values()) {
      var isConfigured = priority == DialPriority.CONFIGURED;
      lanes.put(priority, new DialLane(isConfigured ? MAX_OPEN : MAX_UNCONFIGURED_DIALS));
    }
  }

  void start(Transport.Receiver node) {
    receiver = node;
  }

  Transport.Receiver receiver() {
    return Objects.requireNonNull(receiver, "the transport has not been started");
  }

  LocalEndpoint own() {
    return own;
  }

  FrameEncoder encoder() {
    return encoder;
  }

  TransportObserver observer() {
    return observer;
  }

  SendQueueBudget waiting() {
    return waiting;
  }

  void send(PeerAddress to, Message message) {
    var use = uses.incrementAndGet();
    withLink(to, link -> link.send(message, use));
  }

  void configured(List<PeerAddress> peers) {
    configured.addAll(peers);
  }

  void listed(List<PeerAddress> peers) {
    listed = Set.copyOf(peers);
  }

  boolean needsPacing(PeerAddress peer) {
    return configured.size() > MAX_OPEN && configured.contains(peer);
  }

  DialPriority priority(PeerLink link) {
    if (configured.contains(link.peer())) {
      return DialPriority.CONFIGURED;
    } else if (link.wasReached()) {
      return DialPriority.REACHED;
    }
    return listed.contains(link.peer()) ? DialPriority.LISTED : DialPriority.CLAIMED;
  }

  DialLane lane(DialPriority priority) {
    return Objects.requireNonNull(lanes.get(priority));
  }

  void disconnect(PeerAddress peer) {
    existing(peer).ifPresent(PeerLink::disconnect);
  }

  void block(PeerAddress peer) {
    withLink(peer, PeerLink::block);
  }

  void awaitBlocked(PeerAddress peer) {
    existing(peer).ifPresent(PeerLink::awaitBlocked);
  }

  void unblock(PeerAddress peer) {
    existing(peer).ifPresent(PeerLink::unblock);
  }

  /// Called when the first frame arrives on an incoming connection from `peer`.
  void onReceivedFrom(PeerAddress peer) {
    withLink(peer, PeerLink::onReceived);
    existing(peer).ifPresent(this::findAliases);
  }

  void opened(PeerLink link) {
    open.add(link);
  }

  void closed(PeerLink link) {
    open.remove(link);
    slots.release();
  }

  /// Checks whether `link` and another link reach the same peer at different addresses. If so,
  /// disconnects the redundant link and notifies the node. The caller must not hold a link's lock.
  void findAliases(PeerLink link) {
    for (var other : open) {
      if (other.isAliasOf(link)) {
        merge(other, link);
      } else if (link.isAliasOf(other)) {
        merge(link, other);
      }
    }
  }

  private void merge(PeerLink alias, PeerLink name) {
    alias.disconnect();
    receiver().aliasFound(alias.peer(), name.peer());
  }

  int openConnections(PeerAddress peer) {
    return existing(peer).map(PeerLink::openConnections).orElse(0);
  }

  boolean isWriting() {
    return open.stream().anyMatch(PeerLink::isWriting);
  }

  /// Permanently closes all links, including any that are created later.
  void close(boolean isReset) {
    isClosed = true;
    links.values().forEach(link -> link.close(isReset));
  }

  private Optional<PeerLink> existing(PeerAddress peer) {
    return Optional.ofNullable(links.get(peer));
  }

  /// Applies the action to the peer's link, retrying if another thread discards that link.
  private void withLink(PeerAddress peer, Predicate<PeerLink> action) {
    while (!action.test(link(peer))) {
      Thread.onSpinWait();
    }
  }

  private PeerLink link(PeerAddress peer) {
    var known = links.get(peer);
    if (known != null) {
      return known;
    }
    if (links.size() >= sweepAt.get()) {
      sweep();
    }
    var link = links.computeIfAbsent(peer, address -> new PeerLink(address, this));
    if (isClosed) {
      link.close(true);
    }
    return link;
  }

  /// Removes idle links, but keeps links to configured or discovered peers for alias detection.
  private void sweep() {
    links
        .values()
        .removeIf(link ->
            !configured.contains(link.peer()) && !listed.contains(link.peer()) && link.retire());
    sweepAt.set(links.size() + MAX_IDLE_LINKS);
  }

  /// Waits for a connection slot, evicting another connection if needed. Returns false if
  /// cancelled.
  boolean acquireSlot(BooleanSupplier isCancelled) {
    try {
      while (!slots.tryAcquire()) {
        if (isCancelled.getAsBoolean()) {
          return false;
        }
        closeLeastRecentlyUsed();
        if (slots.tryAcquire(SLOT_WAIT_MILLIS, MILLISECONDS)) {
          return true;
        }
      }
      return true;
    } catch (InterruptedException e) {
      return false; // treat an interrupt as cancellation
    }
  }

  void releaseSlot() {
    slots.release();
  }

  private void closeLeastRecentlyUsed() {
    open.stream()
        .filter(PeerLink::isEvictable)
        .min(Comparator.comparingLong(PeerLink::lastUse))
        .ifPresent(PeerLink::evict);
  }
}
