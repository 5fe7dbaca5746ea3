package hearsay.teach.practice;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.expression.Value;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Works out the boxes as a student would, from the figure and the printed rules alone.
///
/// @param <S> what a node holds after an event, which includes what it sends there
interface Solver<S> {
  Texts TEXTS = Texts.of(Solver.class);

  S start();

  /// Returns the state after an event.
  ///
  /// @param message the state after the event whose message arrives, or null
  S next(Event event, S own, @Nullable S message);

  /// Returns what belongs in the box.
  Value answer(S state);

  /// Passes on the keys of the sentences that state all that [#next] does at these events.
  void rules(List<Event> events, Consumer<String> keys);

  default List<WrongRule<S>> wrongRules() {
    return List.of();
  }

  /// Returns the arithmetic of a box, for a student who has typed something else.
  default String working(Move<S> move, Value typed) {
    return TEXTS.get("working.answer", answer(move.after()).label());
  }

  /// Whether a box is right if the student's earlier boxes are taken as true.
  default boolean follows(Move<S> move, Boxes typed) {
    return false;
  }

  /// A student's answers, with the right ones in place of those that are missing.
  ///
  /// @param start the answer before a node's first event
  record Boxes(List<Value> values, Value start) {
    Value at(@Nullable Move<?> move) {
      return move == null ? start : values.get(move.index());
    }
  }
}
