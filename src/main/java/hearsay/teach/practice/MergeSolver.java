package hearsay.teach.practice;

import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.analysis.Timestamp;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The values of a PN-counter.
record MergeSolver(Vectors nodes) implements Solver<MergeSolver.State> {
  private static final List<Operation> UPDATES =
      IntStream.rangeClosed(1, 9).<Operation>mapToObj(Operation::of).toList();

  /// A problem may have one message that changes nothing for this many events.
  private static final int EVENTS_PER_REDUNDANT = 5;

  /// A node's entries, and those that a message from this event carries.
  record State(PnCounter entries, PnCounter sent) {}

  @Override
  public State start() {
    return new State(PnCounter.empty(), PnCounter.empty());
  }

  @Override
  public State next(Event event, State own, @Nullable State message) {
    var update = event.update();
    if (update == null) {
      var entries = message == null ? own.entries : own.entries.merge(message.sent);
      return new State(entries, entries);
    }
    var replica = nodes.replica(event.node());
    var tally = update.tally();
    var entries = own.entries.plus(replica, tally.increments(), tally.decrements());
    return new State(entries, PnCounter.of(replica, entries.tally(replica)));
  }

  @Override
  public Value answer(State state) {
    return new Value.Count(state.entries.value());
  }

  @Override
  public void slips(Move<State> move, BiConsumer<Slip, Value> results) {
    if (move.source() == null) {
      return;
    }
    var own = move.before().entries;
    var message = move.source().after().sent;
    var first = move.firstArrival();
    // To add a message that has arrived before is to count it twice.
    var adding = first.isPresent() ? Slip.DUPLICATE_COUNTED : Slip.ADDED;
    results.accept(adding, new Value.Count(own.value().add(message.value())));
    first.ifPresent(it -> results.accept(adding, new Value.Count(own.value().add(change(it)))));
    var named = IntStream.range(0, message.size()).mapToObj(message::actorAt).toList();
    var overlap = own.only(named);
    if (own.covers(message) || !message.covers(overlap)) {
      var overwritten = own.value().subtract(overlap.value()).add(message.value());
      results.accept(Slip.OUTDATED_BELIEVED, new Value.Count(overwritten));
      results.accept(Slip.OUTDATED_BELIEVED, new Value.Count(message.value()));
    }
  }

  private static BigInteger change(Move<State> move) {
    return move.after().entries.value().subtract(move.before().entries.value());
  }

  @Override
  public String working(Move<State> move, Value typed) {
    var source = move.source();
    var kind = source != null ? "receive" : move.event().update() != null ? "update" : "send";
    return TEXTS.get(
        "working.merge." + kind,
        nodes.title(move.node()),
        text(move.before().entries),
        text(move.after().entries),
        source == null ? "" : text(source.after().sent),
        answer(move.after()).text());
  }

  private String text(PnCounter entries) {
    return Timestamp.text(
        IntStream.range(0, nodes.size())
            .mapToObj(node -> entries.tally(nodes.replica(node)))
            .map(it -> it.increments() + (it.decrements() == 0 ? "" : "−" + it.decrements()))
            .toList());
  }

  /// A value does not tell which entry is wrong, so a receive may keep either error or both.
  @Override
  public boolean follows(Move<State> move, Boxes typed) {
    var own = error(move.previous(), typed);
    var message = error(move.source(), typed);
    return List.of(own, message, own.add(message)).contains(error(move, typed));
  }

  private static BigInteger error(@Nullable Move<State> move, Boxes typed) {
    return move == null
        ? BigInteger.ZERO
        : ((Value.Count) typed.at(move)).number().subtract(move.after().entries.value());
  }

  /// No update is sent, so that every message carries all entries.
  @Override
  public List<Kind> kinds() {
    return List.of(Kind.UPDATE, Kind.SEND, Kind.SEND);
  }

  @Override
  public List<Operation> updates(State state) {
    return UPDATES;
  }

  @Override
  public boolean isIdle(Move<State> move, List<Move<State>> earlier) {
    var entries = move.after().entries;
    if (move.source() == null) {
      return move.event().sends()
          && (entries.isEmpty()
              || move.earlier()
                  .anyMatch(it -> it.event().sends() && it.after().entries.equals(entries)));
    }
    boolean isDuplicate = move.firstArrival().isPresent();
    boolean isOutdated = !move.source().after().sent.equals(entries);
    long redundant = earlier.stream().filter(MergeSolver::isRedundant).count();
    return isRedundant(move)
        && (!(isDuplicate || isOutdated)
            || (redundant + 1) * EVENTS_PER_REDUNDANT > move.index() + 1);
  }

  private static boolean isRedundant(Move<State> move) {
    return move.event().receives() && change(move).signum() == 0;
  }

  /// Apart from a message that changes nothing, two nodes must count, or no maximum is needed.
  @Override
  public boolean isProblem(List<Move<State>> moves) {
    return moves.stream().anyMatch(MergeSolver::isRedundant)
        && moves.stream().anyMatch(it -> it.after().entries.size() > 1);
  }
}
