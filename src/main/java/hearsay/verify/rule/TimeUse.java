package hearsay.verify.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Update;
import java.util.stream.Stream;

/// The test of whether a rule looks at the time of an update.
public final class TimeUse {
  private static final long HOUR_MILLIS = 3_600_000;

  private TimeUse() {}

  /// Makes an update and its opposite on two clocks. Returns true if the states differ, or a call
  /// fails.
  public static <S> boolean isIn(Subject<S> subject) {
    var replica = new ActorId(Step.nodeName(1), 0);
    var early = subject.empty();
    var late = early;
    int number = 0;
    for (var operation : subject.meaning().opposites().getFirst()) {
      number++;
      var first = new Call.Apply<>(early, new Update(operation, replica, number, number));
      var second =
          new Call.Apply<>(late, new Update(operation, replica, number, number + HOUR_MILLIS));
      if (subject.prepare(Stream.of(first, second)).isPresent()) {
        return true;
      }
      early = subject.apply(early, first.update());
      late = subject.apply(late, second.update());
      if (!subject.key(early).equals(subject.key(late))) {
        return true;
      }
    }
    return false;
  }
}
