package hearsay.teach.practice;

import hearsay.engine.crdt.Operation;
import hearsay.journal.analysis.LogicalClocks;
import hearsay.journal.analysis.Timestamp;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lamport times or vector times. A Lamport time is treated as a vector with one entry.
final class ClockSolver implements Solver<Timestamp> {
  private final Vectors nodes;
  private final boolean isVector;
  private final LogicalClocks clocks = new LogicalClocks();

  ClockSolver(Vectors nodes, boolean isVector) {
    this.nodes = nodes;
    this.isVector = isVector;
  }

  @Override
  public Timestamp start() {
    return Timestamp.ZERO;
  }

  @Override
  public Timestamp next(Event event, Timestamp own, @Nullable Timestamp message) {
    return clocks.after(nodes.title(event.node()), own, Stream.ofNullable(message).toList());
  }

  @Override
  public Value answer(Timestamp time) {
    return value(entries(time));
  }

  private List<Long> entries(Timestamp time) {
    return isVector ? time.vector(nodes.titles()) : List.of(time.lamport());
  }

  private Value value(List<Long> entries) {
    return isVector
        ? new Value.Vector(entries)
        : new Value.Count(BigInteger.valueOf(entries.getFirst()));
  }

  private int ownEntry(Move<?> move) {
    return isVector ? move.node() : 0;
  }

  private List<Long> maximum(Move<Timestamp> move) {
    var message = move.source() == null ? start() : move.source().after();
    return Vectors.combined(entries(move.before()), entries(message), Math::max);
  }

  @Override
  public void slips(Move<Timestamp> move, BiConsumer<Slip, Value> results) {
    int entry = ownEntry(move);
    var own = entries(move.before());
    var maximum = maximum(move);
    IntStream.range(0, own.size())
        .filter(other -> other != entry)
        .forEach(other -> results.accept(Slip.WRONG_ENTRY, value(Vectors.raised(maximum, other))));
    if (move.source() == null) {
      if (move.event().sends()) {
        results.accept(Slip.SEND_NOT_COUNTED, value(own));
      }
      return;
    }
    var message = entries(move.source().after());
    var sum = Vectors.combined(own, message, Long::sum);
    results.accept(Slip.NO_INCREMENT, value(maximum));
    results.accept(Slip.MESSAGE_IGNORED, value(Vectors.raised(own, entry)));
    results.accept(Slip.OWN_TIME_IGNORED, value(Vectors.raised(message, entry)));
    results.accept(Slip.ADDED, value(Vectors.raised(sum, entry)));
    if (!sum.equals(maximum)) {
      results.accept(Slip.ADDED, value(sum));
    }
  }

  @Override
  public String working(Move<Timestamp> move, Value typed) {
    var kind = isVector ? "working.vector." : "working.lamport.";
    var source = move.source();
    return TEXTS.get(
        kind + (source == null ? "local" : "receive"),
        nodes.title(move.node()),
        answer(move.before()).text(),
        answer(move.after()).text(),
        source == null ? "" : answer(source.after()).text(),
        value(maximum(move)).text());
  }

  @Override
  public boolean follows(Move<Timestamp> move, Boxes typed) {
    var own = Vectors.entries(typed.at(move.previous()));
    var maximum = Vectors.combined(own, Vectors.entries(typed.at(move.source())), Math::max);
    return typed.at(move).equals(value(Vectors.raised(maximum, ownEntry(move))));
  }

  @Override
  public List<Kind> kinds() {
    return List.of(Kind.LOCAL, Kind.SEND, Kind.SEND);
  }

  @Override
  public List<Operation> updates(Timestamp state) {
    return List.of();
  }

  /// Each message has one receiver, as in textbooks.
  @Override
  public boolean isIdle(Move<Timestamp> move, List<Move<Timestamp>> earlier) {
    return move.event().receives()
        && earlier.stream().anyMatch(it -> it.event().source() == move.event().source());
  }

  @Override
  public boolean isProblem(List<Move<Timestamp>> moves) {
    return isVector
        ? moves.stream().anyMatch(it -> differs(it, 1) && differs(it, -1))
        : moves.stream().anyMatch(it -> differs(it, 1))
            && moves.stream().anyMatch(it -> differs(it, -1));
  }

  /// Whether an entry of the arriving message is ahead of the receiver's (1) or behind it (-1).
  private boolean differs(Move<Timestamp> move, long sign) {
    return move.source() != null
        && Vectors.combined(entries(move.source().after()), entries(move.before()), Long::compare)
            .contains(sign);
  }
}
