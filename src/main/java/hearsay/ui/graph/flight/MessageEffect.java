package hearsay.ui.graph.flight;

import hearsay.journal.event.Link;

/// A short animation shown after a message is delivered, rejected or lost.
///
/// @param fraction how far the message travelled along its link, from 0 to 1
/// @param text the reason for the loss or rejection; may be empty
/// @param startNanos the epoch time of the journal entry that caused the animation
/// @param position the journal position of that entry
public record MessageEffect(
    Kind kind, Link link, double fraction, String text, long startNanos, long position) {
  /// The outcome of a message, with the duration of its animation.
  public enum Kind {
    /// A ✕ at the point where a message was lost.
    LOST(1_600),
    /// A bounce off the receiver's card, shown when a message is rejected.
    REJECTED(2_200),
    /// A flash of a link, shown when a state-changing message arrives too quickly to be animated.
    FLASH(450);

    private final long durationNanos;

    Kind(long lifeMillis) {
      this.durationNanos = lifeMillis * 1_000_000;
    }
  }

  /// The progress of the animation, from 0 to 1.
  double age(long realNanos) {
    return Math.max(0, Math.min(1, (double) (realNanos - startNanos) / kind.durationNanos));
  }

  boolean isOver(long realNanos) {
    return realNanos - startNanos >= kind.durationNanos;
  }
}
