package hearsay.teach.practice;

import hearsay.engine.crdt.Operation;
import java.util.List;

/// The solver of a topic, which also tells the [Generator] what makes a good problem.
interface TopicSolver<S> extends Solver<S> {
  /// The events that a problem is made of, apart from receives.
  enum Kind {
    LOCAL,
    SEND,
    UPDATE,
    SENT_UPDATE
  }

  /// The kinds to draw from. One that is listed twice is twice as likely.
  List<Kind> kinds();

  /// Returns the updates that a problem may contain at a node in this state.
  List<Operation> updates(S state);

  /// Whether the move teaches nothing after the earlier ones.
  boolean isIdle(Move<S> move, List<Move<S>> earlier);

  /// Whether the moves contain what the topic is about.
  boolean isProblem(List<Move<S>> moves);
}
