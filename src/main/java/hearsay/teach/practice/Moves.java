package hearsay.teach.practice;

import hearsay.teach.lesson.expression.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/// The moves of a story under a solver's rule. Not thread-safe.
final class Moves<S> {
  private final Solver<S> solver;
  private final List<Move<S>> all = new ArrayList<>();
  private final Map<Integer, Move<S>> latest = new HashMap<>();

  Moves(Solver<S> solver) {
    this.solver = solver;
  }

  static <S> Moves<S> of(Solver<S> solver, List<Event> events) {
    var moves = new Moves<>(solver);
    events.forEach(event -> moves.add(moves.next(event)));
    return moves;
  }

  Solver<S> solver() {
    return solver;
  }

  List<Move<S>> all() {
    return all;
  }

  S state(int node) {
    var last = latest.get(node);
    return last == null ? solver.start() : last.after();
  }

  /// Returns the move that an event would be, without adding it.
  Move<S> next(Event event) {
    var source = event.receives() ? all.get(event.source()) : null;
    var last = latest.get(event.node());
    var previous = last != null && last.event().life() == event.life() ? last : null;
    var before = previous == null ? solver.start() : previous.after();
    var after = solver.next(event, before, source == null ? null : source.after());
    return new Move<>(all.size(), event, previous, source, before, after);
  }

  void add(Move<S> move) {
    all.add(move);
    latest.put(move.node(), move);
  }

  List<Value> answers() {
    return all.stream().map(move -> solver.answer(move.after())).toList();
  }

  /// Returns the answers of a student who follows a wrong rule.
  ///
  /// @param slipped gets each box that the right rule would have filled differently, even from that
  ///   student's earlier boxes
  List<Value> answersUnder(WrongRule<S> rule, IntConsumer slipped) {
    var wrong = new Moves<>(solver);
    for (var right : all) {
      var move = wrong.next(right.event());
      var state = rule.after().apply(move);
      if (!solver.answer(state).equals(solver.answer(move.after()))) {
        slipped.accept(move.index());
      }
      wrong.add(move.with(state));
    }
    return wrong.answers();
  }

  /// Whether every wrong rule, apart from the variants, gives a wrong answer in some box.
  boolean exposesWrongRules() {
    var answers = answers();
    return solver.wrongRules().stream()
        .noneMatch(rule -> !rule.isVariant() && answersUnder(rule, _ -> {}).equals(answers));
  }

  String working(int box, Value typed) {
    return solver.working(all.get(box), typed);
  }

  /// Returns the boxes that a box is computed from.
  List<Integer> inputs(int box) {
    return all.get(box).inputs().map(Move::index).toList();
  }

  boolean follows(int box, List<Value> typed) {
    return solver.follows(all.get(box), new Solver.Boxes(typed, solver.answer(solver.start())));
  }
}
