package hearsay.cluster.observe;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.net.tls.PeerNames;
import hearsay.engine.net.transport.FrameId;
import hearsay.engine.net.transport.LossReason;
import hearsay.engine.net.transport.TransportObserver;
import hearsay.engine.node.NodeObservation;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.runtime.NodeObserver;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.ObservedEvents;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Observer that journals the reports of one running node and its transport. The observer never
/// takes the `CommandLock`, so it may be called from any thread.
public final class NodeJournaler implements TransportObserver, NodeObserver {
  private final String name;
  private final NodeAddresses names;
  private final Journal journal;
  private final FrameMatcher matcher;
  private final ExternalNodes externalNodes;
  private final WaitingMessages waitingMessages;
  private final AtomicLong queued = new AtomicLong();
  private final AtomicLong journalled = new AtomicLong();
  private volatile boolean isLeaving;
  private volatile boolean isMuted;

  private volatile @Nullable Detail failure;

  /// Number of log records written since the node started. Confined to the log writer's thread.
  private long logRecords;

  public NodeJournaler(
      String name,
      NodeAddresses names,
      Journal journal,
      FrameMatcher matcher,
      ExternalNodes externalNodes,
      WaitingMessages waitingMessages) {
    this.name = name;
    this.names = names;
    this.journal = journal;
    this.matcher = matcher;
    this.externalNodes = externalNodes;
    this.waitingMessages = waitingMessages;
  }

  /// Makes the node's next stop appear in the journal as a removal instead of a crash.
  public void expectLeave() {
    isLeaving = true;
  }

  /// Stops journalling the node's steps and its stop.
  public void mute() {
    isMuted = true;
  }

  /// Sets the number of the last log record. Call it before the node starts.
  public void continueLogAfter(long record) {
    logRecords = record;
  }

  @Override
  public void queued() {
    queued.incrementAndGet();
  }

  /// Counts the messages that the node has given to its transport.
  public long queuedMessages() {
    return queued.get();
  }

  /// Whether the journal shows each of the [#queuedMessages] as sent or unsent.
  public boolean isUpToDate() {
    return journalled.get() >= queued.get();
  }

  public boolean hasFailed() {
    return failure != null;
  }

  @Override
  public void stepped(@Nullable FrameId cause, List<NodeObservation> observations, long nowNanos) {
    if (isMuted) {
      return;
    }
    for (var observation : observations) {
      var event = ObservedEvents.of(name, observation, names::of, /* aheadNanos= */ 0);
      if (event != null) {
        journal.append(event);
      } else if (cause != null && observation instanceof NodeObservation.FrameHandled handled) {
        matcher.delivered(cause, from(handled.from()), handled);
      }
    }
  }

  @Override
  public void logged(ActorId actor, CounterState changed) {
    journal.append(new JournalEvent.LogAppended(name, ++logRecords, actor, changed));
  }

  @Override
  public void frameDropped(FrameId id, PeerAddress from, LossReason reason) {
    matcher.lost(id, from(from), reason);
  }

  @Override
  public void failed(Throwable cause) {
    failure = Detail.messageOf(cause);
  }

  @Override
  public void stopped() {
    if (isMuted) {
      return;
    }
    var reason = failure;
    if (isLeaving) {
      journal.append(new JournalEvent.NodeRemoved(name));
    } else if (reason == null) {
      journal.append(new JournalEvent.NodeCrashed(name));
    } else {
      journal.append(new JournalEvent.NodeFailed(name, reason));
    }
  }

  @Override
  public void dialled(long connection, PeerAddress to, int localPort, @Nullable PeerNames proven) {
    matcher.opened(connection, to(to), localPort, nameOf(proven), false);
  }

  @Override
  public void accepted(
      long connection, PeerAddress from, int remotePort, @Nullable PeerNames proven) {
    if (isExternal(connection)) {
      externalNodes.opened(connection, from, name);
    }
    matcher.opened(connection, from(from), remotePort, nameOf(proven), true);
  }

  private static @Nullable String nameOf(@Nullable PeerNames proven) {
    return proven == null ? null : proven.name();
  }

  @Override
  public void sent(FrameId id, PeerAddress to, Message message, int bytes) {
    matcher.sent(id, to(to), message, bytes, !names.isLocal(to));
    journalled.incrementAndGet();
  }

  /// Journals a send event if the frame is from an external node. Such nodes cannot report sends.
  @Override
  public void received(FrameId id, Frame frame, int bytes) {
    if (isExternal(id.connection()) && externalNodes.isPresent(frame.sender())) {
      matcher.sent(id, from(frame.sender()), frame.message(), bytes, false);
    }
  }

  /// Returns whether another process opened the connection. Such connections have negative IDs.
  private static boolean isExternal(long connection) {
    return connection < 0;
  }

  @Override
  public void unsent(PeerAddress to, Message message, LossReason reason) {
    matcher.unsent(to(to), message.kind(), reason);
    waitingMessages.unsent(to(to), message);
    journalled.incrementAndGet();
  }

  @Override
  public void held(FrameId id, Frame frame, long dueNanos) {
    matcher.held(id, from(frame.sender()), frame.message().kind(), dueNanos);
  }

  @Override
  public void sentAgain(FrameId id, Frame frame) {
    matcher.sentAgain(id, from(frame.sender()), frame.message());
  }

  @Override
  public void lost(FrameId id, PeerAddress from, LossReason reason) {
    matcher.lost(id, from(from), reason);
  }

  @Override
  public void outgoingEnded(long connection, PeerAddress to, Detail reason) {
    matcher.diallerEnded(connection, reason);
  }

  @Override
  public void incomingEnded(
      long connection, @Nullable PeerAddress from, long frames, Detail reason) {
    matcher.listenerEnded(connection, frames, reason);
    if (isExternal(connection) && from != null) {
      externalNodes.ended(connection, from, System.nanoTime());
    }
  }

  @Override
  public void rejected(String remote, String rule, Detail text, long count) {
    journal.append(new JournalEvent.BytesRejected(name, remote, rule, text, count));
  }

  private Link from(PeerAddress peer) {
    return new Link(names.of(peer), name);
  }

  private Link to(PeerAddress peer) {
    return new Link(name, names.of(peer));
  }
}
