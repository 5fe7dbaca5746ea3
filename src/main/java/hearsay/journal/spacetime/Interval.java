package hearsay.journal.spacetime;

import hearsay.base.text.Texts;
import java.util.function.UnaryOperator;

/// A period during which a node or the cluster is in one state, such as crashed or paused.
/// `toPosition` is [#OPEN] until the period ends.
public record Interval(
    Kind kind,
    long fromPosition,
    long fromNanos,
    long toPosition,
    long toNanos,
    PartitionSummary sides) {
  private static final Texts TEXTS = Texts.of(Interval.class);

  static final long OPEN = Long.MAX_VALUE;

  public enum Kind {
    RUNNING,
    CRASHED,
    EXTERNAL,
    PAUSE,
    PARTITION
  }

  static Interval open(Kind kind, long position, long nanos, PartitionSummary sides) {
    return new Interval(kind, position, nanos, OPEN, 0, sides);
  }

  public boolean isOpen() {
    return toPosition == OPEN;
  }

  Interval until(long position, long nanos) {
    return new Interval(kind, fromPosition, fromNanos, position, nanos, sides);
  }

  public String text(UnaryOperator<String> titles) {
    return kind == Kind.PAUSE ? TEXTS.get("paused") : sides.text(titles);
  }

  /// Returns a short label for a band that is too narrow for the full text.
  public String shortText(UnaryOperator<String> titles) {
    return kind == Kind.PAUSE ? text(titles) : sides.shortText(titles);
  }
}
