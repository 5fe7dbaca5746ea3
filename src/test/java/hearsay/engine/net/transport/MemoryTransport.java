package hearsay.engine.net.transport;

import static hearsay.base.contract.Contract.require;

import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The in-memory counterpart of [TcpTransport]. It has no limit on connections, and its buffers
/// never fill up.
final class MemoryTransport implements Transport {
  final MemoryNetwork network;
  final TransportObserver observer;
  final SendQueueBudget waiting = new SendQueueBudget();
  final List<MemoryConnection> incoming = new ArrayList<>();

  private final PeerAddress address;
  private final Map<PeerAddress, MemoryLink> links = new LinkedHashMap<>();
  private final Set<PeerAddress> blocked = new HashSet<>();
  private @Nullable Receiver receiver;
  private boolean isClosed;

  MemoryTransport(MemoryNetwork network, PeerAddress address, TransportObserver observer) {
    this.network = network;
    this.address = address;
    this.observer = observer;
  }

  @Override
  public PeerAddress address() {
    return address;
  }

  @Override
  public void start(Receiver node) {
    require(receiver == null, "the transport is already started");
    receiver = node;
  }

  Receiver receiver() {
    return Objects.requireNonNull(receiver, "the transport has not been started");
  }

  MemoryLink link(PeerAddress peer) {
    return links.computeIfAbsent(peer, _ -> new MemoryLink(this, peer));
  }

  boolean isBlocked(PeerAddress sender) {
    return blocked.contains(sender);
  }

  @Override
  public void send(PeerAddress to, Message message) {
    if (isClosed) {
      observer.unsent(to, message, LossReason.NODE_DOWN);
    } else {
      link(to).send(message);
    }
  }

  @Override
  public void disconnect(PeerAddress peer) {
    link(peer).disconnect();
  }

  @Override
  public void block(PeerAddress peer, Direction direction) {
    switch (direction) {
      case OUTGOING -> link(peer).block();
      case INCOMING -> {
        blocked.add(peer);
        from(peer).forEach(it -> it.closeIncoming(LossReason.SEVERED.detail(), false));
      }
    }
  }

  @Override
  public void unblock(PeerAddress peer, Direction direction) {
    switch (direction) {
      case OUTGOING -> link(peer).unblock();
      case INCOMING -> blocked.remove(peer);
    }
  }

  @Override
  public long waitingBytes() {
    return waiting.sum();
  }

  @Override
  public int openConnections(PeerAddress peer, Direction direction) {
    return switch (direction) {
      case OUTGOING -> link(peer).isConnected() ? 1 : 0;
      case INCOMING -> from(peer).size();
    };
  }

  private List<MemoryConnection> from(PeerAddress peer) {
    return incoming.stream().filter(it -> peer.equals(it.knownSender())).toList();
  }

  @Override
  public void abort() {
    close(true);
  }

  @Override
  public void close() {
    close(false);
  }

  private void close(boolean isReset) {
    isClosed = true;
    network.remove(this);
    links.values().forEach(link -> link.stop(LossReason.NODE_DOWN, isReset));
    List.copyOf(incoming).forEach(it -> it.closeIncoming(LossReason.NODE_DOWN.detail(), isReset));
  }
}
