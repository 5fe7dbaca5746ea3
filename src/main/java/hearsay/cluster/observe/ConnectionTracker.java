package hearsay.cluster.observe;

import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Tracks a connection's frames in flight and whether each end of it is open. Thread-safe.
final class ConnectionTracker {
  private final Link link;
  private final Set<FrameKey> open = new LinkedHashSet<>();
  private boolean isAccepted;
  private boolean isOpened;
  private boolean isClosed;
  private boolean hasDiallerEnded;
  private boolean hasListenerEnded;
  private long endedAtRealNanos;

  /// How many frames the receiver read before it closed the connection.
  private long readFrames = Long.MAX_VALUE;

  ConnectionTracker(Link link) {
    this.link = link;
  }

  /// Creates a tracker for a closed connection, whose frames are resent or restored.
  static ConnectionTracker ofClosed(Link link) {
    var ledger = new ConnectionTracker(link);
    ledger.hasDiallerEnded = true;
    ledger.hasListenerEnded = true;
    return ledger;
  }

  Link link() {
    return link;
  }

  /// Records that one end has opened the connection. Returns true only on the first call.
  synchronized boolean opened(boolean byListener) {
    isAccepted |= byListener;
    var isFirstReport = !isOpened;
    isOpened = true;
    return isFirstReport;
  }

  /// Records a frame as in flight, or returns false if the receiver will never read it.
  synchronized boolean sent(FrameKey frame) {
    return frame.ordinal() <= readFrames && open.add(frame);
  }

  /// Records a delivery or loss and returns whether the frame was still in flight.
  synchronized boolean settled(FrameKey frame) {
    return open.remove(frame);
  }

  synchronized void diallerEnded(long realNanos) {
    hasDiallerEnded = true;
    endedAtRealNanos = realNanos;
  }

  /// Records that the receiver closed the connection after reading the given number of frames.
  /// Returns the unread frames.
  synchronized List<FrameKey> listenerEnded(long frames) {
    hasListenerEnded = true;
    readFrames = Math.min(readFrames, frames);
    return take(frame -> frame.ordinal() > readFrames);
  }

  /// Records that the receiver is down, and returns all frames in flight, even those already read.
  synchronized List<FrameKey> listenerGone() {
    hasListenerEnded = true;
    readFrames = 0;
    return take(frame -> true);
  }

  /// Returns whether the connection was never accepted and was closed more than `graceNanos` ago.
  synchronized boolean isAbandoned(long realNanos, long graceNanos) {
    return hasDiallerEnded
        && !isAccepted
        && !hasListenerEnded
        && realNanos - endedAtRealNanos > graceNanos;
  }

  /// Returns true the first time it is called after the connection has fully closed.
  synchronized boolean closed() {
    var isFirstReport =
        isOpened && !isClosed && hasDiallerEnded && (hasListenerEnded || !isAccepted);
    isClosed |= isFirstReport;
    return isFirstReport;
  }

  synchronized boolean isFinished() {
    return hasDiallerEnded && hasListenerEnded && open.isEmpty();
  }

  private List<FrameKey> take(Predicate<FrameKey> condition) {
    var taken = new ArrayList<>(open.stream().filter(condition).toList());
    taken.forEach(open::remove);
    return taken;
  }
}
