package hearsay.teach.practice;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.DeliveryBuffer;
import hearsay.engine.crdt.DeliveryBuffer.Result;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Handling.Outcome;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.causality.Timestamp;
import hearsay.teach.lesson.expression.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The vector D of the operation-based counter, after an arrival and all that it releases.
record BufferSolver(Vectors nodes, DeliveryOrder order)
    implements TopicSolver<DeliveryBuffer.Result> {
  /// An easy problem leaves no operation in a buffer, a medium one up to one, and a hard one two.
  private static final int EVENTS_PER_LEFTOVER = 7;

  @Override
  public Result start() {
    return new Result(DeliveryBuffer.empty(order), List.of());
  }

  @Override
  public Result next(Event event, Result own, @Nullable Result message) {
    var buffer = own.buffer();
    if (event.update() instanceof Operation.OnCounter update) {
      return buffer.receive(
          buffer.stamp(nodes.replica(event), Math.toIntExact(update.signedAmount())));
    }
    return message == null || message.handled().isEmpty()
        ? new Result(buffer, List.of())
        : buffer.receive(message.handled().getFirst().operation());
  }

  @Override
  public Value answer(Result state) {
    return nodes.value(state.buffer().vector());
  }

  @Override
  public void rules(List<Event> events, Consumer<String> keys) {
    keys.accept("buffer");
    keys.accept(order.keyword());
    var arrivals =
        events.stream().filter(Event::receives).map(it -> List.of(it.source(), it.node())).toList();
    if (order != DeliveryOrder.ARRIVAL && Set.copyOf(arrivals).size() < arrivals.size()) {
      keys.accept("duplicates");
    }
  }

  @Override
  public List<WrongRule<Result>> wrongRules() {
    return BufferSlips.of(nodes, order);
  }

  @Override
  public String working(Move<Result> move, Value typed) {
    var node = nodes.title(move.node());
    var before = answer(move.before()).text();
    var after = answer(move.after()).text();
    var source = move.source();
    var handled = move.after().handled();
    if (source == null || handled.isEmpty()) {
      var key = handled.isEmpty() ? "working.version.send" : "working.version.update";
      return TEXTS.get(key, node, before, after);
    }
    var arrived = handled.getFirst().operation();
    var v = nodes.entries(arrived.vector());
    var d = nodes.entries(move.before().buffer().vector());
    int sender = source.node();
    // The entry that decides is the sender's or, if that is right, the first that is too large.
    int entry =
        IntStream.range(0, nodes.size())
            .filter(k -> !handled.getFirst().isApplied() && v.get(sender) == d.get(sender) + 1)
            .filter(k -> k != sender && v.get(k) > d.get(k))
            .findFirst()
            .orElse(sender);
    var kind =
        switch (handled.getFirst().outcome()) {
          case DELIVERED, RELEASED -> order.keyword();
          case BUFFERED, OVERFLOWED -> entry == sender ? "not_next" : "depends";
          case DISCARDED -> "discarded";
        };
    var name = name(move, arrived.author(), arrived.number());
    var awaited = name(move, nodes.replica(entry), d.get(entry) + 1);
    var decisions = new StringJoiner(" ");
    decisions.add(
        TEXTS.get(
            "working.buffer." + kind,
            node,
            nodes.title(entry),
            v.get(entry),
            d.get(entry),
            name,
            awaited));
    var released =
        handled.stream()
            .skip(1)
            .map(it -> name(move, it.operation().author(), it.operation().number()))
            .toList();
    if (!released.isEmpty()) {
      var key = released.size() == 1 ? "working.buffer.released" : "working.buffer.released_all";
      decisions.add(TEXTS.get(key, String.join(", ", released), name));
    }
    return TEXTS.get("working.buffer", Timestamp.text(v), before, decisions, name, after);
  }

  /// Names an operation by its message or, if that has no name, by its event. The name is empty if
  /// the operation does not happen before `move`.
  private String name(Move<Result> move, ActorId author, long number) {
    return move.past()
        .filter(it -> it.event().update() != null && nodes.replica(it.event()).equals(author))
        .filter(it -> it.after().buffer().delivered(author) == number)
        .map(Move::event)
        .map(it ->
            it.message().name().isEmpty()
                ? TEXTS.get("event.update", it.name())
                : it.message().name())
        .findFirst()
        .orElse("");
  }

  /// The student's buffer holds what has arrived and is not in the student's D. Only an arrival
  /// makes the student search it.
  @Override
  public boolean follows(Move<Result> move, Boxes typed) {
    var d = nodes.version(Vectors.entries(typed.at(move.previous())));
    var waiting =
        move.earlier()
            .filter(_ -> move.event().receives())
            .flatMap(it -> operation(it.source(), typed).stream())
            .filter(it -> it.number() > d.tally(it.author()).increments())
            .toList();
    var own = new Result(new DeliveryBuffer(order, d, waiting), List.of());
    var next =
        operation(move.source(), typed)
            .map(own.buffer()::receive)
            .orElseGet(() -> next(move.event(), own, null));
    return answer(next).equals(typed.at(move));
  }

  /// Returns the operation of an update, with the student's vector.
  private Optional<StampedOperation> operation(@Nullable Move<Result> update, Boxes typed) {
    if (update == null) {
      return Optional.empty();
    }
    var author = nodes.replica(update.node());
    return Optional.of(nodes.version(Vectors.entries(typed.at(update))))
        .filter(vector -> vector.tally(author).increments() > 0)
        .map(vector -> new StampedOperation(author, 1, vector));
  }

  @Override
  public List<Kind> kinds() {
    return List.of(Kind.SENT_UPDATE, Kind.SENT_UPDATE);
  }

  @Override
  public List<Operation> updates(Result state) {
    return List.of(Operation.of(1));
  }

  /// Until an operation has had to wait, a second delivery of a message only delays the point.
  @Override
  public boolean isIdle(Move<Result> move, List<Move<Result>> earlier) {
    if (!move.event().receives()) {
      return false;
    }
    boolean isFiller =
        !isHolding(move)
            && earlier.stream().noneMatch(BufferSolver::isHolding)
            && earlier.stream().anyMatch(it -> it.event().source() == move.event().source());
    return isFiller || move.firstArrival().isPresent();
  }

  private static boolean isHolding(Move<Result> move) {
    return !move.after().buffer().buffered().isEmpty();
  }

  /// Under causal order, the released operation must be one that was next from its sender.
  @Override
  public boolean isProblem(List<Move<Result>> moves) {
    var held = new ArrayList<Move<Result>>();
    boolean hasRelease = false;
    for (var move : moves) {
      for (var handling : move.after().handled()) {
        if (handling.outcome() == Outcome.BUFFERED) {
          held.add(move);
        } else if (handling.outcome() == Outcome.RELEASED) {
          var operation = handling.operation();
          var arrival =
              held.stream()
                  .filter(it -> it.node() == move.node())
                  .filter(it -> it.after().handled().getFirst().operation().isSameAs(operation))
                  .findFirst()
                  .orElseThrow();
          held.removeIf(it -> it.index() == arrival.index());
          long delivered = arrival.before().buffer().delivered(operation.author());
          hasRelease |= order == DeliveryOrder.FIFO || operation.number() == delivered + 1;
        }
      }
    }
    return hasRelease && held.size() <= (moves.size() - 1) / EVENTS_PER_LEFTOVER;
  }
}
