package hearsay.teach.practice;

import hearsay.teach.lesson.expression.Value;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The moves of a story under one topic's rule. Not thread-safe.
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
    var before = state(event.node());
    var after = solver.next(event, before, source == null ? null : source.after());
    return new Move<>(all.size(), event, latest.get(event.node()), source, before, after);
  }

  void add(Move<S> move) {
    all.add(move);
    latest.put(move.node(), move);
  }

  List<Value> answers() {
    return all.stream().map(move -> solver.answer(move.after())).toList();
  }

  /// Returns the slip that gives `typed` in a box, if exactly one does.
  Optional<Slip> slip(int box, Value typed) {
    var fitting = EnumSet.noneOf(Slip.class);
    solver.slips(
        all.get(box),
        (slip, result) -> {
          if (result.equals(typed)) {
            fitting.add(slip);
          }
        });
    return fitting.size() == 1 ? fitting.stream().findFirst() : Optional.empty();
  }

  String working(int box, Value typed) {
    return solver.working(all.get(box), typed);
  }

  /// Returns the boxes that a box is computed from.
  List<Integer> inputs(int box) {
    var move = all.get(box);
    return Stream.of(move.previous(), move.source())
        .flatMap(Stream::ofNullable)
        .map(Move::index)
        .toList();
  }

  boolean follows(int box, List<Value> typed) {
    return solver.follows(all.get(box), new Solver.Boxes(typed, solver.answer(solver.start())));
  }
}
