package hearsay.engine.net.transport;

import hearsay.base.text.Detail;
import hearsay.engine.fault.FaultDecision;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Transport decorator that injects network faults. Each incoming frame is delayed by the base
/// latency plus the link's latency and jitter. A seeded random generator decides whether the frame
/// is delivered, lost or duplicated. Cutting a link closes its sockets and drops its in-flight
/// frames.
///
/// Delaying frames never blocks socket reads, and the number of delayed frames is bounded. A frame
/// with no delay is delivered on the thread that read it, unless the cluster clock is paused.
public final class FaultyTransport implements Transport {
  /// The maximum number of incoming links to track. It is above a node's limit of 4,096 peers.
  static final int MAX_LINKS = 8_192;

  private final Transport inner;
  private final TransportObserver observer;
  private final HeldFrames frames;
  private final long seed;
  private final Function<PeerAddress, String> names;
  private final ConcurrentHashMap<PeerAddress, FaultyLink> links = new ConcurrentHashMap<>();

  /// The lock for changing faults. It keeps this transport and the wrapped transport in agreement
  /// about which links are cut.
  private final Object faultsLock = new Object();

  private final Set<PeerAddress> severedIncoming = new HashSet<>();
  private final Set<PeerAddress> severedOutgoing = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Interceptor interceptor;

  /// Wraps a transport.
  ///
  /// @param hopNanos supplies the base latency, as measured by the clock; called for each frame
  /// @param seed the random seed that determines which frames are affected by faults
  /// @param names maps addresses to node names. Each link's random seed is derived from node names,
  ///   because addresses vary between runs.
  public FaultyTransport(
      Transport inner,
      Clock clock,
      LongSupplier hopNanos,
      TransportObserver observer,
      long seed,
      Function<PeerAddress, String> names) {
    this.names = names;
    this.inner = inner;
    this.observer = observer;
    this.frames = new HeldFrames(clock, hopNanos, observer);
    this.seed = seed;
  }

  /// Sets the faults on the link from `peer`. Cutting the link closes its sockets and drops
  /// in-flight frames, but keeps frames that are already in the node's mailbox.
  public void setIncomingFaults(PeerAddress peer, LinkFaults faults) {
    synchronized (faultsLock) {
      link(peer).ifPresent(link -> link.setFaults(faults));
      change(peer, Direction.INCOMING, severedIncoming, faults.isSevered());
    }
  }

  /// Cuts or heals the link to `peer`. Other faults are ignored here because the receiving node
  /// applies them. After cutting a link, call [#awaitBlocked] to wait for its socket to close.
  /// Cutting an open connection calls [Receiver#sendingEnded], and healing [Receiver#linkOpened].
  public void setOutgoingFaults(PeerAddress peer, LinkFaults faults) {
    synchronized (faultsLock) {
      boolean breaks = faults.isSevered() && inner.openConnections(peer, Direction.OUTGOING) > 0;
      change(peer, Direction.OUTGOING, severedOutgoing, faults.isSevered());
      if (breaks) {
        link(peer).ifPresent(FaultyLink::connectionEnded);
      }
    }
  }

  /// Sets the interceptor of later messages, or removes it.
  public void intercept(@Nullable Interceptor next) {
    interceptor = next;
  }

  /// Passes a frame that was taken off its link to the node, even while the clock is paused.
  public void deliver(FrameId id, Frame frame) {
    frames.receiver().frameReceived(id, frame);
  }

  /// Takes over a frame that an earlier transport was delaying. It keeps its due time, later frames
  /// do not overtake it, and its delay is not reported again. Whether the link's faults lose it is
  /// drawn again, unless it has passed the point of loss.
  ///
  /// @param copies the counter that numbers the frame's duplicates
  public void restoreDelayed(
      FrameId id, Frame frame, long sentNanos, long dueNanos, AtomicInteger copies) {
    onLink(id, frame, link -> link.restore(id, frame, sentNanos, dueNanos, copies));
  }

  /// Takes over a frame that an earlier transport had yet to delay, as if it had just been read.
  /// Until this transport has started, the clock must be paused.
  public void restoreUnread(FrameId id, Frame frame) {
    onLink(id, frame, link -> link.arrived(id, frame));
  }

  private void onLink(FrameId id, Frame frame, Consumer<FaultyLink> action) {
    var from = frame.sender();
    link(from).ifPresentOrElse(action, () -> observer.lost(id, from, LossReason.HOLD_FULL));
  }

  /// Makes the next message to a restarted peer open a new connection without a backoff.
  public void reconnect(PeerAddress peer) {
    synchronized (faultsLock) {
      if (!severedOutgoing.contains(peer)) {
        inner.disconnect(peer);
        inner.block(peer, Direction.OUTGOING);
        inner.unblock(peer, Direction.OUTGOING);
      }
    }
  }

  /// Returns the delayed frames, each link's in the order of their arrival.
  public List<HeldFrame> held() {
    return links.values().stream().flatMap(link -> link.held().stream()).toList();
  }

  public Optional<HeldFrame> held(FrameId id) {
    return links.values().stream().flatMap(link -> link.held(id).stream()).findAny();
  }

  /// Waits for deliveries in progress to finish, and returns false on timeout. No new delivery
  /// starts while the clock is paused.
  public boolean awaitDeliveries(long timeoutNanos) {
    var busy = new ArrayList<>(links.values());
    var scheduler = frames.clock().scheduler();
    return scheduler.await(
        () -> {
          busy.removeIf(link -> !link.isDelivering());
          return busy.isEmpty();
        },
        Duration.ofNanos(timeoutNanos));
  }

  private void change(
      PeerAddress peer, Direction direction, Set<PeerAddress> severed, boolean isSevered) {
    if (isSevered && severed.add(peer)) {
      inner.block(peer, direction);
    } else if (!isSevered && severed.remove(peer)) {
      inner.unblock(peer, direction);
    }
  }

  @Override
  public PeerAddress address() {
    return inner.address();
  }

  @Override
  public void start(Receiver receiver) {
    frames.start(receiver);
    inner.start(new FaultyReceiver(receiver));
  }

  @Override
  public void send(PeerAddress to, Message message) {
    observer.queued();
    var manual = interceptor;
    if (manual == null || severedOutgoing.contains(to) || manual.onSend(address(), to, message)) {
      inner.send(to, message);
    } else {
      observer.unsent(to, message, LossReason.UNREACHABLE);
    }
  }

  @Override
  public void configured(List<PeerAddress> peers) {
    inner.configured(peers);
  }

  @Override
  public void listed(List<PeerAddress> peers) {
    inner.listed(peers);
  }

  @Override
  public void disconnect(PeerAddress peer) {
    inner.disconnect(peer);
  }

  @Override
  public void block(PeerAddress peer, Direction direction) {
    inner.block(peer, direction);
  }

  @Override
  public void unblock(PeerAddress peer, Direction direction) {
    inner.unblock(peer, direction);
  }

  @Override
  public void awaitBlocked(PeerAddress peer) {
    inner.awaitBlocked(peer);
  }

  @Override
  public long waitingBytes() {
    return inner.waitingBytes();
  }

  @Override
  public int openConnections(PeerAddress peer, Direction direction) {
    return inner.openConnections(peer, direction);
  }

  @Override
  public void close() {
    loseAll();
    inner.close();
  }

  @Override
  public void abort() {
    loseAll();
    inner.abort();
  }

  private void loseAll() {
    frames.close();
    links.values().forEach(link -> link.loseAll(LossReason.NODE_DOWN));
  }

  /// Returns the link from `peer`, creating it if necessary. Returns empty if a new link would
  /// exceed [#MAX_LINKS].
  private Optional<FaultyLink> link(PeerAddress peer) {
    var known = links.get(peer);
    if (known != null) {
      return Optional.of(known);
    }
    if (links.size() >= MAX_LINKS) {
      links.values().removeIf(FaultyLink::isIdle);
    }
    return links.size() >= MAX_LINKS
        ? Optional.empty()
        : Optional.of(links.computeIfAbsent(peer, this::newLink));
  }

  private FaultyLink newLink(PeerAddress peer) {
    return new FaultyLink(
        peer, frames, FaultDecision.linkSeed(seed, names.apply(peer), names.apply(address())));
  }

  private final class FaultyReceiver implements Receiver {
    private final Receiver node;

    FaultyReceiver(Receiver node) {
      this.node = node;
    }

    @Override
    public void frameReceived(FrameId id, Frame frame) {
      var manual = interceptor;
      if (manual != null && manual.onArrival(address(), id, frame)) {
        return;
      }
      onLink(id, frame, link -> link.arrived(id, frame));
    }

    @Override
    public void peerUnreachable(PeerAddress peer, Detail reason) {
      node.peerUnreachable(peer, reason);
    }

    @Override
    public void linkOpened(PeerAddress peer) {
      node.linkOpened(peer);
    }

    @Override
    public void aliasFound(PeerAddress alias, PeerAddress name) {
      node.aliasFound(alias, name);
    }

    @Override
    public void connectionOpened(PeerAddress peer) {
      node.connectionOpened(peer);
    }

    @Override
    public void connectionLost(PeerAddress peer) {
      node.connectionLost(peer);
    }

    @Override
    public void sendingEnded(PeerAddress peer) {
      link(peer).ifPresent(FaultyLink::connectionEnded);
    }
  }
}
