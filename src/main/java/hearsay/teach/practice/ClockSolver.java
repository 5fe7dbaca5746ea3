package hearsay.teach.practice;

import hearsay.engine.crdt.Operation;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Lamport times or vector times. A Lamport time is treated as a vector with one entry.
record ClockSolver(Vectors nodes, boolean isVector, boolean hasBuffer)
    implements TopicSolver<List<Long>> {
  @Override
  public List<Long> start() {
    return Collections.nCopies(isVector ? nodes.size() : 1, 0L);
  }

  @Override
  public List<Long> next(Event event, List<Long> own, @Nullable List<Long> message) {
    return tick(event, message == null ? own : Vectors.combined(own, message, Math::max));
  }

  @Override
  public Value answer(List<Long> entries) {
    return isVector
        ? new Value.Vector(entries)
        : new Value.Count(BigInteger.valueOf(entries.getFirst()));
  }

  private List<Long> tick(Event event, List<Long> time) {
    return Vectors.raised(time, isVector ? event.node() : 0);
  }

  private List<Long> merged(Move<List<Long>> move, LongBinaryOperator operator) {
    return Vectors.combined(
        move.before(), move.source() == null ? start() : move.source().after(), operator);
  }

  @Override
  public void rules(List<Event> events, Consumer<String> keys) {
    keys.accept(isVector ? "vector" : "lamport");
    keys.accept(hasBuffer ? "deliveries" : "events");
    if (events.stream().anyMatch(it -> it.sendsUpdate() || (it.sends() && it.receives()))) {
      keys.accept("one_event");
    }
  }

  @Override
  public List<WrongRule<List<Long>>> wrongRules() {
    var rules =
        new ArrayList<>(
            List.of(
                uncounted(Slip.NO_INCREMENT, Math::max),
                counted(Slip.MESSAGE_IGNORED, (own, _) -> own),
                counted(Slip.OWN_TIME_IGNORED, (_, message) -> message),
                uncounted(Slip.OWN_TIME_IGNORED, (_, message) -> message).variant(),
                counted(Slip.ADDED, Long::sum),
                uncounted(Slip.ADDED, Long::sum).variant(),
                skipped(Slip.SEND_NOT_COUNTED).where(it -> it.event().sends()),
                skipped(Slip.STARTED_AT_ZERO).where(it -> it.previous() == null)));
    if (!isVector) {
      rules.add(uncounted(Slip.NO_INCREMENT, (own, message) -> Math.max(own + 1, message)));
      return rules;
    }
    rules.add(
        WrongRule.atReceive(
            Slip.SENDER_ONLY,
            (move, send) -> {
              var time = new ArrayList<>(move.before());
              time.set(send.node(), move.after().get(send.node()));
              return tick(move.event(), time);
            }));
    rules.add(
        WrongRule.atReceive(
            Slip.WRONG_ENTRY, (move, send) -> tick(send.event(), merged(move, Math::max))));
    IntStream.range(0, nodes.size())
        .forEach(entry ->
            rules.add(
                WrongRule.of(
                    Slip.WRONG_ENTRY, move -> Vectors.raised(merged(move, Math::max), entry))));
    return rules;
  }

  private WrongRule<List<Long>> counted(Slip slip, LongBinaryOperator merge) {
    return WrongRule.atReceive(slip, (move, _) -> tick(move.event(), merged(move, merge)));
  }

  private WrongRule<List<Long>> uncounted(Slip slip, LongBinaryOperator merge) {
    return WrongRule.atReceive(slip, (move, _) -> merged(move, merge));
  }

  private static WrongRule<List<Long>> skipped(Slip slip) {
    return WrongRule.of(slip, move -> move.event().receives() ? move.after() : move.before());
  }

  @Override
  public String working(Move<List<Long>> move, Value typed) {
    var kind = isVector ? "working.vector." : "working.lamport.";
    var source = move.source();
    return TEXTS.get(
        kind + (source == null ? "local" : "receive"),
        nodes.title(move.node()),
        answer(move.before()).text(),
        answer(move.after()).text(),
        source == null ? "" : answer(source.after()).text(),
        answer(merged(move, Math::max)).text());
  }

  @Override
  public boolean follows(Move<List<Long>> move, Boxes typed) {
    var own = Vectors.entries(typed.at(move.previous()));
    return Vectors.entries(typed.at(move))
        .equals(next(move.event(), own, Vectors.entries(typed.at(move.source()))));
  }

  @Override
  public List<Kind> kinds() {
    return List.of(Kind.LOCAL, Kind.SEND, Kind.SEND);
  }

  @Override
  public List<Operation> updates(List<Long> state) {
    return List.of();
  }

  /// Each message has one receiver, as in textbooks.
  @Override
  public boolean isIdle(Move<List<Long>> move, List<Move<List<Long>>> earlier) {
    return move.event().receives()
        && earlier.stream().anyMatch(it -> it.event().source() == move.event().source());
  }

  @Override
  public boolean isProblem(List<Move<List<Long>>> moves) {
    return isVector
        ? moves.stream().anyMatch(it -> differs(it, 1) && differs(it, -1))
        : moves.stream().anyMatch(it -> differs(it, 1))
            && moves.stream().anyMatch(it -> differs(it, -1));
  }

  /// Whether an entry of the arriving message is ahead of the receiver's (1) or behind it (-1).
  private boolean differs(Move<List<Long>> move, long sign) {
    return move.source() != null
        && Vectors.combined(move.source().after(), move.before(), Long::compare).contains(sign);
  }
}
