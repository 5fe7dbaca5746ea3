package hearsay.teach.practice;

import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/// One way to make a slip.
///
/// @param after gives the student's state in place of the right one after a move
/// @param isVariant whether it is a rarer form of its slip, or involves a second one. A variant is
///   named only if no other rule fits as well, and a problem need not expose it.
record WrongRule<S>(Slip slip, Function<Move<S>, S> after, boolean isVariant) {
  static <S> WrongRule<S> of(Slip slip, Function<Move<S>, S> after) {
    return new WrongRule<>(slip, after, false);
  }

  /// Returns a rule that is wrong only at receives.
  ///
  /// @param after takes the receive and the move that sent its message
  static <S> WrongRule<S> atReceive(Slip slip, BiFunction<Move<S>, Move<S>, S> after) {
    return of(
        slip, move -> move.source() == null ? move.after() : after.apply(move, move.source()));
  }

  /// Returns a rule that is wrong only at some of these moves.
  WrongRule<S> where(Predicate<Move<S>> applies) {
    return new WrongRule<>(
        slip, move -> applies.test(move) ? after.apply(move) : move.after(), isVariant);
  }

  WrongRule<S> variant() {
    return new WrongRule<>(slip, after, true);
  }
}
