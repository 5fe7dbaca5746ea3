package hearsay.verify.conformance;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import hearsay.engine.protocol.Frame;
import java.io.IOException;

/// Repeats a question until the node has answered it. A node may ignore a question or answer only a
/// part of it, and may gossip all the while, so other messages never postpone the next attempt.
final class Polling {
  /// The first interval between attempts.
  static final long RETRY_MILLIS = 50;

  /// The interval doubles up to this limit, which avoids flooding a slow node.
  private static final long MAX_RETRY_MILLIS = 800;

  @FunctionalInterface
  interface Question {
    void ask() throws IOException, InterruptedException;
  }

  @FunctionalInterface
  interface Receiver {
    /// Handles a frame, and returns whether it brought a new part of the answer.
    boolean receive(Frame frame) throws IOException;
  }

  @FunctionalInterface
  interface Goal {
    boolean isReached() throws InterruptedException;
  }

  private Polling() {}

  /// Returns false if `peer` receives no new part of the answer for `timeoutNanos`.
  static boolean until(
      Goal goal, Question question, FakePeer peer, Receiver receiver, long timeoutNanos)
      throws IOException, InterruptedException {
    var deadline = new Deadline(timeoutNanos);
    long retryMillis = RETRY_MILLIS;
    long dueNanos = System.nanoTime();
    do {
      if (System.nanoTime() >= dueNanos) {
        question.ask();
        dueNanos = System.nanoTime() + MILLISECONDS.toNanos(retryMillis);
        retryMillis = Math.min(2 * retryMillis, MAX_RETRY_MILLIS);
      }
      var frame = peer.next(MILLISECONDS.toNanos(Deadline.STEP_MILLIS));
      if (frame != null && receiver.receive(frame)) {
        deadline.renew();
        dueNanos = Math.min(dueNanos, System.nanoTime() + MILLISECONDS.toNanos(RETRY_MILLIS));
      }
      if (goal.isReached()) {
        return true;
      }
    } while (!deadline.isOver());
    return false;
  }
}
