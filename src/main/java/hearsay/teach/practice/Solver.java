package hearsay.teach.practice;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.teach.lesson.expression.Value;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The rule of a topic: how a box follows from earlier events, how students get it wrong, and what
/// makes a good problem. The states come from the classes that nodes and the diagram use.
///
/// @param <S> what a node holds after an event, which includes what it sends there
interface Solver<S> {
  Texts TEXTS = Texts.of(Solver.class);

  /// The events that a problem is made of, apart from receives.
  enum Kind {
    LOCAL,
    SEND,
    UPDATE,
    SENT_UPDATE
  }

  S start();

  /// Returns the state after an event.
  ///
  /// @param message the state after the event whose message arrives, or null
  S next(Event event, S own, @Nullable S message);

  /// Returns what belongs in the box.
  Value answer(S state);

  /// Passes on what each wrong rule gives for this box. A slip may give several results.
  void slips(Move<S> move, BiConsumer<Slip, Value> results);

  /// Returns the arithmetic of a box, for a student who has typed something else.
  String working(Move<S> move, Value typed);

  /// Whether a box is right if the student's earlier boxes are taken as true.
  boolean follows(Move<S> move, Boxes typed);

  /// The kinds to draw from. One that is listed twice is twice as likely.
  List<Kind> kinds();

  /// Returns the updates that a problem may contain at a node in this state.
  List<Operation> updates(S state);

  /// Whether the move teaches nothing after the earlier ones.
  boolean isIdle(Move<S> move, List<Move<S>> earlier);

  /// Whether the moves contain what the topic is about.
  boolean isProblem(List<Move<S>> moves);

  /// A student's answers, with the right ones in place of those that are missing.
  ///
  /// @param start the answer before a node's first event
  record Boxes(List<Value> values, Value start) {
    Value at(@Nullable Move<?> move) {
      return move == null ? start : values.get(move.index());
    }
  }
}
