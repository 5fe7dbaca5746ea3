package hearsay.teach.practice;

import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryBuffer.Result;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import hearsay.engine.crdt.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/// The wrong rules for delivering operations.
final class BufferSlips {
  private BufferSlips() {}

  static List<WrongRule<Result>> of(Vectors nodes, DeliveryOrder order) {
    var rules =
        new ArrayList<>(
            List.of(
                // Students raise the sender's entry, copy it from V, or take the maximum with all
                // of V.
                tooEarly((d, it) -> d.plus(it.author(), 1, 0)),
                tooEarly((d, it) -> d.merge(it.vector().only(List.of(it.author())))),
                tooEarly((d, it) -> d.merge(it.vector())),
                stoppingAfter(0, Slip.HELD),
                stoppingAfter(1, Slip.BUFFER_NOT_SEARCHED),
                stoppingAfter(2, Slip.BUFFER_NOT_SEARCHED).variant(),
                stoppingAfter(3, Slip.BUFFER_NOT_SEARCHED).variant(),
                atArrival(
                    Slip.RECEIVE_COUNTED,
                    (move, _) ->
                        changed(move.after(), d -> d.plus(nodes.replica(move.event()), 1, 0)))));
    if (order == DeliveryOrder.CAUSAL) {
      rules.add(following(DeliveryOrder.FIFO, Slip.TOO_EARLY));
    } else {
      rules.add(following(DeliveryOrder.CAUSAL, Slip.HELD));
      rules.add(
          atArrival(
                  Slip.VECTOR_MERGED,
                  (move, it) -> changed(move.after(), d -> d.merge(it.vector())))
              .where(BufferSlips::delivers));
    }
    return rules;
  }

  private static WrongRule<Result> atArrival(
      Slip slip, BiFunction<Move<Result>, StampedOperation, DeliveryBuffer> after) {
    return WrongRule.atReceive(
        slip,
        (move, _) -> {
          var handled = move.after().handled();
          return handled.isEmpty()
              ? move.after()
              : new Result(after.apply(move, handled.getFirst().operation()), handled);
        });
  }

  private static WrongRule<Result> tooEarly(
      BiFunction<PnCounter, StampedOperation, PnCounter> deliver) {
    return atArrival(
            Slip.TOO_EARLY, (move, it) -> changed(move.before(), d -> deliver.apply(d, it)))
        .where(move -> !delivers(move) && move.firstArrival().isEmpty());
  }

  /// Delivers at most `count` operations at an arrival, and forgets the others that were due.
  private static WrongRule<Result> stoppingAfter(int count, Slip slip) {
    return atArrival(
        slip,
        (move, _) ->
            changed(
                move.after(),
                _ ->
                    move.after().handled().stream()
                        .filter(Handling::isApplied)
                        .limit(count)
                        .map(it -> PnCounter.of(it.operation().author(), new Tally(1, 0)))
                        .reduce(move.before().buffer().vector(), Vectors::sum)));
  }

  private static WrongRule<Result> following(DeliveryOrder other, Slip slip) {
    return atArrival(
        slip,
        (move, it) -> {
          var own = move.before().buffer();
          var after = new DeliveryBuffer(other, own.vector(), own.buffered()).receive(it).buffer();
          return new DeliveryBuffer(own.order(), after.vector(), after.buffered());
        });
  }

  private static boolean delivers(Move<Result> move) {
    return move.after().handled().stream().anyMatch(Handling::isApplied);
  }

  private static DeliveryBuffer changed(Result state, UnaryOperator<PnCounter> change) {
    var buffer = state.buffer();
    return new DeliveryBuffer(buffer.order(), change.apply(buffer.vector()), buffer.buffered());
  }
}
