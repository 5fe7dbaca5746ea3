package hearsay.journal.snapshot;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The state of one directed link.
///
/// @param sockets open connections by ID; a connection is removed when either end closes it
/// @param pushes for each known replica ID, whether the link is in that replica's broadcast tree
public record LinkSnapshot(
    Link link,
    LinkFaults faults,
    PMap<Long, SocketSnapshot> sockets,
    Traffic traffic,
    PMap<ActorId, Boolean> pushes) {

  public LinkSnapshot {
    pushes = EagerPushSet.of(pushes);
  }

  /// Cumulative traffic statistics of a link.
  ///
  /// @param framesSent includes injected duplicates
  /// @param framesUseful delivered frames that changed the receiver's state or buffer
  /// @param framesUnsent frames dropped before they were written to a socket
  /// @param losses the number of lost and unsent frames by reason
  /// @param lastDeliveredAtNanos cluster time, valid only after the first delivery
  public record Traffic(
      long framesSent,
      long framesDelivered,
      long framesUseful,
      long framesLost,
      long framesUnsent,
      long bytesSent,
      PMap<Detail, Long> losses,
      long lastDeliveredAtNanos,
      Latency latency) {
    /// The maximum number of distinct loss reasons per link. A limit is needed because reasons can
    /// contain numbers, and each different number makes a distinct reason.
    static final int MAX_REASONS = 16;

    static final Traffic NONE =
        new Traffic(0, 0, 0, 0, 0, 0, HashTreePMap.empty(), 0, Latency.NONE);

    public Traffic sent(int bytes) {
      return new Traffic(
          framesSent + 1,
          framesDelivered,
          framesUseful,
          framesLost,
          framesUnsent,
          bytesSent + bytes,
          losses,
          lastDeliveredAtNanos,
          latency);
    }

    public Traffic delivered(boolean changedState, long atNanos, Latency measured) {
      return new Traffic(
          framesSent,
          framesDelivered + 1,
          framesUseful + (changedState ? 1 : 0),
          framesLost,
          framesUnsent,
          bytesSent,
          losses,
          atNanos,
          measured);
    }

    public Traffic lost(Detail reason, boolean wasSent) {
      return new Traffic(
          framesSent,
          framesDelivered,
          framesUseful,
          framesLost + (wasSent ? 1 : 0),
          framesUnsent + (wasSent ? 0 : 1),
          bytesSent,
          counted(reason),
          lastDeliveredAtNanos,
          latency);
    }

    private PMap<Detail, Long> counted(Detail reason) {
      var known = losses.get(reason);
      return known == null && losses.size() >= MAX_REASONS
          ? losses
          : losses.plus(reason, known == null ? 1 : known + 1);
    }
  }

  public static LinkSnapshot fresh(Link link) {
    return new LinkSnapshot(
        link, LinkFaults.NONE, HashTreePMap.empty(), Traffic.NONE, EagerPushSet.NONE);
  }

  public int openSockets() {
    return sockets.size();
  }

  /// Whether the link has at least one socket and all its sockets use TLS.
  public boolean isEncrypted() {
    for (var socket : sockets.values()) {
      if (socket.verifiedPeer() == null) {
        return false;
      }
    }
    return !sockets.isEmpty();
  }

  /// Whether the link is not cut and its loss rate is below 100%.
  public boolean isPassable() {
    return faults.isPassable();
  }

  boolean isUntouched() {
    return sockets.isEmpty() && faults.equals(LinkFaults.NONE) && traffic.equals(Traffic.NONE);
  }

  public LinkSnapshot withFaults(LinkFaults newFaults) {
    return new LinkSnapshot(link, newFaults, sockets, traffic, pushes);
  }

  public LinkSnapshot opened(SocketSnapshot socket) {
    return new LinkSnapshot(
        link, faults, sockets.plus(socket.connection(), socket), traffic, pushes);
  }

  public LinkSnapshot closed(long connection) {
    return new LinkSnapshot(link, faults, sockets.minus(connection), traffic, pushes);
  }

  public LinkSnapshot sent(long connection, int bytes) {
    var socket = sockets.get(connection);
    var counted = socket == null ? sockets : sockets.plus(connection, socket.sent(bytes));
    return new LinkSnapshot(link, faults, counted, traffic.sent(bytes), pushes);
  }

  /// Counts a delivered message. `tookNanos` is the latency in real time, or null if unknown.
  public LinkSnapshot delivered(boolean changedState, @Nullable Long tookNanos, long atNanos) {
    var latency = tookNanos == null ? traffic.latency() : traffic.latency().with(tookNanos);
    return new LinkSnapshot(
        link, faults, sockets, traffic.delivered(changedState, atNanos, latency), pushes);
  }

  public LinkSnapshot lost(Detail reason, boolean wasSent) {
    return new LinkSnapshot(link, faults, sockets, traffic.lost(reason, wasSent), pushes);
  }

  /// Counts an injected duplicate, which adds no bytes on the wire.
  public LinkSnapshot duplicated() {
    return new LinkSnapshot(link, faults, sockets, traffic.sent(0), pushes);
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged value is the same instance
  public LinkSnapshot pushing(Collection<ActorId> actors, boolean isEager) {
    var changed = EagerPushSet.of(pushes).with(actors, isEager);
    return changed == pushes ? this : new LinkSnapshot(link, faults, sockets, traffic, changed);
  }

  /// Returns the replica IDs in `delta` for which [#pushes] has no entry.
  public List<ActorId> unknownActors(PnCounter delta) {
    return EagerPushSet.of(pushes).unknownActors(delta);
  }

  public LinkSnapshot disconnected() {
    return new LinkSnapshot(link, faults, HashTreePMap.empty(), traffic, EagerPushSet.NONE);
  }

  public LinkSnapshot withoutTrees() {
    return pushes.isEmpty()
        ? this
        : new LinkSnapshot(link, faults, sockets, traffic, EagerPushSet.NONE);
  }
}
