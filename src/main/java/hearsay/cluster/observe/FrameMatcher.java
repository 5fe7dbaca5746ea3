package hearsay.cluster.observe;

import hearsay.base.text.Detail;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.ObservedEvents;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Combines the reports from both ends of a connection, so that each sent frame is journalled as
/// delivered or lost exactly once. Thread-safe.
///
/// A send is journalled before the socket write. Connections are FIFO, so if one closes after *n*
/// frames were read, all later frames are lost. Duplicated and resent frames have their own keys. A
/// frame from an external node counts as sent when it is read. Whether a frame reaches an external
/// node is unknown.
public final class FrameMatcher {
  /// If a connection closes before it is accepted, its frames count as lost after this real time.
  static final long ABANDONED_AFTER_NANOS = 3_000_000_000L;

  private final Journal journal;
  private final LongSupplier realNanos;
  private final Map<Long, ConnectionTracker> connections = new ConcurrentHashMap<>();
  private final AtomicLong stateChanges = new AtomicLong();

  /// The frames that wait for the user. They outlive their connections and their nodes.
  private final Set<FrameKey> waiting = ConcurrentHashMap.newKeySet();

  public FrameMatcher(Journal journal, LongSupplier realNanos) {
    this.journal = journal;
    this.realNanos = realNanos;
  }

  /// Records that one end has opened a connection. A local sender always reports a connection
  /// before the receiver does. So if a receiver reports a local connection that is not being
  /// tracked, the report is stale and is ignored.
  ///
  /// @param provenPeer the authenticated peer name, or null without TLS
  void opened(
      long connection, Link link, int port, @Nullable String provenPeer, boolean byListener) {
    var isKnown = connections.containsKey(connection);
    var isTooLate = byListener && !isKnown && connection > 0;
    if (!isTooLate && tracker(connection, link).opened(byListener)) {
      journal.append(new JournalEvent.SocketOpened(link, connection, port, provenPeer));
    }
  }

  void sent(FrameId id, Link link, Message message, int bytes, boolean isToExternal) {
    var frame = key(id);
    journal.append(new JournalEvent.FrameSent(frame, link, message, bytes));
    if (!isToExternal && !trackInFlight(id)) {
      append(frame, link, LossReason.CONNECTION_CLOSED.detail());
    }
  }

  /// Journals a resent frame with a size of zero bytes. `FrameSent` is used because no other event
  /// type stores a message's content. The frame's original connection may already be closed.
  void sentAgain(FrameId id, Link link, Message message) {
    journal.append(new JournalEvent.FrameSent(key(id), link, message, 0));
    stillMoves(key(id), link);
  }

  /// Tracks a frame that the journal already shows as moving, although its connection may be gone.
  public void stillMoves(FrameKey frame, Link link) {
    connections.compute(
        frame.connection(),
        (number, known) -> {
          var tracker = known == null ? ConnectionTracker.ofClosed(link) : known;
          tracker.sent(frame);
          return tracker;
        });
  }

  void unsent(Link link, MessageKind kind, LossReason reason) {
    journal.append(new JournalEvent.FrameUnsent(link, kind, reason.detail()));
  }

  void held(FrameId id, Link link, MessageKind kind, long dueNanos) {
    if (id.copy() > 0) {
      trackInFlight(id);
    }
    journal.append(new JournalEvent.FrameHeld(key(id), link, kind, dueNanos));
  }

  /// Journals that a frame waits for the user. Returns false if it is already journalled as lost.
  boolean waits(FrameId id, Link link, MessageKind kind, String name, long nowNanos) {
    if (!settle(id)) {
      return false;
    }
    waiting.add(key(id));
    journal.append(new JournalEvent.FrameHeld(key(id), link, kind, nowNanos, name));
    return true;
  }

  /// Takes over a frame that the journal already shows as waiting.
  void stillWaits(FrameKey frame) {
    waiting.add(frame);
  }

  /// Journals a new duplicate of a waiting frame.
  void copyWaits(FrameId id, Link link, Message message, String name, long nowNanos) {
    var held = new JournalEvent.FrameHeld(key(id), link, message.kind(), nowNanos, name);
    boolean hasOriginal = waiting.contains(key(id).original());
    waiting.add(key(id));
    journal.appendTogether(
        hasOriginal
            ? List.of(held)
            : List.of(new JournalEvent.FrameSent(key(id), link, message, 0), held));
  }

  void delivered(FrameId id, Link link, NodeObservation.FrameHandled observation) {
    settle(id);
    journal.append(ObservedEvents.delivery(key(id), link, observation));
    if (observation.reception() == Reception.CHANGED) {
      stateChanges.incrementAndGet();
    }
  }

  /// Returns how many delivered frames have changed their receiver's state.
  public long stateChanges() {
    return stateChanges.get();
  }

  void lost(FrameId id, Link link, LossReason reason) {
    if (settle(id)) {
      append(key(id), link, reason.detail());
    }
  }

  void diallerEnded(long connection, Detail reason) {
    var tracker = connections.get(connection);
    if (tracker != null) {
      tracker.diallerEnded(realNanos.getAsLong());
      finish(connection, tracker, reason);
    }
  }

  void listenerEnded(long connection, long frames, Detail reason) {
    var tracker = connections.get(connection);
    if (tracker == null) {
      return;
    }
    var isExternal = connection < 0;
    if (isExternal) {
      tracker.diallerEnded(realNanos.getAsLong());
    }
    lose(tracker, tracker.listenerEnded(frames), LossReason.CONNECTION_CLOSED.detail());
    finish(connection, tracker, reason);
  }

  /// Closes a stopped node's connections. Frames in flight to that node are journalled as lost.
  public void nodeDown(String node) {
    connections.forEach((connection, tracker) -> {
      if (tracker.link().to().equals(node)) {
        lose(tracker, tracker.listenerGone(), LossReason.NODE_DOWN.detail());
      }
      if (tracker.link().from().equals(node)) {
        tracker.diallerEnded(realNanos.getAsLong());
      }
      finish(connection, tracker, LossReason.NODE_DOWN.detail());
    });
  }

  /// Journals frames as lost if their connection closed before being accepted. Call periodically.
  public void settleAbandoned(long nowNanos) {
    connections.forEach((connection, tracker) -> {
      if (tracker.isAbandoned(nowNanos, ABANDONED_AFTER_NANOS)) {
        lose(tracker, tracker.listenerGone(), LossReason.CONNECTION_CLOSED.detail());
        finish(connection, tracker, LossReason.CONNECTION_CLOSED.detail());
      }
    });
  }

  int openConnections() {
    return connections.size();
  }

  private ConnectionTracker tracker(long connection, Link link) {
    return connections.computeIfAbsent(connection, number -> new ConnectionTracker(link));
  }

  private boolean trackInFlight(FrameId id) {
    var tracker = connections.get(id.connection());
    return tracker != null && tracker.sent(key(id));
  }

  private boolean settle(FrameId id) {
    if (!waiting.isEmpty() && waiting.remove(key(id))) {
      return true;
    }
    var tracker = connections.get(id.connection());
    if (tracker == null) {
      return false;
    }
    var wasOpen = tracker.settled(key(id));
    if (tracker.isFinished()) {
      connections.remove(id.connection());
    }
    return wasOpen;
  }

  private void finish(long connection, ConnectionTracker tracker, Detail reason) {
    if (tracker.closed()) {
      journal.append(new JournalEvent.SocketClosed(tracker.link(), connection, reason));
    }
    if (tracker.isFinished()) {
      connections.remove(connection);
    }
  }

  private void lose(ConnectionTracker tracker, List<FrameKey> frames, Detail reason) {
    frames.forEach(frame -> append(frame, tracker.link(), reason));
  }

  private void append(FrameKey frame, Link link, Detail reason) {
    journal.append(new JournalEvent.FrameLost(frame, link, reason));
  }

  static FrameKey key(FrameId id) {
    return new FrameKey(id.connection(), id.ordinal(), id.copy());
  }
}
