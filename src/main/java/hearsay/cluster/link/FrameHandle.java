package hearsay.cluster.link;

import hearsay.engine.net.transport.HeldFrame;
import hearsay.journal.analysis.FrameText;
import hearsay.journal.event.Link;

/// A handle to a message that the user dropped or duplicated. After the message is resent, the
/// handle refers to the latest copy. Not thread-safe.
public final class FrameHandle {
  private final Link link;
  private HeldFrame last;

  FrameHandle(HeldFrame frame, Link link) {
    this.link = link;
    last = frame;
  }

  /// Describes the message, for example "delta n1→n2".
  String text() {
    return FrameText.kind(last.frame().message().kind()) + " " + link;
  }

  /// Drops the message and returns whether it was still in flight.
  boolean drop() {
    return last.drop();
  }

  /// Sends a copy of the message, or returns false if the link is cut or the receiver is down.
  boolean resend() {
    var copy = last.copy();
    copy.ifPresent(frame -> last = frame);
    return copy.isPresent();
  }
}
